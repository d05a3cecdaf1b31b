package kraftaudit.fuzz;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.cli.shell.ArgumentFiles;
import kraftaudit.audit.cli.shell.ZoneOption;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.output.ArchiveWriter;
import kraftaudit.audit.output.Packer;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.archive.TemporaryFolder;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.replay.CaptureHistory;

/**
 * What a fuzzer calls for the input that comes before any log: archives, names of files, moments and files of arguments. Byte 0
 * chooses which. Each must be read or refused in the documented way.
 */
public final class InputsFuzz {
    private static final ArchiveLimits LIMITS = new ArchiveLimits(50, 1 << 20, 200, 1 << 20);
    private static final int BLOCK = 512;
    private static final int CHECKSUM_AT = 148;
    private static final Path FOLDER;
    private static final CaptureHistory HISTORY;

    static {
        try {
            FOLDER = TemporaryFolder.ofOwner(Path.of(System.getProperty("java.io.tmpdir")), "inputs-fuzz").path();
            SmallCapture.write(FOLDER.resolve("capture"));
            HISTORY = CaptureLoader.load(List.of(FOLDER.resolve("capture")), Pipe.Settings.defaults()).clusters().get(0);
        } catch (IOException | NothingFound failed) {
            throw new IllegalStateException(failed);
        }
    }

    private enum Target { ARCHIVE, TAR_WITH_CHECKSUMS, NAMES, MOMENTS, ARGUMENTS }

    private InputsFuzz() {
    }

    /** Writes the inputs to begin with. */
    public static void main(String[] folder) throws IOException {
        int number = 0;
        for (byte[] seed : seeds()) {
            Files.write(Files.createDirectories(Path.of(folder[0])).resolve("seed-" + number++), seed);
        }
    }

    static List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (Packer packer : Packer.values()) {
            byte[] packed = packer.pack(Map.of("n/meta.properties", new byte[] {'#'}));
            seeds.add(seed(Target.ARCHIVE, packed));
            seeds.add(seed(Target.TAR_WITH_CHECKSUMS, new ArchiveWriter().file("a", packed).hardLink("b", "a").tar()));
        }
        Map.of(Target.NAMES, "n/__cluster_metadata-0.bak/00000000000000000000 (1).log\nn/meta.properties\nn/t-0/quorum-state",
            Target.MOMENTS, "[2026-12-01 02:13:00,123]\n7:21 pm +01:00\n-1h30m\n1,609\n1796091180\nnode1:offset=3\n20261201",
            Target.ARGUMENTS, "\ufeffaudit 'a b' \"c\\\"\" # d\r\ne#f")
            .forEach((target, text) -> seeds.add(seed(target, text.getBytes(StandardCharsets.UTF_8))));
        seeds.sort(Arrays::compare);
        return seeds;
    }

    private static byte[] seed(Target target, byte[] bytes) {
        return ByteBuffer.allocate(1 + bytes.length).put((byte) target.ordinal()).put(bytes).array();
    }

    /** Called by Jazzer, which knows it by this name. */
    public static void fuzzerTestOneInput(byte[] input) throws IOException, ArchiveRefused {
        if (input.length == 0) {
            return;
        }
        byte[] bytes = Arrays.copyOfRange(input, 1, input.length);
        List<String> lines = new String(bytes, StandardCharsets.UTF_8).lines().limit(8).toList();
        switch (Target.values()[(input[0] & 0xff) % Target.values().length]) {
            case ARCHIVE -> archive(bytes);
            case TAR_WITH_CHECKSUMS -> archive(withChecksums(bytes));
            case NAMES -> {
                ArchiveWriter writer = new ArchiveWriter();
                lines.forEach(name -> writer.file(name, ""));
                archive(writer.zip());
            }
            case MOMENTS -> moments(lines);
            case ARGUMENTS -> arguments(bytes);
        }
    }

    /** Whatever lies beside a sound copy, that copy is found and the bystander is accounted for. */
    private static void archive(byte[] bytes) throws IOException, ArchiveRefused {
        Path beside = Files.write(FOLDER.resolve("capture/beside"), bytes);
        try (Archives archives = new Archives(LIMITS)) {
            Capture capture = CaptureFinder.findGiven(archives.given(List.of(beside.getParent())));
            if (capture.directories().stream().noneMatch(directory -> directory.label().equals("node1"))
                || capture.others().stream().noneMatch(file -> file.name().equals("beside"))) {
                throw new AssertionError(capture);
            }
        } catch (NothingFound lost) {
            throw new AssertionError(lost);
        }
    }

    private static byte[] withChecksums(byte[] tar) {
        for (int at = 0; at + BLOCK <= tar.length; at += BLOCK) {
            if (new String(tar, at, BLOCK, StandardCharsets.ISO_8859_1).contains("ustar")) {
                Arrays.fill(tar, at + CHECKSUM_AT, at + CHECKSUM_AT + 8, (byte) ' ');
                int sum = IntStream.range(at, at + BLOCK).map(i -> tar[i] & 0xff).sum();
                System.arraycopy("%06o\0".formatted(sum).getBytes(StandardCharsets.US_ASCII), 0, tar, at + CHECKSUM_AT, 7);
            }
        }
        return tar;
    }

    private static void moments(List<String> texts) throws IOException {
        Optional<Moment> before = Optional.empty();
        for (String text : texts) {
            Moment moment;
            try {
                moment = Moment.parse(text, ZoneId.of("Europe/Berlin"));
            } catch (IllegalArgumentException refused) {
                continue;
            }
            Period.between(before, Optional.of(moment), HISTORY).given();
            if (Period.at(moment, HISTORY).to() < moment.firstOffset(HISTORY) || moment.highWatermark(HISTORY) < 0) {
                throw new AssertionError(moment + " ends before it begins");
            }
            before = Optional.of(moment);
        }
    }

    private static void arguments(byte[] bytes) throws IOException {
        // Without @, an input cannot make the product open a file of this machine.
        Path file = Files.writeString(FOLDER.resolve("arguments"),
            new String(bytes, StandardCharsets.ISO_8859_1).replace('@', 'a'), StandardCharsets.ISO_8859_1);
        try {
            ZoneOption.given(ArgumentFiles.expand(new String[] {"@" + file}));
        } catch (IOException refused) {
            if (!refused.getMessage().startsWith("@" + file)) {
                throw refused;
            }
        }
    }
}
