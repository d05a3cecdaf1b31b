package kraftaudit.audit.moment;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.moment.QuorumAnswer.Asked;
import kraftaudit.audit.moment.QuorumAnswer.Change;
import kraftaudit.audit.moment.QuorumAnswer.HighWatermark;
import kraftaudit.audit.moment.QuorumAnswer.Leadership;
import kraftaudit.audit.timing.Blackouts;
import kraftaudit.audit.timing.Commit;
import kraftaudit.audit.timing.CommitTimes;
import kraftaudit.audit.timing.Skew;
import kraftaudit.audit.timing.TimeBasis;
import kraftaudit.audit.timing.TookEffect;
import kraftaudit.audit.timing.WrittenChange;
import kraftaudit.audit.watermarks.LogEnds;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.replay.Branch;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;

/**
 * The answer for a time of which a branch has the records. It takes two steps:
 *
 * <ol>
 * <li>Find the range of the high watermark. It was at least what the evidence shows to have been committed by then. It was at
 *     most the end of the log, and below any change that could not take effect yet.
 * <li>Look up the voters in that range. If they are the same throughout, the answer is definite.
 * </ol>
 */
final class AtTime {
    /** An idle leader writes twice a second. */
    private static final long SILENCE_MS = 1000;

    private final BranchHistory history;
    private final Branch branch;
    private final Watermarks watermarks;
    private final LogEnds logEnds;
    private final CommitTimes times;
    private final long time;
    private final Skew skew;

    /**
     * @param commits       what shows the lower bound
     * @param needsTextLogs whether only text logs show that the upper bound is below the end of the log
     */
    private record Range(List<Commit> commits, long atMost, boolean needsTextLogs) {
        long atLeast() {
            return commits.stream().mapToLong(Commit::highWatermark).max().orElse(0);
        }
    }

    AtTime(BranchHistory history, long time) {
        this.history = history;
        this.time = time;
        branch = history.branch();
        watermarks = history.watermarks();
        logEnds = watermarks.logEnds();
        times = CommitTimes.of(history.analysis(), branch);
        skew = times.skewAt(time);
    }

    /** Empty if the records of that time were lost, or if the branch had not yet left the main one. */
    Optional<QuorumAnswer> answer() throws IOException {
        // The three ends are equal unless the leader's clock, which dates the records, disagrees with the others.
        long earliestEnd = logEnds.at(time - skew.behind());
        long logEnd = logEnds.at(time);
        long latestEnd = logEnds.at(time + skew.ahead());
        long proven = times.provenBy(time, logEnd).map(Commit::highWatermark).orElse(0L);
        Optional<Stall> stall = watermarks.stallAt(earliestEnd)
            .filter(stalled -> stalled.covers(latestEnd) && stalled.highWatermark() >= proven);
        Range range = range(latestEnd, stall);
        Optional<VoterAnswer> latest = watermarks.at(range.atMost());
        if (latest.isEmpty()) {
            return Optional.empty();
        }
        Optional<Leadership> leader = leader(logEnd);
        Committed committed = committed(range, latest.get()).with(provisos(latestEnd, leader));
        Optional<Change> change = stall.isPresent() ? stall.map(Change::of) : change(committed, latest.get(), logEnd);
        return Optional.of(new QuorumAnswer(Asked.TIME, Optional.of(branch), committed, change,
            currentVoters(change, latest.get()), leader,
            new HighWatermark(proven, range.atLeast(), range.atMost(), logEnd), history.clusterIdCheck(range.atMost())));
    }

    // ---- the high watermark ----

    private Range range(long logEnd, Optional<Stall> stall) {
        long atMost = stall.map(Stall::highWatermark).orElse(logEnd);
        boolean needsTextLogs = stall.filter(stalled -> !stalled.isOngoing()).isPresent();
        List<Commit> commits = new ArrayList<>();
        times.provenBy(time - skew.behind(), logEnd).ifPresent(commits::add);
        long proven = commits.isEmpty() ? 0 : commits.get(0).highWatermark();
        times.loggedBy(time - skew.behind(), logEnd).ifPresent(commits::add);
        for (WrittenChange change : changesNewestFirst(proven, atMost)) {
            TookEffect effect = times.of(change);
            if (effect.beginsAfter(time) && effect.wasHeldUp()) {
                atMost = change.offset();
                needsTextLogs = true;
            } else if (effect.hasEndedBy(time) && branch.isProven(change.offset())) {
                commits.add(effect.by().orElseThrow());
                break;
            }
        }
        long limit = atMost;
        return new Range(commits.stream().filter(commit -> commit.highWatermark() <= limit).toList(), atMost, needsTextLogs);
    }

    private List<WrittenChange> changesNewestFirst(long from, long to) {
        return branch.state().voters().steps().stream()
            .filter(step -> from <= step.offset() && step.offset() < to && step.cause().kind() == Cause.Kind.RECORD)
            .flatMap(step -> step.value().stream().map(set -> new WrittenChange(step.offset(),
                OptionalInt.of(step.cause().epoch()), OptionalLong.of(step.cause().timestamp()), List.copyOf(set.ids()))))
            .sorted(Comparator.comparingLong(WrittenChange::offset).reversed()).toList();
    }

    // ---- the voters ----

