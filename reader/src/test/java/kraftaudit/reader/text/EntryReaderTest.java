package kraftaudit.reader.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import kraftaudit.written.Slow;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class EntryReaderTest {
    private static final String TWO_ENTRIES = """
        [2026-03-02 10:00:00,000] INFO KafkaConfig values:
        \tnode.id = 1
         (kafka.server.KafkaConfig)
        [2026-03-02 10:00:00,000] WARN [RaftManager id=1] Failed (org.apache.kafka.raft.KafkaRaftClient)
        java.io.IOException: Broken pipe
        \tat kafka.network.Processor.run(SocketServer.scala:1)
        """;

    @ParameterizedTest
    @ValueSource(strings = {"", "kafka-1  | ", "kafka-0 kafka "})
    void twoThreadsGiveTheEntriesOfOne(String prefix) {
        byte[] log = TWO_ENTRIES.replaceAll("(?m)^", prefix).repeat(2000).getBytes(StandardCharsets.UTF_8);
        List<Entry> plain = new ArrayList<>();
        EntryReader.Tally tally = EntryReader.read(new ByteArrayInputStream(log), plain::add, Integer.MAX_VALUE);
        assertEquals(4000, plain.size());
        for (int load : List.of(1, 1000, 100_000)) {
            List<Entry> relayed = new ArrayList<>();
            assertEquals(tally, EntryReader.read(new ByteArrayInputStream(log), relayed::add, load));
            assertIterableEquals(plain, relayed);
        }
    }
}
