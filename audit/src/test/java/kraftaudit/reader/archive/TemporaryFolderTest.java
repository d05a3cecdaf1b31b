package kraftaudit.reader.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryFolderTest {
    @TempDir
    Path folder;

    private List<String> left() throws IOException {
        try (Stream<Path> list = Files.list(folder)) {
            return list.map(p -> p.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void goesAwayWithAllThatIsInIt() throws Exception {
        Path path;
        try (TemporaryFolder temporary = TemporaryFolder.of(folder, ".t-", Access.USUAL)) {
            path = temporary.path();
            temporary.make(() -> Files.createDirectories(path.resolve("a/b")));
            temporary.make(() -> Files.writeString(path.resolve("a/b/c"), "x"));
        }
        assertFalse(Files.exists(path));
        assertEquals(List.of(), left());
    }

    /** One thread creates files as long as it can while another closes the folder. Nothing is left, whichever is faster. */
    @Slow
    @Test
    void nothingComesToBeBehindTheDeletion() throws Exception {
        for (int round = 0; round < 20; round++) {
            TemporaryFolder temporary = TemporaryFolder.ofOwner(folder, "t-");
            CountDownLatch made = new CountDownLatch(3);
            Thread writer = new Thread(() -> {
                try {
                    for (int i = 0; ; i++) {
                        Path next = temporary.path().resolve(Integer.toString(i));
                        temporary.make(() -> Files.createDirectories(next.resolve("x")));
                        made.countDown();
                    }
                } catch (IOException closed) {
                    // as it should be
                }
            });
            writer.start();
            made.await();
            temporary.close();
            writer.join();
            assertEquals(List.of(), left());
        }
    }

    @Test
    void twoAtOnceHaveTwoNames() throws Exception {
        try (TemporaryFolder one = TemporaryFolder.of(folder, ".t-", Access.USUAL);
            TemporaryFolder other = TemporaryFolder.of(folder, ".t-", Access.USUAL)) {
            assertFalse(one.path().equals(other.path()));
        }
        assertThrows(IOException.class, () -> TemporaryFolder.of(folder.resolve("nowhere"), ".t-", Access.USUAL));
    }

    /** Two runs write the same folder. The second one reports it, and the output of the first stays complete. */
    @Test
    void twoOutputsOnOneName() throws Exception {
        Path out = folder.resolve("out");
        try (OutputFolder one = OutputFolder.open(out, false, List.of()); OutputFolder other =
            OutputFolder.open(out, false, List.of())) {
            one.write("a", "first");
            other.write("a", "second");
            one.commit();
            assertEquals(out + ": could not be written: already exists",
                assertThrows(OutputRefused.class, other::commit).getMessage());
        }
        assertEquals("first", Files.readString(out.resolve("a")));
        assertEquals(List.of("out"), left());
    }
}
