package kraftaudit.replay.quorum;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.replay.quorum.QuorumAnswer.Change;
import kraftaudit.replay.quorum.QuorumAnswer.Leadership;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.Skew;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** Who led at a time, and what that leader had written beyond the committed records, even if those records were lost later. */
final class LeaderAtTime {
    /** An idle leader writes twice a second. */
    private static final long SILENCE_MS = 1000;

    private final BranchHistory history;
    private final Watermarks watermarks;
    private final long time;
    private final Skew skew;
    private final long logEnd;
    private final OptionalInt epoch;
    /** Whether the next record of this branch is of the same epoch. */
    private final boolean goesOn;

    LeaderAtTime(BranchHistory history, long time, Skew skew, long logEnd) {
        this.history = history;
        this.time = time;
        this.skew = skew;
        this.logEnd = logEnd;
        watermarks = history.watermarks();
        epoch = history.branch().held().epochAt(logEnd - 1);
        goesOn = history.branch().held().epochAt(logEnd).equals(epoch);
    }

    /** Between two epochs, the old leader is only known to be there while it writes, or until it logs that it steps down. */
    Optional<Leadership> leadership() {
        boolean isSilent = history.quorum().cluster().copies().stream().flatMap(copy -> copy.epochs().stream())
            .filter(span -> epoch.equals(OptionalInt.of(span.epoch())))
            .allMatch(span -> span.lastTimestamp() + SILENCE_MS < time);
        return !goesOn && isSilent && !awaitsMajority() ? Optional.empty() : history.leaderOf(epoch);
    }

    private boolean awaitsMajority() {
        CommitTimes times = CommitTimes.of(history.quorum(), history.branch());
        return history.branch().isMain() && epoch.stream().anyMatch(own -> time < times.resignedOnTime(own).orElse(time));
    }

    /** A change that it had written, but not committed. */
    Optional<Change> pendingChange(VoterAnswer committed) throws IOException {
        Watermarks ownLog = Watermarks.of(history.quorum(), watermarks.tail(logEnd).orElse(history.branch()));
        return ownLog.evenIfLost(ownLog.logEnds().at(time)).flatMap(written -> history.pending().between(written, committed))
            .or(this::truncatedChange);
    }

    /** A lost change that no copy has. It was in progress from its time until the next election. */
    private Optional<Change> truncatedChange() {
        if (goesOn) {
            return Optional.empty();
        }
        return history.pending().discarded().stream()
            .filter(change -> change.place() >= logEnd && change.epoch().equals(epoch))
            .filter(change -> change.timestamp().orElse(Long.MAX_VALUE) <= time).reduce((earlier, later) -> later)
            .map(change -> Change.lost(change.effect().after()));
    }

    /** Empty if the clocks disagree, so that it is open whether the leader had written a change yet. */
    Optional<List<Integer>> currentVoters(Optional<Change> change, VoterAnswer committed) throws IOException {
        Optional<List<Integer>> earliest = writtenBy(time - skew.behind());
        boolean isOpen = earliest.isPresent() && !earliest.equals(writtenBy(time + skew.ahead()));
        return isOpen ? Optional.empty() : change.map(Change::to).or(committed::ids);
    }

    private Optional<List<Integer>> writtenBy(long leadersTime) throws IOException {
        return watermarks.evenIfLost(watermarks.logEnds().at(leadersTime)).flatMap(VoterAnswer::ids);
    }
}
