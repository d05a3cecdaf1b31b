package kraftaudit.reader.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.record.Schemas;
import kraftaudit.written.DataValues;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jumping over the NoOps that a scan has noted leaves out no other record. */
class NoOpsTest {
    private static final String NAME = "00000000000000000000.log";

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void everyOtherRecordIsReadInAnySteps(long seed, @TempDir Path folder) throws IOException {
        Random random = new Random(seed);
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        List<Long> others = new ArrayList<>();
        long end = 0;
        while (end < 30_000) {
            // The end of a transaction is as short as a NoOp.
            byte[] value = List.of(DataValues.noOp(), DataValues.noOp(), DataValues.end(), DataValues.topic("a", new Uuid(1, 1)))
                .get(random.nextInt(4));
            for (int left = 1 + random.nextInt(List.of(3, 40, 3000).get(random.nextInt(3))); left > 0; left--) {
                if (value[1] != DataValues.noOp()[1]) {
                    others.add(end);
                }
                log.write(kraftaudit.written.Batches.data(end, 1, 1_795_983_200_000L + 500 * end++, value));
            }
        }
        Path file = Files.write(folder.resolve(NAME), log.toByteArray());
        Scan scan = new LogScan(Schemas.builtIn(), Scans.PROFILE, Optional.empty(), Optional.empty())
                .scan(new CapturedFile(file, NAME, FileKind.SEGMENT, log.size(), ""));
        long from = random.nextInt(10_000);
        others.removeIf(offset -> offset < from);

        List<Long> read = new ArrayList<>();
        long to = from + 1;
        Batches in = Batches.open(scan, from, to).withoutNoOps();
        for (long reached = from; reached < end; in.seekOn(reached, to)) {
            while (in.nextBatch()) {
                while (in.nextRecord()) {
                    read.add(in.offset());
                }
            }
            reached = to;
            to += 1 + random.nextInt(random.nextBoolean() ? 10 : 5000);
        }
        assertEquals(others, read);
    }
}
