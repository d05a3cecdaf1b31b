package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.Profiles;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.written.Batches;
import kraftaudit.written.Captures;
import kraftaudit.written.Damaging;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What is missing or damaged in the original is so in the copy. */
class DamageStaysVisibleTest {
    @TempDir
    private Path folder;

    @Test
    @Sampled
    void randomDamageKeepsItsKindAndItsOffsets() throws IOException {
        byte[] sound = Batches.join(IntStream.range(0, 4)
            .mapToObj(offset -> Batches.data(offset, 1, 1, PlantedNode.config("ssl.key.password", "Hazel42-" + offset)))
            .toArray(byte[][]::new));
        Random random = new Random(Sweep.seed(7));
        Profile profile = Profiles.builtIn().get(0);
        for (int round = 0; round < Sweep.of(3000); round++) {
            CapturedFile original = segment("original", damaged(sound, random));
            ByteArrayOutputStream copy = new ByteArrayOutputStream();
            new BatchFiles(new RecordRedactor(Schemas.builtIn(), profile, Set.of(), new Removals(Set.of()), KnownWords.ofKafka()),
                bytes -> { }).copy(original, copy, new Positions());

            assertFalse(copy.toString(StandardCharsets.ISO_8859_1).contains("Hazel"));
            List<String> before = regions(original);
            List<String> after = regions(segment("copy", copy.toByteArray()));
            boolean mayMerge = String.join(";", before).matches(".*damage [^;]*;damage.*|.*UNSUPPORTED, false[^;]*;zeros");
            assertEquals(mayMerge ? joined(before) : before, mayMerge ? joined(after) : after, "round " + round);
        }
    }

    private static byte[] damaged(byte[] sound, Random random) {
        int position = random.nextInt(sound.length);
        int batch = sound.length / 4;
        return switch (random.nextInt(5)) {
            case 0 -> Damaging.flip(sound, position, 1 << random.nextInt(8));
            case 1 -> Damaging.checksummed(Damaging.flip(sound, position / batch * batch + 21 + random.nextInt(45), 1),
                position / batch * batch);
            case 2 -> Damaging.cut(sound, position);
            case 3 -> Damaging.zerosBehind(Damaging.cut(sound, position), random.nextInt(400));
            default -> Damaging.without(sound, position, Math.min(sound.length, position + random.nextInt(150)));
        };
    }

    /** A new file each time, because an earlier one may still be mapped. */
    private CapturedFile segment(String place, byte[] bytes) throws IOException {
        Path file = Files.write(Files.createTempFile(folder, place, ""), bytes);
        return new CapturedFile(file, NodeFiles.segmentName(0), FileKind.SEGMENT, bytes.length, "");
    }

    private static List<String> regions(CapturedFile file) throws IOException {
        List<String> regions = new ArrayList<>();
        kraftaudit.reader.batch.Batches batches = kraftaudit.reader.batch.Batches.open(file);
        while (true) {
            while (batches.nextBatch()) {
                regions.add("batch " + batches.baseOffset());
            }
            Region region = batches.nextRegion().orElse(null);
            if (region == null) {
                return regions;
            }
            regions.add(region instanceof Damage damage ? words(damage) : "zeros");
        }
    }

    private static String words(Damage damage) {
        return "damage " + List.of(damage.reason(), damage.checksumSound(), damage.baseOffset(), damage.endOffset());
    }

    /** Bytes that are no batch at all can become one region with the damage or the zeros beside them. */
    private static List<String> joined(List<String> regions) {
        return List.of(String.join(";", regions).replaceAll("(damage [^;]*;?)+(zeros)?", "damage;").split(";"));
    }

    @Test
    @Slow
    void thePlantedNodeBreaksTheSameRules() throws IOException {
        Path original = new PlantedNode("Hazel42").write(folder.resolve("original"));
        Files.writeString(original.resolve("node2.tar"), "no archive");
        Files.createSymbolicLink(original.resolve("node3"), Path.of("elsewhere"));
        Run.redact(original, folder.resolve("copy"));

        assertTrue(rules(original).containsAll(List.of("F01", "F03", "F05", "F07", "F08", "F09", "F11")), "" + rules(original));
        assertEquals(rules(original), rules(folder.resolve("copy")));
    }

    private static List<String> rules(Path capture) throws IOException {
        JsonNode findings = Run.of("audit", "--format", "json", capture).json().get(0).get("findings");
        return findings.valueStream().map(finding -> finding.get("ruleId").asString()).sorted().toList();
    }

    @Test
    void aCompressedLogThatIsCutStaysCut() throws IOException {
        byte[] whole = PlantedNode.gzip(String.join("", Stream.iterate(0, i -> i + 1).limit(20_000)
            .map(number -> PlantedNode.line("line " + number)).toList()));
        Files.write(Files.createDirectory(folder.resolve("original")).resolve("server.log.1.gz"),
            Arrays.copyOf(whole, whole.length / 2));
        Run.redact(folder.resolve("original"), folder.resolve("copy"));

        String before = Run.contents(folder.resolve("original")).get("server.log.1.gz");
        assertEquals(before.substring(0, before.lastIndexOf('\n') + 1) + "(cut)",
            Run.contents(folder.resolve("copy")).get("server.log.1.gz"));
    }

    @Test
    @Slow
    void withoutTheTextLogsThatShowAFaultTheCopyDoesNotPass() throws IOException {
        Captures.unpack(Path.of("src/test/resources/credentials.tar.xz"), folder);
        Path original = folder.resolve("credentials/copies");
        byte[] log = PlantedNode.gzip(Files.readString(original.resolve("node1/logs/server.log")));
        Files.write(original.resolve("node1/logs/server.log.1.gz"), Arrays.copyOf(log, log.length / 2));
        Run.redact(original, folder.resolve("copy"), "--without-text-logs");

        assertEquals(1, Run.of("check", original).code());
        Run check = Run.of("check", folder.resolve("copy"));
        assertEquals(1, check.code());
        assertTrue(check.words().contains("For the original, the control"), check.out());
        Files.delete(folder.resolve("copy/REDACTED.txt"));
        assertEquals(0, Run.of("check", folder.resolve("copy")).code(), "the copy alone would pass");
    }
}
