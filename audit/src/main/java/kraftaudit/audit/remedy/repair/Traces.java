package kraftaudit.audit.remedy.repair;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.remedy.fix.MetadataRepair;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Trace;
import kraftaudit.replay.plan.crash.RepairBatch;

/** What earlier repairs have left in the copies of a cluster. */
public final class Traces {
    private Traces() {
    }

    /** The last record of each repair in the metadata log. */
    public static Stream<Event.ProducerIds> marks(CaptureHistory cluster) {
        return cluster.events(Event.ProducerIds.class).filter(RepairBatch::isSignature);
    }

    public static Trace of(CaptureHistory cluster, CopyHistory copy) {
        if (RepairBatch.isOvertaken(cluster, copy)) {
            return Trace.OVERTAKEN;
        }
        boolean ofRecovery = endsWithRecovery(cluster, copy) || isBlockedByRecovery(copy.scan());
        return BrokerCopy.isBlocked(copy) && !ofRecovery ? Trace.BLOCKED : Trace.NONE;
    }

    /** Its metadata log can be in any state then, or be gone. */
    private static boolean isBlockedByRecovery(DirectoryScan scan) {
        return scan.directory().files().stream()
            .anyMatch(file -> file.ownName().equals(MetadataRepair.BLOCK) && MetadataRepair.isOfRecovery(file.path()));
    }

    /** The nodes that a recovery has changed, as long as it has not reached every copied node or blocks one. Otherwise none. */
    public static List<Integer> ofUnfinishedRecovery(Analysis analysis) {
        SortedSet<Integer> changed = new TreeSet<>();
        boolean unfinished = false;
        for (BrokerCopy node : analysis.replicas().nodes()) {
            Optional<CopyHistory> recovered = BrokerCopy.history(node.node(), analysis.cluster())
                .filter(log -> endsWithRecovery(analysis.cluster(), log));
            boolean blocked = node.node().disks().stream().flatMap(disk -> disk.scan().stream())
                .anyMatch(Traces::isBlockedByRecovery);
            if (recovered.isPresent() || blocked) {
                changed.add(node.id());
            }
            unfinished |= blocked || recovered.map(BrokerCopy::isBlocked).orElse(true);
        }
        return unfinished && analysis.recovery().isEmpty() ? List.copyOf(changed) : List.of();
    }

    /** Whether a node has a log from {@code recover}, and no quorum has started from it yet. */
    public static boolean awaitRecoveredQuorum(CaptureHistory cluster) {
        return cluster.series().current().stream().anyMatch(copy -> endsWithRecovery(cluster, copy));
    }

    /** Whether a log ends as {@code recover} wrote it, and no copy shows that a quorum has started from there. */
    private static boolean endsWithRecovery(CaptureHistory cluster, CopyHistory copy) {
        List<EpochSpan> spans = copy.epochs();
        if (hasOnlyNewEpoch(cluster, copy)) {
            return true;
        } else if (spans.isEmpty() || RepairBatch.endsLogOf(copy)) {
            return false;
        }
        EpochSpan last = spans.getLast();
        int epoch = last.epoch();
        // The kept log can be just a checkpoint.
        boolean leaps = spans.size() == 1 ? last.startIsHere() && epoch >= SeenLimits.EPOCH_MARGIN
            : epoch - spans.get(spans.size() - 2).epoch() >= SeenLimits.EPOCH_MARGIN;
        // A dynamic quorum gets new voters, and a static one only producer ids that belong to no broker.
        boolean written = Stream.concat(copy.state().events().only(Event.Voters.class), ownRecords(copy))
            .anyMatch(record -> record.at().epoch() == epoch);
        boolean hadLeader = copy.state().elections().anyMatch(led -> led.at().epoch() == epoch);
        return leaps && written && !hadLeader
            && cluster.copies().stream().allMatch(any -> any.held().lastEpoch().orElse(-1) <= epoch);
    }

    /**
     * A static quorum that has lost nothing gets no record, only a quorum-state far above every log. Kafka can get as far by
     * campaigning, but then it has written a leader-epoch-checkpoint, which a recovery does not.
     */
    private static boolean hasOnlyNewEpoch(CaptureHistory cluster, CopyHistory copy) {
        long logs = cluster.copies().stream().mapToInt(any -> any.held().lastEpoch().orElse(0)).max().orElse(0);
        return copy.scan().leaderEpochs().isEmpty() && copy.quorumState()
            .filter(state -> state.leaderId().isEmpty() && state.votedId().isEmpty())
            .filter(state -> state.leaderEpoch() >= logs + SeenLimits.EPOCH_MARGIN).isPresent();
    }

    /** When a quorum last started from a log of {@code recover} that may have lost records, which the operator had to accept. */
    public static OptionalLong lastLossyRecovery(CaptureHistory cluster) {
        return cluster.series().current().stream().flatMapToLong(copy -> ownRecords(copy).filter(ids -> ids.brokerEpoch() < 0)
            .filter(last -> copy.epochs().stream().anyMatch(span -> span.endOffset() == last.at().offset() + 1
                && span.startIsHere() && span.leaderChange().isEmpty()))
            .flatMap(last -> copy.epochs().stream().filter(span -> span.startOffset() == last.at().offset() + 1))
            .mapToLong(EpochSpan::firstTimestamp)).max();
    }

    private static Stream<Event.ProducerIds> ownRecords(CopyHistory copy) {
        return copy.state().events().only(Event.ProducerIds.class).filter(ids -> ids.brokerId() < 0);
    }

    /** Where the repairs begin with which a log ends, or else its end. No leader has written in their epochs. */
    public static long startOfRepairs(CopyHistory copy) {
        Set<Long> ends = copy.state().events().only(Event.ProducerIds.class).filter(RepairBatch::isSignature)
            .map(mark -> mark.at().offset() + 1).collect(Collectors.toSet());
        long start = copy.held().endOffset();
        for (int i = copy.epochs().size() - 1; i >= 0 && ends.contains(start); i--) {
            start = copy.epochs().get(i).startOffset();
        }
        return start;
    }

    /** Whether the copies show an earlier repair or recovery, whose folder the nodes may still have. */
    public static boolean showEarlierPlan(List<CaptureHistory> clusters) {
        return clusters.stream().flatMap(cluster -> cluster.copies().stream())
            .anyMatch(copy -> ownRecords(copy).findAny().isPresent() || BrokerCopy.isBlocked(copy));
    }
}
