package kraftaudit.replay;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterChange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.traces.BatchTimes;
import kraftaudit.replay.traces.ForcedVoters;
import kraftaudit.replay.traces.QueuedChange;

/**
 * Proofs that records give for earlier records of the same branch: a leader or a broker could write them only after it had
 * seen the high watermark pass the earlier ones.
 */
final class LogProofs {
    static final int KAFKA_3_6_LEVEL = 12;
    /** A change is compared with at most this many older sets. After more, its proof keeps its assumptions. */
    private static final int MOST_OLDER_SETS = 500;

    private final BranchRecords branch;
    private final List<EpochRange> gaps;
    private final boolean votersCanBeMissed;
    private final BatchTimes times;
    private final Map<Integer, EpochSpan> spans = new HashMap<>();
    private final List<Proof> proofs = new ArrayList<>();

    private LogProofs(BranchRecords branch) {
        this.branch = branch;
        this.gaps = branch.held().gaps();
        this.votersCanBeMissed = branch.votersCanBeMissed();
        this.times = new BatchTimes(branch.on());
        for (CopyHistory copy : branch.on()) {
            copy.epochs().forEach(span -> spans.merge(span.epoch(), span, LogProofs::reachingFartherBack));
        }
    }

    /**
     * If no copy holds the start of an epoch, the span that begins earliest is the best evidence of what is not in its first
     * batch.
     */
    private static EpochSpan reachingFartherBack(EpochSpan one, EpochSpan other) {
        boolean first = one.startIsHere() == other.startIsHere() ? one.startOffset() <= other.startOffset() : one.startIsHere();
        return first ? one : other;
    }

    private static boolean onlySince36(Event event) {
        return event instanceof Event.BeginTransaction || event instanceof Event.EndTransaction
            || event instanceof Event.AbortTransaction || event instanceof Event.RegisterController
            || event instanceof Event.FeatureLevel f && f.name().equals(LogState.METADATA_VERSION)
            && f.level() >= KAFKA_3_6_LEVEL;
    }

    /** All proofs of the kinds EPOCH_DATA and LATER_CHANGE from the records of a branch. */
    static List<Proof> of(BranchRecords branch) {
        LogProofs found = new LogProofs(branch);
        branch.on().forEach(found::epochData);
        found.laterChanges();
        found.proofs.removeIf(proof -> !branch.belongs(proof.shownAt(), proof.endOffset()));
        return found.proofs;
    }

    private void add(ProofKind kind, long endOffset, RecordAt shown, String copy, Assumption... assumptions) {
        OptionalInt epoch = branch.held().epochAt(endOffset - 1);
        if (endOffset >= 1 && epoch.isPresent()) {
            proofs.add(new Proof(kind, endOffset, epoch, shown.offset(), shown.timestamp(),
                List.of(new Evidence(copy, shown.place(), OptionalLong.of(shown.offset()))), List.of(assumptions)));
        }
    }

    // ---- EPOCH_DATA ----

    /**
     * A controller learns that it leads only after it has read the committed records up to the start of its own epoch
     * (KafkaRaftClient.ListenerContext): to the end of the first batch since 3.6, to its beginning before.
     */
    private void epochData(CopyHistory copy) {
        for (EpochSpan span : copy.epochs()) {
            boolean startsWithLeader = span.startIsHere() && span.firstIsControl()
                && span.leaderChange().map(change -> change.at().offset() == span.startOffset()).orElse(false);
            if (startsWithLeader && span.firstData().isPresent()) {
                long end = atLeast36(span) ? span.firstBatchEnd() : span.startOffset();
                add(ProofKind.EPOCH_DATA, end, span.firstData().get(), copy.id().name(), Assumption.NOT_EDITED);
            }
        }
    }

    /** Whether the epoch's leader ran 3.6 or later. Only these releases have kraft.version 1, level 12 or transactions. */
    private boolean atLeast36(EpochSpan span) {
        long last = span.endOffset() - 1;
        Step<Integer> kraftVersion = branch.state().kraftVersion().at(last);
        boolean dynamic = kraftVersion.known() && kraftVersion.value().orElse(0) > 0;
        Step<Integer> level = branch.state().features().get(LogState.METADATA_VERSION).at(span.firstData().get().offset());
        boolean levelInForce = level.known() && level.value().orElse(0) >= KAFKA_3_6_LEVEL;
        return dynamic || levelInForce || branch.events().from(span.startOffset()).stream().map(LogState.Sourced::event)
            .takeWhile(event -> event.at().epoch() == span.epoch()).anyMatch(LogProofs::onlySince36);
    }

    // ---- LATER_CHANGE ----

