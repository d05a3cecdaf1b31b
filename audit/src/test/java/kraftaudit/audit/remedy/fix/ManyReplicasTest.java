package kraftaudit.audit.remedy.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The system limits the arguments of a program, and dash the words of a command. */
@Slow
class ManyReplicasTest {
    private static final int PARTITIONS = 2001;
    private static final Uuid TOPIC = new Uuid(7, 7);

    @Test
    void theReplicasOfALargeDirectoryAreComparedInSeveralCalls(@TempDir Path folder) throws Exception {
        StringBuilder log = new StringBuilder("static 1; lead 1 + kraft 1 + voters 1; begin + mv 21 + end; broker 1 epoch 6; "
            + "unfence 1 epoch 6; " + WrittenCapture.record(DataValues.topic("orders", TOPIC)));
        for (int i = 0; i < PARTITIONS; i++) {
            log.append(" + ").append(WrittenCapture.record(DataValues.of(new PartitionRecord().setTopicId(TOPIC).setPartitionId(i)
                .setReplicas(List.of(1)).setIsr(List.of(1)).setLeader(1), 0)));
        }
        NodeDirectory node = WrittenCapture.node(WrittenLog.of(log + "; noop 3"), 1, 1)
            .file(MetadataRepair.FOLDER + "/" + MetadataRepair.BLOCK, new byte[0]);
        for (int i = 0; i < PARTITIONS; i++) {
            node = node.file("orders-" + i + "/" + NodeFiles.segmentName(0), new byte[0]);
        }
        String script = Answers.of(WrittenCapture.of(node).audit(folder)).triage().script().orElseThrow();
        List<List<String>> calls = InterruptedFixTest.calls(Files.writeString(folder.resolve("fix.sh"), script), "node1");
        List<List<String>> compared = calls.stream().filter(call -> call.contains("holds"))
            .map(call -> call.stream().filter(word -> word.startsWith("orders-")).toList()).toList();
        assertEquals(List.of(2000, 1), compared.stream().map(List::size).toList());
        assertEquals(PARTITIONS, compared.stream().flatMap(List::stream).distinct().count());
    }
}
