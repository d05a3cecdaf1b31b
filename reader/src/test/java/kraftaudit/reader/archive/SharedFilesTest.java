package kraftaudit.reader.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Storing repeated bytes once changes no byte of any copy. */
class SharedFilesTest {
    private static final String SEGMENT = "/__cluster_metadata-0/00000000000000000000.log";
    private static final String CHECKPOINT = "/__cluster_metadata-0/00000000000000000100-0000000001.checkpoint";
    private static final int LENGTH = 700_000;
    private static final int DAYS = 8;

    @TempDir
    private Path folder;

    @Test
    void aDeltaRebuildsTheFile() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            byte[] base = bytes(random, 1 + random.nextInt(1 << random.nextInt(19)));
            byte[] file = round % 10 == 0 ? bytes(random, base.length) : edited(base, random);
            ByteBuffer delta = new Delta(base).describe(file, 2 * file.length + 15).orElseThrow();
            assertEquals(ByteBuffer.wrap(file), Delta.apply(base, delta, file.length), "round " + round);
        }
    }

    @Slow
    @Test
    void growingAndDamagedFilesKeepTheirOwnBytesInLessSpace() throws Exception {
        Random random = new Random(2);
        byte[] log = bytes(random, LENGTH + DAYS * 1000);
        byte[] state = bytes(random, LENGTH);
        Map<String, byte[]> expected = new TreeMap<>();
        for (int day = 0; day < DAYS; day++) {
            byte[] segment = Arrays.copyOf(log, LENGTH + random.nextInt(DAYS * 1000));
            segment[LENGTH / 2] ^= (byte) (day == 3 ? 1 : 0);
            Map<String, byte[]> files = Map.of("day" + day + SEGMENT, segment, "day" + day + CHECKPOINT, edited(state, random));
            pack("day" + day, files);
            expected.putAll(files);
        }
        Path temporary = Files.createDirectory(folder.resolve("temporary"));
        List<CapturedFile> found;
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT, temporary)) {
            found = CaptureFinder.findGiven(archives.givenAsSeries(List.of(folder.resolve("archives")), 2)).directories().stream()
                .flatMap(directory -> directory.files().stream()).toList();
            assertEquals(expected.size(), found.size());
            for (Map.Entry<String, byte[]> file : expected.entrySet()) {
                CapturedFile unpacked = found.stream().filter(one -> one.path().endsWith(file.getKey())).findAny().orElseThrow();
                assertEquals(file.getValue().length, unpacked.length());
                assertEquals(ByteBuffer.wrap(file.getValue()), StoredFiles.bytesOf(unpacked.path()).orElseThrow(), file.getKey());
                assertEquals(Hashes.sha256(file.getValue()), Hashes.sha256(unpacked.path(), bytes -> { }));
                try (InputStream in = StoredFiles.open(unpacked.path())) {
                    assertArrayEquals(file.getValue(), in.readAllBytes());
                }
                assertTrue(unpacked == found.get(0) || Files.mismatch(unpacked.path(), found.get(0).path()) < 64,
                    "placeholders differ from their first bytes on");
            }
            try (Stream<Path> shared = Files.walk(temporary, 2)) {
                assertTrue(shared.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum() < DAYS * LENGTH);
            }
        }
        assertEquals(Optional.empty(), StoredFiles.bytesOf(found.get(0).path()));
    }

    private void pack(String name, Map<String, byte[]> files) throws IOException {
        Path archive = Files.createDirectories(folder.resolve("archives")).resolve(name + ".zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            zip.setLevel(0);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
    }

    private static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Replaces, inserts and removes bytes in a few places. */
    private static byte[] edited(byte[] base, Random random) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int at = 0; at < base.length; at += random.nextInt(20)) {
            int kept = Math.min(base.length - at, 1 + random.nextInt(base.length / 3 + 1));
            out.write(base, at, kept);
            out.writeBytes(bytes(random, random.nextInt(20)));
            at += kept;
        }
        return out.toByteArray();
    }
}
