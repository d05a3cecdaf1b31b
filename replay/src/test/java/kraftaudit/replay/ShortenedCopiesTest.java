package kraftaudit.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The real quorum lost the records of epoch 1 from offset 52 on. Taking records away from its copies must not prove them. */
@Slow
class ShortenedCopiesTest {
    private static final String SEGMENT = "__cluster_metadata-0/00000000000000000000.log";
    private static final int REMOVED = -1;
    /** Byte 4446 is where the two branches part. */
    private static final int[] LENGTHS = {Integer.MAX_VALUE, REMOVED, 0, 3000, 4446};
    private static final int NODES = 4;

    static List<String> missingFiles() {
        return List.of("{*.snapshot,*index,leader-epoch-checkpoint}", "*.{snapshot,index,timeindex}", "nothing");
    }

    @ParameterizedTest
    @MethodSource("missingFiles")
    void aLostRecordIsNeverProven(String alsoMissing, @TempDir Path folder) throws IOException {
        List<byte[]> logs = new ArrayList<>();
        for (int id = 1; id <= NODES; id++) {
            Path node = folder.resolve("node" + id);
            Samples.copy(Samples.folder("lost-voter-change").resolve("node" + id), node);
            logs.add(Files.readAllBytes(node.resolve(SEGMENT)));
            try (DirectoryStream<Path> files = Files.newDirectoryStream(node.resolve(SEGMENT).getParent(), alsoMissing)) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
        }
        List<List<Integer>> wrong = new ArrayList<>();
        for (int choice = 0; choice < Math.pow(LENGTHS.length, NODES); choice++) {
            List<Integer> lengths = new ArrayList<>();
            for (int i = 0, rest = choice; i < NODES; i++, rest /= LENGTHS.length) {
                lengths.add(Math.min(LENGTHS[rest % LENGTHS.length], logs.get(i).length));
                Path segment = folder.resolve("node" + (i + 1)).resolve(SEGMENT);
                Files.deleteIfExists(segment);
                if (lengths.get(i) != REMOVED) {
                    Files.write(segment, Arrays.copyOf(logs.get(i), lengths.get(i)));
                }
            }
            if (Replayed.folder(Replayed.STOPPED, folder).status(52, 1) == Status.PROVEN) {
                wrong.add(lengths);
            }
        }
        assertEquals(List.of(), wrong);
    }
}
