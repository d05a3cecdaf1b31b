package kraftaudit.audit.judge.play;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import kraftaudit.audit.judge.Truth.Partition;
import kraftaudit.audit.judge.play.Network.Listener;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Offers messages to every replica of every partition, once with {@code acks=all} and once with {@code acks=1}. So they reach
 * whichever broker acts as the leader, and neither stale metadata nor a backoff adds to an outage.
 */
final class Writers implements AutoCloseable {
    static final int TIMEOUT_MS = 1000;
    private static final int CONNECTIONS = 7;

    enum Result { ACKNOWLEDGED, REFUSED, TIMED_OUT, NOT_LEADER, DOWN, BROKEN, NOT_SENT }

    /**
     * @param round when its round of writes began
     * @param number the content of the message, which all messages of one request share
     * @param offset at which the broker said that it had appended it, or -1
     */
    record Write(long round, long answered, String partition, int broker, boolean waitsForAll, long number, Result result,
        long offset) {}

    private record Line(int broker, boolean waitsForAll, Caller caller, List<TopicPartition> partitions) {}

    private final List<Line> lines = new ArrayList<>();
    private final AtomicLong numbers = new AtomicLong();
    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();

    Writers(Plot plot, Network network) {
        for (int broker : plot.brokers()) {
            List<TopicPartition> held = plot.partitions().stream().filter(partition -> partition.replicas().contains(broker))
                .map(Writers::idOf).toList();
            for (boolean waitsForAll : List.of(true, false)) {
                lines.add(new Line(broker, waitsForAll,
                    new Caller(network.boundPort(broker, Listener.PLAINTEXT), CONNECTIONS, _ -> { }), held));
            }
        }
    }

    static TopicPartition idOf(Partition partition) {
        String[] parts = partition.name().split("-");
        return new TopicPartition(parts[0], Integer.parseInt(parts[1]));
    }

    void write(long round, Executor threads) {
        lines.forEach(line -> threads.execute(() -> write(round, line)));
    }

    private void write(long round, Line line) {
        long number = numbers.incrementAndGet();
        Caller.Reply<ProduceResponseData> reply = line.caller().ask(request(line, number), 9, new ProduceResponseData());
        long answered = System.currentTimeMillis();
        for (TopicPartition partition : line.partitions()) {
            long offset = -1;
            Result result = switch (reply) {
                case Caller.Answered<ProduceResponseData>(var response) -> {
                    var answer = response.responses().stream().filter(topic -> topic.name().equals(partition.topic()))
                        .flatMap(topic -> topic.partitionResponses().stream())
                        .filter(one -> one.index() == partition.partition()).findFirst().orElseThrow();
                    offset = answer.baseOffset();
                    yield resultOf(Errors.forCode(answer.errorCode()));
                }
                case Caller.Down<ProduceResponseData> _ -> Result.DOWN;
                case Caller.Broken<ProduceResponseData> _ -> Result.BROKEN;
                case Caller.Busy<ProduceResponseData> _ -> Result.NOT_SENT;
            };
            writes.add(new Write(round, answered, partition.toString(), line.broker(), line.waitsForAll(), number, result,
                offset));
        }
    }

    private static ProduceRequestData request(Line line, long number) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) (line.waitsForAll() ? -1 : 1))
            .setTimeoutMs(TIMEOUT_MS);
        SimpleRecord message = new SimpleRecord(System.currentTimeMillis(), ByteBuffer.allocate(8).putLong(number).array());
        Map<String, List<PartitionProduceData>> topics = line.partitions().stream().collect(Collectors.groupingBy(
            TopicPartition::topic, Collectors.mapping(partition -> new PartitionProduceData().setIndex(partition.partition())
                .setRecords(MemoryRecords.withRecords(Compression.NONE, message)), Collectors.toList())));
        topics.forEach((name, data) -> request.topicData().add(new TopicProduceData().setName(name).setPartitionData(data)));
        return request;
    }

    private static Result resultOf(Errors error) {
        return switch (error) {
            case NONE -> Result.ACKNOWLEDGED;
            case NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND -> Result.REFUSED;
            case REQUEST_TIMED_OUT -> Result.TIMED_OUT;
            default -> Result.NOT_LEADER;
        };
    }

    List<Write> writes() {
        return List.copyOf(writes);
    }

    @Override
    public void close() {
        lines.forEach(line -> line.caller().close());
    }
}
