package kraftaudit.replay.account.nodes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.copy.traces.ForcedVoters;
import kraftaudit.replay.copy.traces.Silences;

/**
 * The time for which one controller led the quorum. Times are in milliseconds since 1970.
 *
 * @param elected   the time of its LeaderChange record
 * @param last      the time of its last record
 * @param successor the time of the next leader's first record; empty if the log ends or has a gap there
 * @param paced     whether it wrote even when idle, so that a pause means something
 */
public record Term(int leader, int epoch, long elected, long last, OptionalLong successor, boolean paced) {
    /** A leader that is stopped hands over at once. */
    private static final long HANDOVER_MS = 1500;
    /** Followers wait this long for a leader that has fallen silent. */
    private static final long FETCH_TIMEOUT_MS = 2000;
    private static final long SHORT_MS = 10_000;

    /** The terms whose LeaderChange record is on a branch, in order. */
    public static List<Term> of(CaptureHistory history, Branch branch) {
        Map<Integer, Run> lastRuns = new HashMap<>();
        Map<Long, Run> byBaseOffset = new HashMap<>();
        boolean paced = false;
        for (LogPieces.Piece piece : LogPieces.of(history, branch)) {
            if (lastRuns.put(piece.run().epoch(), piece.run()) == null) {
                byBaseOffset.put(piece.run().baseOffset(), piece.run());
            }
            paced |= Silences.hasNoOps(piece.scan());
        }
        // No leader wrote forced voters, so its term ended before them.
        Map<Long, Long> leaderEnds = new HashMap<>();
        ForcedVoters.in(history.named(branch.copies()).toList())
            .forEach(forced -> leaderEnds.put(forced.endOffset(), forced.leaderEnd()));
        List<Term> terms = new ArrayList<>();
        for (Event.LeaderChange change : branch.state().elections().toList()) {
            Run last = lastRuns.get(change.at().epoch());
            if (last != null) {
                Run next = byBaseOffset.get(last.endOffset());
                terms.add(new Term(change.leaderId(), change.at().epoch(), change.at().timestamp(),
                    leaderEnds.getOrDefault(last.endOffset(), last.lastTimestamp()),
                    next == null ? OptionalLong.empty() : OptionalLong.of(last.lastTimestamp() + next.stepAfter(last)),
                    paced && !Silences.lacksNoOps(last)));
            }
        }
        return terms;
    }

    /** Whether the next leader followed without a pause. */
    public boolean wasHandedOver() {
        return successor.isPresent() && successor.getAsLong() - last < HANDOVER_MS;
    }

    /** Whether it lost the lead at once. */
    boolean isShort() {
        return paced && last - elected <= SHORT_MS;
    }

    /** Whether the followers had to wait for their timeout. */
    public boolean brokeOff() {
        return paced && successor.isPresent() && successor.getAsLong() - last >= FETCH_TIMEOUT_MS;
    }
}
