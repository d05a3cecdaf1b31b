package kraftaudit.replay.proof;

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
import kraftaudit.replay.branch.BranchRecords;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterChange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.ForcedVoters;

/**
 * Proofs that records give for earlier records of the same branch: a leader or a broker could write them only after it had
 * seen the high watermark pass the earlier ones.
 */
final class LogProofs {
    static final int KAFKA_3_6_LEVEL = 12;
    private static final List<Assumption> UNEDITED = List.of(Assumption.NOT_EDITED);

    private final BranchRecords branch;
    private final List<EpochRange> gaps;
    private final List<ForcedVoters> forced;
    private final ChangeAssumptions assumptions;
    private final Map<Integer, EpochSpan> spans = new HashMap<>();
    private final List<Proof> proofs = new ArrayList<>();

    private LogProofs(BranchRecords branch) {
        this.branch = branch;
        this.gaps = branch.held().gaps();
        forced = ForcedVoters.in(branch.on());
        assumptions = new ChangeAssumptions(branch);
        // A branch is "on" the copies that hold it.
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
        return switch (event) {
            case Event.OfTransaction _, Event.RegisterController _ -> true;
            case Event.FeatureLevel feature ->
                feature.name().equals(LogState.METADATA_VERSION) && feature.level() >= KAFKA_3_6_LEVEL;
            case Event.Control _, Event.ClusterId _, Event.OfBroker _, Event.UnregisterController _, Event.Unusable _ -> false;
        };
    }

    /** All proofs of the kinds EPOCH_DATA and LATER_CHANGE from the records of a branch. */
    static List<Proof> of(BranchRecords branch) {
        LogProofs found = new LogProofs(branch);
        branch.on().forEach(found::epochData);
        found.laterChanges();
        found.proofs.removeIf(proof -> !branch.belongs(proof.shownAt(), proof.endOffset()));
        return found.proofs;
    }

    private void add(ProofKind kind, long endOffset, RecordAt shown, String copy, List<Assumption> assumed) {
        OptionalInt epoch = branch.held().epochAt(endOffset - 1);
        if (endOffset >= 1 && epoch.isPresent()) {
            proofs.add(new Proof(kind, endOffset, epoch, shown.offset(), shown.timestamp(),
                List.of(new Evidence(copy, shown.place(), OptionalLong.of(shown.offset()))), assumed));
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
                add(ProofKind.EPOCH_DATA, end, span.firstData().get(), copy.id().name(), UNEDITED);
            }
        }
    }

    /** Whether the epoch's leader ran 3.6 or later. Only these releases have kraft.version 1, level 12 or transactions. */
    private boolean atLeast36(EpochSpan span) {
        long last = span.endOffset() - 1;
        Step<Integer> kraftVersion = branch.state().kraftVersion().at(last);
        boolean dynamic = kraftVersion.known() && kraftVersion.value().orElse(0) > 0;
        Step<Integer> level = branch.state().metadataVersion().at(span.firstData().get().offset());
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
        Optional<LogState.Sourced> previous = Optional.empty();
        for (LogState.Sourced change : branch.events().of(Event.Voters.class)) {
            RecordAt at = change.event().at();
            EpochSpan epoch = spans.get(at.epoch());
            if (epoch != null && isRequestedChange(at, epoch)) {
                proveStartOfEpoch(change, epoch);
                previous.ifPresent(record -> provePrevious(record, change, epoch));
            }
            previous = Optional.of(change);
        }
    }

    /** A recovery tool forces voters by appending to the log of a stopped node. Such a record has waited for nothing. */
    private boolean isRequestedChange(RecordAt at, EpochSpan epoch) {
        return at.offset() >= epoch.firstBatchEnd() && forced.stream().noneMatch(edit -> edit.has(at.offset(), at.epoch()));
    }

    private void proveStartOfEpoch(LogState.Sourced change, EpochSpan epoch) {
        if (epoch.startIsHere() && epoch.leaderChange().isPresent()) {
            add(ProofKind.LATER_CHANGE, epoch.startOffset() + 1, change.event().at(), change.copy(), UNEDITED);
        }
    }

    private void provePrevious(LogState.Sourced previous, LogState.Sourced change, EpochSpan epoch) {
        RecordAt first = previous.event().at();
        RecordAt second = change.event().at();
        VoterChange step = set(previous).changeTo(set(change));
        // Records of one batch are appended together, so neither waited for the other.
        boolean isSameBatch = first.baseOffset() == second.baseOffset() && first.epoch() == second.epoch();
        if (isSameBatch || !step.isOneStep() || !held(gaps, first.offset(), second.offset())) {
            return;
        }
        if (epoch.startIsHere() && first.offset() < epoch.firstBatchEnd()) {
            // The leader has committed the first batch of its epoch, and so everything before it.
            add(ProofKind.LATER_CHANGE, first.offset() + 1, second, change.copy(), UNEDITED);
            return;
        }
        // Within one epoch, Kafka can fail to wait. The proof then needs more assumptions, or the log shows that there is none.
        assumptions.of(first, (Event.Voters) change.event(), step)
            .ifPresent(assumed -> add(ProofKind.LATER_CHANGE, first.offset() + 1, second, change.copy(), assumed));
    }

    private static VoterSet set(LogState.Sourced voters) {
        return new VoterSet(((Event.Voters) voters.event()).voters());
    }

    /** Whether there is no gap between two offsets. */
    static boolean held(List<EpochRange> gaps, long from, long to) {
        int next = Sorted.first(gaps.size(), i -> gaps.get(i).endOffset() > from);
        return next == gaps.size() || gaps.get(next).baseOffset() >= to;
    }
}
