package kraftaudit.audit.output.recover;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.remedy.repair.BatchEncoder;
import kraftaudit.audit.remedy.repair.RepairRecords;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.PartitionState;

/**
 * The records that follow a kept log when the old quorum may have gone on beyond it. The brokers' disks remember what it handed
 * out since, and the new quorum must not hand that out again.
 *
 * @param abortsTransaction whether a metadata transaction is open, which would take these records with it
 * @param nextProducerId    with an id that was used before, a broker acknowledges new messages and drops them as duplicates
 * @param raises            with a leader epoch below that of their last batch, followers never come back into sync
 * @param repair            the records that let only complete replicas lead
 */
record Corrections(boolean abortsTransaction, OptionalLong nextProducerId, List<Raise> raises, List<ByteBuffer> repair) {

    static final Corrections NONE = new Corrections(false, OptionalLong.empty(), List.of(), List.of());

    /** A million blocks of ids, where a broker takes one at each start and one for every thousand producers. */
    private static final long PRODUCER_ID_MARGIN = 1_000_000_000L;
    private static final long PRODUCER_IDS_PER_MILLISECOND = 1000;
    /** Each record raises an epoch by one. A partition that claims more elections than this has a damaged file. */
    private static final int MOST_ELECTIONS = 100_000;

    /** Raises the leader epoch of a partition by naming the same leader several times. */
    record Raise(DirectoryId topic, int partition, int leader, int times) {
    }

    /**
     * @param before the cluster as all copies show it
     * @param kept   the state of the kept log
     */
    static Corrections of(Analysis before, ClusterState kept, boolean openTransaction, long now) throws RecoveryRefused {
        long seen = Stream.concat(Stream.of(kept), before.end().stream()).mapToLong(RepairRecords::nextProducerId).max()
            .orElse(0);
        // The clock keeps a second recovery from the same log clear of the first one.
        long next = Math.max(seen + PRODUCER_ID_MARGIN, now * PRODUCER_IDS_PER_MILLISECOND);
        return new Corrections(openTransaction, OptionalLong.of(next), raises(before, kept), List.of());
    }

    Corrections with(List<byte[]> records) {
        return new Corrections(abortsTransaction, nextProducerId, raises, records.stream().map(ByteBuffer::wrap).toList());
    }

    private static List<Raise> raises(Analysis before, ClusterState kept) throws RecoveryRefused {
        Map<List<Object>, Integer> seen = new HashMap<>();
        before.end().stream().flatMap(state -> state.entities(Kind.PARTITION))
            .forEach(partition -> seen.put(key(partition), partition.partitionState().leaderEpoch()));
        Stream.concat(Stream.of(before), before.neighbours().stream()).flatMap(cluster -> cluster.nodes().stream())
            .flatMap(NodeCopy::folders)
            .filter(folder -> folder.topicId().isPresent())
            .forEach(folder -> seen.merge(List.of(folder.topicId().get(), folder.name().number()), lastEpoch(folder), Math::max));
        List<Raise> raises = new ArrayList<>();
        for (Entity partition : kept.entities(Kind.PARTITION).toList()) {
            PartitionState state = partition.partitionState();
            long ahead = (long) seen.getOrDefault(key(partition), -1) - state.leaderEpoch();
            if (ahead > MOST_ELECTIONS) {
                throw RecoveryRefused.input("a folder of " + partition.name() + " claims " + ahead + " elections that the log "
                    + "does not have; leave that folder out if it is damaged");
            }
            if (ahead > 0 && state.leaderEpoch() >= 0 && state.leader() != PartitionState.NOT_KNOWN) {
                raises.add(new Raise(partition.id().orElseThrow(), partition.partition(), state.leader(), (int) ahead + 1));
            }
        }
        return raises;
    }

    private static List<Object> key(Entity partition) {
        return List.of(partition.id().orElse(DirectoryId.ZERO), partition.partition());
    }

    private static int lastEpoch(PartitionFolder folder) {
        return folder.epochs().stream().mapToInt(LeaderEpochs.Start::epoch).reduce(folder.log().lastEpoch(), Math::max);
    }

    /** The value of each record. */
    List<byte[]> records() {
        List<byte[]> records = new ArrayList<>();
        if (abortsTransaction) {
            records.add(BatchEncoder.abortTransaction());
        }
        for (Raise raise : raises) {
            records.addAll(Collections.nCopies(raise.times(),
                BatchEncoder.leaderChange(raise.topic(), raise.partition(), raise.leader())));
        }
        repair.forEach(record -> records.add(record.array()));
        // Later audits know the epoch of a recovery by this last record.
        nextProducerId.ifPresent(next -> records.add(BatchEncoder.producerIds(-1, next)));
        return records;
    }
}