    /**
     * A leader refuses to change voters until the start of its epoch and the previous voters record are committed
     * (AddVoterHandler, RemoveVoterHandler, UpdateVoterHandler). This does not apply to a voters record in the first batch of
     * an epoch.
     */
    private void laterChanges() {
        List<LogState.Sourced> earlier = new ArrayList<>();
        List<ForcedVoters> forced = ForcedVoters.in(branch.on());
        for (LogState.Sourced sourced : branch.events().of(Event.Voters.class)) {
            Event.Voters change = (Event.Voters) sourced.event();
            Optional<EpochSpan> epoch = Optional.ofNullable(spans.get(change.at().epoch()));
            boolean isOfLeader = forced.stream().noneMatch(edit -> edit.has(change.at().offset(), change.at().epoch()));
            if (isOfLeader && epoch.isPresent() && change.at().offset() >= epoch.get().firstBatchEnd()) {
                if (epoch.get().startIsHere() && epoch.get().leaderChange().isPresent()) {
                    add(ProofKind.LATER_CHANGE, epoch.get().startOffset() + 1, change.at(), sourced.copy(),
                        Assumption.NOT_EDITED);
                }
                if (!earlier.isEmpty()) {
                    provePrevious(earlier.get(earlier.size() - 1), sourced, epoch.get());
                }
            }
            earlier.add(sourced);
        }
    }

    /** The proof that a change gives for the voters record before it. */
    private void provePrevious(LogState.Sourced previous, LogState.Sourced next, EpochSpan epoch) {
        RecordAt last = previous.event().at();
        Event.Voters change = (Event.Voters) next.event();
        VoterChange step = set(previous).changeTo(set(next));
        // Records of one batch are appended together, so neither waited for the other.
        boolean isSameBatch = last.baseOffset() == change.at().baseOffset() && last.epoch() == change.at().epoch();
        if (isSameBatch || !step.isOneStep() || !heldBetween(last.offset(), change.at().offset())) {
            return;
        }
        // A leader commits the first batch of its epoch, and so everything before it, before it accepts any change.
        boolean isFromBeforeItLed = epoch.startIsHere() && last.offset() < epoch.firstBatchEnd();
        Optional<List<Assumption>> assumed = isFromBeforeItLed ? Optional.of(List.of(Assumption.NOT_EDITED))
            : assumedWithinEpoch(last, change, step);
        assumed.ifPresent(all ->
            add(ProofKind.LATER_CHANGE, last.offset() + 1, change.at(), next.copy(), all.toArray(Assumption[]::new)));
    }

    /**
     * A leader can write a change without having waited for the previous one, in two ways. The proof assumes that neither
     * happened, unless the log rules it out.
     *
     * <ul>
     * <li>The previous record was still <i>queued</i>. For example, a leader accepts the addition of voter 4, and pauses before
     *     it writes the record. The request times out, the leader accepts another change, and then it writes both.
     * <li>The leader had <i>missed</i> the previous record, because it had read its log up to there before a truncation.
     * </ul>
     *
     * @return empty if the log has the pause of a queued record, so that the change proves nothing
     */
    private Optional<List<Assumption>> assumedWithinEpoch(RecordAt last, Event.Voters change, VoterChange step) {
        boolean buildsOnLast = onlyFromLast(last, change);
        // An addition always builds on the latest set, even if its request was checked against an older one.
        boolean wasCheckedAgainstLast = buildsOnLast && step.added().isEmpty();
        QueuedChange queued = wasCheckedAgainstLast ? QueuedChange.RULED_OUT
            : QueuedChange.between(branch.state().voters(), last.offset(), change.at().offset(), times);
        // In an upgrade to kraft.version 1, the voters are not the first record of their batch. The controller's own thread
        // writes that batch, so a pause after it shows no queue.
        boolean isOfUpgrade = last.offset() != last.baseOffset();
        if (queued == QueuedChange.TRACED && !isOfUpgrade) {
            return Optional.empty();
        }
        List<Assumption> assumptions = new ArrayList<>(List.of(Assumption.NOT_EDITED));
        if (queued != QueuedChange.RULED_OUT) {
            assumptions.add(Assumption.NO_QUEUED_CHANGE);
        }
        if (votersCanBeMissed && !buildsOnLast) {
            assumptions.add(Assumption.LATEST_VOTERS);
        }
        return Optional.of(assumptions);
    }

    /**
     * Whether a change can only have been made from the voters record before it, because it is more than one step away from all
     * older sets. A leader uses an older set if that record is still queued, or if it has missed the record in its own log.
     */
    private boolean onlyFromLast(RecordAt last, Event.Voters change) {
        VoterSet next = new VoterSet(change.voters());
        List<Step<VoterSet>> older = branch.state().voters().within(-1, last.offset());
        return older.size() <= MOST_OLDER_SETS && branch.held().startOffset() == 0 && heldBetween(0, change.at().offset())
            && older.stream().flatMap(step -> step.value().stream()).allMatch(set -> set.changeTo(next).steps() > 1);
    }

    private static VoterSet set(LogState.Sourced voters) {
        return new VoterSet(((Event.Voters) voters.event()).voters());
    }

    private boolean heldBetween(long from, long to) {
        return held(gaps, from, to);
    }

    /** Whether there is no gap between two offsets. */
    static boolean held(List<EpochRange> gaps, long from, long to) {
        int next = Sorted.first(gaps.size(), i -> gaps.get(i).endOffset() > from);
        return next == gaps.size() || gaps.get(next).baseOffset() >= to;
    }
}
