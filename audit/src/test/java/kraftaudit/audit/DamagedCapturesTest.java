package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.fuzz.SmallCapture;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.written.Batches;
import kraftaudit.written.Damaging;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every kind of damage to every file of a small capture. Something in the report must change, and no rule may fail. Damage
 * that cannot be noticed is in a reviewed list, with the reason. The normal tests take a sample; {@code -Dsweep=whole} flips
 * every bit and cuts at every length.
 */
@Slow
class DamagedCapturesTest {
    private static final boolean WHOLE = Sweep.isCampaign();
    /** The sample takes one in this many bits and lengths. It is a prime, so that all kinds of fields are hit. */
    private static final int STRIDE = WHOLE ? 1 : 397;
    private static final String LOG = "__cluster_metadata-0/";

    @TempDir
    private Path folder;
    private Path damaged;
    private Path other;
    private Set<String> sound;
    private final List<String> unnoticed = new ArrayList<>();
    private int tried;

    @BeforeEach
    void write() throws Exception {
        SmallCapture.write(folder);
        damaged = folder.resolve("node1");
        other = folder.resolve("node2");
        sound = report();
    }

    @Test
    void everyDamageIsNoticedOrListed() throws Exception {
        List<Path> files;
        try (Stream<Path> walk = Files.walk(damaged)) {
            files = walk.filter(Files::isRegularFile).sorted().toList();
        }
        for (Path file : files) {
            String name = damaged.relativize(file).toString();
            byte[] bytes = Files.readAllBytes(file);
            asAWhole(file, name, bytes);
            for (int bit = 0; bit < bytes.length * 8; bit += STRIDE) {
                contents(file, name, "bit of byte " + bit / 8, bytes, Damaging.flip(bytes, bit / 8, 1 << bit % 8));
            }
            for (int length = 1; length < bytes.length; length += STRIDE) {
                contents(file, name, "cut at " + length, bytes, Arrays.copyOf(bytes, length));
            }
            if (name.endsWith(".log") || name.endsWith(".checkpoint")) {
                batches(file, name, bytes);
            }
        }
        assertEquals(sound, report(), "the capture is whole again");
        assertTrue(tried > 100, "tried " + tried);
        if (WHOLE) {
            System.out.println(tried + " damaged captures, of which " + unnoticed.size() + " give the report of the sound one");
        }
        List<Pattern> listed;
        try (Stream<String> lines = Files.lines(list())) {
            listed = lines.filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> Pattern.compile(line.replaceAll("  +#.*", ""))).toList();
        }
        assertEquals(List.of(), unnoticed.stream()
            .filter(what -> listed.stream().noneMatch(pattern -> pattern.matcher(what).matches())).toList());
    }

    private static Path list() {
        return kraftaudit.written.Samples.all().resolveSibling("audit/src/test/resources/kraftaudit/audit/"
            + "damage-that-cannot-be-noticed.txt");
    }

    private void asAWhole(Path file, String name, byte[] bytes) throws Exception {
        Path away = folder.resolveSibling(folder.getFileName() + "-away");
        Files.move(file, away);
        noticed(name, "removed");
        Files.createDirectory(file);
        noticed(name, "a folder in its place");
        Files.delete(file);
        Files.createSymbolicLink(file, away);
        noticed(name, "a link in its place");
        Files.delete(file);
        Files.move(away, file);
        contents(file, name, "emptied", bytes, new byte[0]);
        byte[] others = Files.readAllBytes(other.resolve(name));
        if (!Arrays.equals(bytes, others)) {
            contents(file, name, "that of the other copy", bytes, others);
        }
    }

    private void batches(Path file, String name, byte[] bytes) throws Exception {
        List<byte[]> batches = new ArrayList<>();
        for (int at = 0; at < bytes.length;) {
            int end = at + 12 + ByteBuffer.wrap(bytes).getInt(at + 8);
            batches.add(Arrays.copyOfRange(bytes, at, end));
            at = end;
        }
        for (int i = 0; i < batches.size(); i++) {
            List<byte[]> dropped = new ArrayList<>(batches);
            dropped.remove(i);
            contents(file, name, "batch " + (i + 1) + " of " + batches.size() + " dropped", bytes,
                Batches.join(dropped.toArray(byte[][]::new)));
            List<byte[]> doubled = new ArrayList<>(batches);
            doubled.add(i, batches.get(i));
            contents(file, name, "batch " + (i + 1) + " of " + batches.size() + " doubled", bytes,
                Batches.join(doubled.toArray(byte[][]::new)));
            if (i > 0) {
                List<byte[]> swapped = new ArrayList<>(batches);
                swapped.set(i, batches.get(i - 1));
                swapped.set(i - 1, batches.get(i));
                contents(file, name, "batches " + i + " and " + (i + 1) + " of " + batches.size() + " swapped", bytes,
                    Batches.join(swapped.toArray(byte[][]::new)));
            }
        }
    }

    private void contents(Path file, String name, String what, byte[] before, byte[] after) throws Exception {
        Files.write(file, after);
        noticed(name, what);
        Files.write(file, before);
    }

    private void noticed(String name, String what) throws Exception {
        tried++;
        if (report().equals(sound)) {
            unnoticed.add(name.replace(LOG, "") + ": " + what);
        }
    }

    /** What was found, what is undecided and what is proven. */
    private Set<String> report() throws Exception {
        AuditReport report = Rules.check(CaptureLoader.load(List.of(folder),
            new Pipe.Settings(Auditing.DEFAULT, Schemas.builtIn(), ReplayOptions.NONE, 1)));
        assertTrue(!report.hasDefect(), "no rule fails");
        Set<String> said = new TreeSet<>();
        report.findings().forEach(finding ->
            said.add(finding.severity() + " " + finding.ruleId() + " " + Auditing.message(finding)));
        report.outcomes().forEach(outcome -> said.add(outcome.rule().id() + " " + outcome.undecided()));
        report.clusters().forEach(cluster -> cluster.cluster().branches()
            .forEach(branch -> said.add(branch.copies() + " " + branch.held().endOffset()
            + " " + branch.provenEnd())));
        return said;
    }
}
