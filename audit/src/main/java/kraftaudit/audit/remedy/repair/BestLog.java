package kraftaudit.audit.remedy.repair;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Replicas;
import kraftaudit.audit.remedy.Attachment;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.plan.crash.ClusterAtEnd.MetadataLog;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/**
 * The metadata log that the repair continues, and how far each voter agrees with it. A committed record is on a majority of the
 * voters, so the best log of any majority has them all.
 */
public final class BestLog {
    /** A voter that lacks more records than this is left to fetch them, if the others are a majority. */
    private static final long FAR_BEHIND = 20_000;

    private final Analysis analysis;
    private final CopyHistory source;
    private final KeptLog kept;
    private final Map<Integer, CopyHistory> copies = new TreeMap<>();
    /** For each voter that can get the repair, the offset up to which its log is that of the source. */
    private final SortedMap<Integer, Long> agreed = new TreeMap<>();
    private final List<Integer> voters;
    /** The voters whose disks are new or from an older snapshot, and so may lack what they acknowledged. */
    private final List<Integer> withOlderDisks;
    private final List<Integer> withoutDecisions;

    private BestLog(Analysis analysis, CopyHistory source, QuorumAtEnd quorum) {
        this.analysis = analysis;
        this.source = source;
        voters = quorum.voters();
        withOlderDisks = quorum.forgetful();
        kept = whole(source);
        analysis.replicas().nodes().forEach(node -> BrokerCopy.history(node.node(), analysis.cluster())
            .filter(CopyDates::isDisk).ifPresent(copy -> copies.put(node.id(), copy)));
        if (hasStateAtEnd()) {
            voters.stream().filter(id -> copies.containsKey(id) && isVoter(id)).forEach(this::admit);
        }
        if (!hasAllCommitted()) {
            agreed.keySet().removeAll(withOlderDisks);
        }
        long nearlyLevel = agreed.values().stream().filter(offset -> end() - offset <= FAR_BEHIND).count();
        if (isMajority(nearlyLevel)) {
            agreed.values().removeIf(offset -> end() - offset > FAR_BEHIND);
        }
        withoutDecisions = withoutDecisions();
    }

    /** The copy on the main branch that ends last. Among equals, that of a voter. */
    static Optional<BestLog> of(Analysis analysis, QuorumAtEnd quorum) {
        if (analysis.cluster().main().isEmpty()) {
            return Optional.empty();
        }
        HeldOffsets main = analysis.cluster().main().get().held();
        Comparator<KeptLog> byEnd = Comparator.comparingInt(KeptLog::lastEpoch).thenComparingLong(KeptLog::endOffset);
        Comparator<CopyHistory> byRank = Comparator.comparing(BestLog::whole, byEnd)
            .thenComparing(copy -> quorum.voters().contains(copy.id().nodeId().orElse(-1)));
        return analysis.cluster().series().current().stream()
            .filter(copy -> !copy.held().isEmpty() && copy.held().divergence(main).isEmpty())
            .max(byRank).map(source -> new BestLog(analysis, source, quorum));
    }

    private boolean isMajority(long count) {
        return count > voters.size() / 2;
    }

    private static KeptLog whole(CopyHistory copy) {
        return upTo(copy, Long.MAX_VALUE);
    }

