package kraftaudit.audit.repair;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.replay.crash.ClusterAtEnd;
import kraftaudit.replay.crash.RepairBatch;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Value;

/** The metadata records of a repair, which {@code recover} writes too. */
public final class RepairRecords {
    static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";
    /** Kafka refuses a record that does not raise the next producer id. This is the size of one block. */
    private static final long PRODUCER_IDS = 1000;

    private RepairRecords() {
    }

    /** The value of each record. */
    public static List<byte[]> of(RepairBatch batch, RestartModel model) {
        List<byte[]> records = new ArrayList<>();
        batch.topics().forEach(topic -> records.add(BatchEncoder.topicSetting(topic, UNCLEAN_ELECTION, "false")));
        for (ClusterAtEnd.Partition partition : model.cluster().partitions()) {
            RepairBatch.Election election = batch.elections().get(partition.name());
            if (election != null) {
                Entity entity = model.outlooks().get(partition.name()).partition().orElseThrow();
                PartitionState state = entity.partitionState();
                boolean hasEligible = partition.leadership().rules().elr() || state.eligible().count() > 0
                    || state.lastKnownEligible().count() > 0;
                if (!state.isr().has(election.leader()) && !state.eligible().has(election.leader())) {
                    // Whoever reads the log would otherwise take this for the election of a replica that lacks messages.
                    records.add(BatchEncoder.isrChange(entity.id().orElseThrow(), entity.partition(), Stream.concat(
                        state.isr().stream().boxed(), Stream.of(election.leader())).toList()));
                }
                records.add(BatchEncoder.election(entity.id().orElseThrow(), entity.partition(), election.isr(),
                    hasEligible && election.clearsEligible()));
            }
        }
        return records;
    }

    /** The batches that follow the best log, in an epoch of their own. The same copies always give the same bytes. */
    static ByteBuffer after(BestLog best, RepairBatch batch, RestartModel model, Analysis analysis) {
        List<byte[]> records = new ArrayList<>();
        if (!batch.isEmpty() || !best.endsWithRepair()) {
            if (best.endsWithinTransaction()) {
                records.add(BatchEncoder.abortTransaction());
            }
            records.addAll(of(batch, model));
            long next = analysis.end().map(RepairRecords::nextProducerId).orElse(0L);
            records.add(BatchEncoder.producerIds(RepairBatch.SIGNATURE, next + PRODUCER_IDS));
        }
        int epoch = Math.addExact(SeenLimits.of(analysis.cluster().copies()).epoch(), SeenLimits.EPOCH_MARGIN);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BatchEncoder.batches(best.end(), records, epoch, best.timestamp()).forEach(bytes::writeBytes);
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    public static long nextProducerId(ClusterState state) {
        return state.entities(Kind.CLUSTER)
            .mapToLong(cluster -> cluster.value("nextProducerId") instanceof Value.Number next ? next.number() : 0).max()
            .orElse(0);
    }
}
