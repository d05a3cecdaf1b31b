package kraftaudit.reader.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockedFolderTest {
    @TempDir
    private Path parent;

    /** The run that is killed. It prints its folder, and waits. */
    public static void main(String[] args) throws IOException {
        System.out.println(LockedFolder.createIn(Path.of(args[0])).folder().path());
        System.in.read();
    }

    @Slow
    @Test
    void aFolderIsRemovedOnceItsRunWasKilled() throws IOException, InterruptedException {
        Process run = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
            System.getProperty("java.class.path"), getClass().getName(), parent.toString()).start();
        Path folder;
        try {
            folder = Path.of(run.inputReader().readLine());
            Files.writeString(folder.resolve("server.properties"), "ssl.key.password=made-up");
            new Archives(ArchiveLimits.DEFAULT, parent).close();
            assertTrue(Files.exists(folder.resolve("server.properties")));
        } finally {
            run.toHandle().destroyForcibly();
            run.waitFor();
        }

        assertTrue(Files.exists(folder));
        new Archives(ArchiveLimits.DEFAULT, parent).close();
        assertFalse(Files.exists(folder));
    }

    @Test
    void otherFoldersAndLinksStay() throws IOException {
        Path notes = Files.createDirectory(parent.resolve("notes"));
        Files.writeString(notes.resolve("in-use.lock"), "x");
        Files.createSymbolicLink(parent.resolve("kraft-audit-1"), notes);
        Files.createDirectory(parent.resolve("kraft-audit-2"));
        Files.createFile(Files.createDirectory(parent.resolve("kraft-audit-3")).resolve("in-use.lock"));

        try (LockedFolder own = LockedFolder.createIn(parent)) {
            LockedFolder.removeAbandoned(parent, LockedFolder.UNPACKED);
            assertEquals(Set.of("notes", "kraft-audit-1", "kraft-audit-2", "kraft-audit-3",
                own.folder().path().getFileName().toString()), Set.of(parent.toFile().list()));
        }
    }
}