    static KeptLog upTo(CopyHistory copy, long offset) {
        try {
            return KeptLog.of(copy, offset);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /**
     * Whether a voter whose log ends early may count towards the majority. That is so if every majority includes a voter that has
     * forgotten nothing. If all voters have a log and the best one is that of such a voter, a recovery could keep no more either.
     */
    private boolean hasAllCommitted() {
        List<Integer> reliable = agreed.keySet().stream().filter(id -> !withOlderDisks.contains(id)).toList();
        boolean inEveryMajority = !isMajority(voters.size() - reliable.size());
        boolean bestIsReliable = reliable.stream().anyMatch(id -> agreed.get(id) == end());
        return inEveryMajority || agreed.size() == voters.size() && bestIsReliable;
    }

    /** The repair is worked out from the state at the end of the main branch, of which a damaged copy can have more. */
    private boolean hasStateAtEnd() {
        return end() > analysis.last().offset() || lastChange(analysis.end().stream().flatMap(ClusterState::entities)) < end();
    }

    /** A dynamic quorum takes a node with another disk for an observer. */
    private boolean isVoter(int node) {
        Optional<DirectoryId> own = analysis.replicas().node(node).flatMap(copy -> copy.node().disks().get(0).id());
        List<DirectoryId> listed = source.state().voters().at(end() - 1).value().stream().flatMap(set -> set.voters().stream())
            .filter(voter -> voter.id() == node).map(voter -> voter.directoryId()).filter(id -> !id.isZero()).toList();
        return listed.isEmpty() || own.filter(listed::contains).isPresent();
    }

    private void admit(int voter) {
        CopyHistory copy = copies.get(voter);
        Continuation continuation = Continuation.of(log(copy), log(source), copy.held().divergence(source.held()),
            RepairBatch.isOvertaken(analysis.cluster(), copy));
        if (continuation.refusal().isEmpty()) {
            agreed.put(voter, continuation.offset());
        }
    }

    private static Continuation.Log log(CopyHistory copy) {
        KeptLog log = whole(copy);
        HeldOffsets held = copy.held();
        boolean readable = copy.scan().readWholeLog() && !held.isEmpty() && log.endOffset() == held.endOffset();
        return new Continuation.Log(readable, held.isEmpty() ? 0 : held.startOffset(), log.endOffset(), log.lastEpoch(),
            copy.checkpointEnd(), offset -> upTo(copy, offset).endOffset() == offset);
    }

    MetadataLog status(int node) {
        if (copies.containsKey(node) && copies.get(node).checkpointEnd() > end()) {
            return MetadataLog.AHEAD;
        } else if (!agreed.containsKey(node)) {
            return MetadataLog.UNFIT;
        }
        boolean repairIsSettled = isReleased(node) && isMajority(agreed.size());
        boolean awaitsRepair = endsWithRepair() && !repairIsSettled;
        if (awaitsRepair || withoutDecisions.contains(node)) {
            return MetadataLog.LACKS_DECISIONS;
        }
        return withOlderDisks.contains(node) ? MetadataLog.OLDER : MetadataLog.SOUND;
    }

    private boolean isReleased(int voter) {
        return agreed.get(voter) == end() && !BrokerCopy.isBlocked(copies.get(voter));
    }

    /** Whether the log ends with a repair that was verified, and whose note names these saved messages. */
    boolean hasSaved(List<Step> rescues) {
        return agreed.keySet().stream().anyMatch(this::isReleased) && source.state().events().only(Event.ProducerIds.class)
            .anyMatch(note -> note.at().offset() == end() - 2 && note.brokerId() < 0
                && note.brokerEpoch() == RepairBatch.noteOf(rescues));
    }

    /** The stopped voters that lack the last change of a partition, if they can elect a leader among themselves after a crash. */
    private List<Integer> withoutDecisions() {
        Replicas replicas = analysis.replicas();
        List<Integer> behind = agreed.keySet().stream().filter(id -> agreed.get(id) < end() && replicas.liveness(id).mayBeDown())
            .toList();
        boolean anyCrashed = replicas.nodes().stream()
            .anyMatch(node -> node.node().hasFolders() && replicas.liveness(node.id()).mayHaveLostWrites());
        long unfit = voters.size() - agreed.size();
        if (!anyCrashed || behind.isEmpty() || !isMajority(behind.size() + unfit)) {
            return List.of();
        }
        long lastChange = lastChange(analysis.entitiesAtEnd(Kind.PARTITION));
        List<Integer> lacking = behind.stream().filter(id -> agreed.get(id) <= lastChange).toList();
        return isMajority(lacking.size() + unfit) ? lacking : List.of();
    }

    /** The offset of the last record that set a value of some entities. */
    private static long lastChange(Stream<Entity> entities) {
        return entities.flatMapToLong(entity -> IntStream.range(0, entity.size()).mapToLong(i -> entity.origin(i).offset())).max()
            .orElse(-1);
    }

    /** Whether the log ends with a repair, so that no quorum has started from it yet. */
    public boolean endsWithRepair() {
        return RepairBatch.endsLogOf(source);
    }

    long end() {
        return kept.endOffset();
    }

    long timestamp() {
        return kept.timestamp();
    }

    boolean endsWithinTransaction() {
        return KeptLog.openTransaction(source, end()).isPresent();
    }

    long agreedUpTo(int voter) {
        return agreed.get(voter);
    }

    /** The bytes of the source from an offset on. */
    List<Attachment.Slice> from(long offset) {
        Map<CapturedFile, Long> before = new HashMap<>();
        upTo(source, offset).files().forEach(part -> before.put(part.file(), part.length()));
        return kept.segments().stream().map(part -> new Attachment.Slice(part.file(), before.getOrDefault(part.file(), 0L),
            part.length())).filter(slice -> slice.from() < slice.to()).toList();
    }
}
