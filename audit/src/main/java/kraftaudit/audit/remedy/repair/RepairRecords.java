package kraftaudit.audit.remedy.repair;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Value;

/** The metadata records of a repair, which {@code recover} writes too. */
public final class RepairRecords {
    public static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";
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

    /** Whether a repair adds records. One that only completes an earlier one does not. */
    static boolean addsRecords(BestLog best, Repair repair) {
        return !repair.batch().isEmpty() || !best.endsWithRepair();
    }

    /** A controller that was blocked shows that another one, which was not copied, may have a repair with the usual epoch. */
    static int epoch(Analysis analysis) {
        List<CopyHistory> copies = analysis.cluster().copies();
        int margins = copies.stream().anyMatch(BrokerCopy::isBlocked) ? 2 : 1;
        return Math.addExact(SeenLimits.of(copies).epoch(), margins * SeenLimits.EPOCH_MARGIN);
    }

    /** The batches that follow the best log, in an epoch of their own. The same copies always give the same bytes. */
    static ByteBuffer after(BestLog best, Repair repair, RestartModel model, Analysis analysis) {
        List<byte[]> records = new ArrayList<>();
        if (addsRecords(best, repair)) {
            if (best.endsWithinTransaction()) {
                records.add(BatchEncoder.abortTransaction());
            }
            records.addAll(of(repair.batch(), model));
            long next = analysis.end().map(RepairRecords::nextProducerId).orElse(0L);
            if (repair.rescues().stream().anyMatch(Step.Save.class::isInstance)) {
                next += PRODUCER_IDS;
                records.add(BatchEncoder.producerIds(RepairBatch.noteOf(repair.rescues()), next));
            }
            records.add(BatchEncoder.producerIds(RepairBatch.SIGNATURE, next + PRODUCER_IDS));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BatchEncoder.batches(best.end(), records, epoch(analysis), best.timestamp()).forEach(bytes::writeBytes);
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    public static long nextProducerId(ClusterState state) {
        return state.entities(Kind.CLUSTER)
            .mapToLong(cluster -> cluster.value("nextProducerId") instanceof Value.Number next ? next.number() : 0).max()
            .orElse(0);
    }
}
