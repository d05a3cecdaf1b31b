package kraftaudit.replay.quorum.timing;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.Watermarks;

/**
 * The voter changes of the main branch that have stalled, now or earlier. A stall is an upper bound of the high watermark that
 * outlasts a healthy wait.
 */
public final class Stalls {
    /** A shorter wait is not worth an incident. Kafka's default session of a broker lasts nine seconds. */
    static final long SHORTEST_OUTAGE_MS = 5000;

    /** By the offset of the record. */
    private final NavigableMap<Long, Stall> stalls = new TreeMap<>();

    private Stalls(QuorumEvidence quorum) {
        for (Branch main : quorum.cluster().main().stream().toList()) {
            ChangeVerdicts verdicts = Watermarks.of(quorum, main).verdicts();
            List<Step<VoterSet>> steps = main.state().voters().steps();
            // Only text logs show a stall that has ended.
            for (int i = 1; i < steps.size() && !quorum.textLogs().nodes().isEmpty(); i++) {
                Step<VoterSet> step = steps.get(i);
                Optional<VoterSet> before = steps.get(i - 1).value();
                if (step.cause().kind() == Cause.Kind.RECORD && step.value().isPresent() && before.isPresent()) {
                    earlier(step, before.get(), verdicts, CommitTimes.of(quorum, main)).ifPresent(this::add);
                }
            }
            verdicts.ongoingStall().ifPresent(stall -> add(stall.lastingUntil(SilentEnd.shownUntil(quorum))));
        }
    }

    /** Worked out once for each log. */
    public static Stalls of(QuorumEvidence quorum) {
        return quorum.derived(Stalls.class, Stalls::new);
    }

    private void add(Stall stall) {
        stalls.put(stall.record().offset(), stall);
    }

    private static Optional<Stall> earlier(Step<VoterSet> step, VoterSet before, ChangeVerdicts verdicts, CommitTimes times) {
        Cause record = step.cause();
        VoterSet after = step.value().orElseThrow();
        ChangeVerdict verdict = verdicts.of(record, after);
        boolean isFirstVoters = record.offset() < ChangeVerdicts.FIRST_BATCH_END;
        if (isFirstVoters || verdict.state() == ChangeVerdict.State.LOST || verdict.state() == ChangeVerdict.State.STALLED) {
            return Optional.empty();
        }
        WrittenChange change = WrittenChange.of(record, after);
        TookEffect effect = times.intervalOf(change);
        Optional<Stall> logged = verdict.stall();
        if (!effect.wasHeldUp() || !effect.beginsAfter(record.timestamp() + Bounds.LONGEST_HEALTHY_WAIT_MS)) {
            // If the clocks disagree, the interval can begin too early to show what the leader logged.
            return logged.filter(stall -> stall.sign() == Stall.Sign.STEPPED_DOWN
                && stall.lasted() > Bounds.LONGEST_HEALTHY_WAIT_MS);
        }
        long until = effect.from().orElseThrow();
        if (logged.isPresent()) {
            Stall stall = logged.get();
            List<Integer> waitsFor = stall.waitsFor().isEmpty() ? ids(lateVoters(times, stall)) : stall.waitsFor();
            return Optional.of(new Stall(record, before, after, stall.highWatermark(), waitsFor, stall.isFinal(), stall.sign(),
                stall.line(), until, false, stall.nextElection()));
        }
        if (times.evidence().waits().wasBehind(record.epoch(), record.timestamp())) {
            // Earlier records were still being committed, so the change only waited its turn.
            return Optional.empty();
        }
        return times.bounds().lastBelow(record.offset()).map(hold -> new Stall(record, before, after, hold.highWatermark(),
            ids(times.lateVoters(change, until)), verdict.isFinal(), hold.sign(), hold.line(), until, false, Optional.empty()));
    }

    private static List<Integer> ids(List<CommitTimes.LateVoter> late) {
        return late.stream().map(CommitTimes.LateVoter::node).sorted().toList();
    }

    /** The voters that completed the majority at the end of a stall. */
    public static List<CommitTimes.LateVoter> lateVoters(QuorumEvidence quorum, Stall stall) {
        return stall.isOngoing() ? List.of()
            : lateVoters(CommitTimes.of(quorum, quorum.cluster().main().orElseThrow()), stall);
    }

    private static List<CommitTimes.LateVoter> lateVoters(CommitTimes times, Stall stall) {
        return times.lateVoters(WrittenChange.of(stall.record(), stall.after()), stall.until() - Bounds.LONGEST_HEALTHY_WAIT_MS);
    }

    /** In the order of the log. */
    public List<Stall> all() {
        return List.copyOf(stalls.values());
    }

    /** Those that count as outages, whether or not their leader resigned. */
    public List<Stall> outages() {
        return stalls.values().stream()
            .filter(stall -> stall.isOngoing() || stall.sign() == Stall.Sign.STEPPED_DOWN || stall.lasted() >= SHORTEST_OUTAGE_MS)
            .toList();
    }

    /** The stall of the voters record with an offset and an epoch. */
    public Optional<Stall> of(OptionalLong offset, OptionalInt epoch) {
        return Optional.ofNullable(stalls.get(offset.orElse(-1))).filter(stall -> stall.record().epoch() == epoch.orElse(-1));
    }

    /** The stall that held the high watermark at this value, or that keeps it from getting there. */
    public Optional<Stall> atHighWatermark(long highWatermark) {
        return stalls.values().stream().filter(stall -> stall.highWatermark() == highWatermark
            || stall.isOngoing() && stall.record().offset() <= highWatermark).findFirst();
    }

    /** The stall that had begun when the log had this end, and still lasted at a time. */
    public Optional<Stall> at(long logEnd, long time) {
        return Optional.ofNullable(stalls.lowerEntry(logEnd)).map(Map.Entry::getValue)
            .filter(stall -> stall.isOngoing() || time < stall.until());
    }
}