    private Committed committed(Range range, VoterAnswer latest) {
        Committed last = history.committed(latest);
        if (latest.ids().isEmpty() || latest.assumed()) {
            return last;
        }
        VoterSpan first = history.withSameNodes(latest).get(0);
        Optional<TimeBasis> basis = range.commits().stream().filter(commit -> commit.highWatermark() >= first.from())
            .map(Commit::basis).min(Comparator.naturalOrder());
        if (basis.isPresent() || !beginsWithChange(first)) {
            return last.timedBy(range.needsTextLogs() ? Optional.of(orTextLogs(basis)) : basis);
        }
        Certainty certainty = last.certainty() == Certainty.PROVEN ? Certainty.CHANGING : last.certainty();
        return new Committed(certainty, candidates(range, latest), last.source(), Optional.empty(), last.provisos());
    }

    private static TimeBasis orTextLogs(Optional<TimeBasis> basis) {
        return basis.filter(TimeBasis.FETCH_TIMEOUT::equals).orElse(TimeBasis.TEXT_LOGS);
    }

    /** The first voters of a cluster are no change, and neither are those with which the copied records begin. */
    private boolean beginsWithChange(VoterSpan span) {
        Optional<VoterAnswer> before = history.onBranchOrMain(span.from() - 1);
        if (before.isEmpty() || before.get().bootstrap()) {
            return false;
        }
        return before.get().ids().isPresent() || span.source() == VoterSource.VOTERS_RECORD;
    }

    /** The voters from the lower bound of the high watermark to the upper one. An empty list stands for unknown voters. */
    private List<List<Integer>> candidates(Range range, VoterAnswer latest) {
        Deque<List<Integer>> sets = new ArrayDeque<>();
        VoterAnswer voters = latest;
        while (true) {
            sets.addFirst(voters.ids().orElse(List.of()));
            VoterSpan first = history.withSameNodes(voters).get(0);
            if (voters.ids().isEmpty() || first.from() <= range.atLeast() || !beginsWithChange(first)) {
                return List.copyOf(sets);
            }
            voters = history.onBranchOrMain(first.from() - 1).orElseThrow();
        }
    }

    private List<Proviso> provisos(long logEnd, Optional<Leadership> leader) {
        List<Proviso> provisos = new ArrayList<>();
        // Whatever was committed by then comes before a committed record that was written later.
        if (!branch.isProven(logEnd)) {
            provisos.add(Proviso.Plain.MAY_MISS_A_CHANGE);
        }
        if (leader.isEmpty() && branch.isMain() && isInBlackout()) {
            provisos.add(Proviso.Plain.IN_BLACKOUT);
        }
        if (skew.widest() > 0) {
            provisos.add(new Proviso.ClocksDisagree(skew));
        }
        return provisos;
    }

    private boolean isInBlackout() {
        return Blackouts.of(history.analysis()).stream().map(Blackouts::time)
            .anyMatch(silence -> silence.first() < time && time < silence.last());
    }

    // ---- what the leader was doing ----

    private Optional<Change> change(Committed committed, VoterAnswer latest, long logEnd) throws IOException {
        if (committed.candidates().size() > 1) {
            List<Integer> to = latest.ids().orElseThrow();
            if (committed.certainty() == Certainty.UNDECIDED) {
                return Optional.of(Change.of(Change.State.UNDECIDED, to));
            }
            long from = history.withSameNodes(latest).get(0).from();
            return Optional.of(new Change(Change.State.TAKING_EFFECT, to, Optional.empty(),
                changesNewestFirst(from - 1, from).stream().findFirst().map(times::of)));
        }
        Watermarks leadersLog = Watermarks.of(history.analysis(), watermarks.tail(logEnd).orElse(branch));
        return leadersLog.evenIfLost(leadersLog.logEnds().at(time)).flatMap(written -> history.pending(written, latest))
            .or(() -> truncated(logEnd));
    }

    /** Where the clocks disagree, it can be open whether the leader had written a change yet. */
    private Optional<List<Integer>> currentVoters(Optional<Change> change, VoterAnswer latest) throws IOException {
        Optional<List<Integer>> earliest = watermarks.evenIfLost(logEnds.at(time - skew.behind()))
            .flatMap(VoterAnswer::ids);
        Optional<List<Integer>> last = watermarks.evenIfLost(logEnds.at(time + skew.ahead())).flatMap(VoterAnswer::ids);
        return earliest.isEmpty() || earliest.equals(last) ? change.map(Change::to).or(latest::ids) : Optional.empty();
    }

    /** A lost change that no copy has. It was in progress from its time until the next election. */
    private Optional<Change> truncated(long logEnd) {
        OptionalInt epoch = branch.held().epochAt(logEnd - 1);
        if (branch.held().epochAt(logEnd).equals(epoch)) {
            return Optional.empty();
        }
        return history.lost().stream().filter(change -> change.offset() >= logEnd && change.epoch().equals(epoch))
            .filter(change -> change.written().orElse(Long.MAX_VALUE) <= time).reduce((earlier, later) -> later)
            .map(change -> Change.of(Change.State.LOST, change.voters()));
    }

    /** Between two epochs, the old leader is only known to be there while it writes, even if its records were lost later. */
    private Optional<Leadership> leader(long logEnd) {
        OptionalInt epoch = branch.held().epochAt(logEnd - 1);
        boolean goesOn = branch.held().epochAt(logEnd).equals(epoch);
        boolean isSilent = history.analysis().cluster().copies().stream().flatMap(copy -> copy.epochs().stream())
            .filter(span -> epoch.equals(OptionalInt.of(span.epoch())))
            .allMatch(span -> span.lastTimestamp() + SILENCE_MS < time);
        return !goesOn && isSilent ? Optional.empty() : history.leaderOf(epoch);
    }
}
