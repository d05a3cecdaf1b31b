package kraftaudit.reader.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kraftaudit.audit.output.Packer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What GNU tar itself packs comes out byte for byte, holes included. */
class GnuTarTest {
    @TempDir
    Path folder;

    private int shell(String command) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", command).directory(folder.toFile()).start().waitFor();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--sparse", "--sparse --format=pax", "--format=v7", "--listed-incremental=state"})
    void everyFileComesBack(String options) throws Exception {
        assumeTrue(Files.exists(Path.of("/bin/sh")) && shell("tar --version | grep -q GNU") == 0);
        Path node = Files.createDirectory(folder.resolve("node"));
        for (int position : new int[] {0, 200_000, 499_999, 600_000}) {
            try (RandomAccessFile file = new RandomAccessFile(node.resolve("at" + position).toFile(), "rw")) {
                file.seek(position);
                file.write(1);
                file.setLength(500_000);
            }
        }
        assertEquals(0, shell("tar " + options + " -cf node.tar node"));
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT, folder)) {
            Map<String, byte[]> unpacked = Packer.files(archives.unpack(folder.resolve("node.tar")).path(), "");
            Packer.files(node, "node/").forEach((name, bytes) -> assertArrayEquals(bytes, unpacked.get(name), name));
        }
    }
}
