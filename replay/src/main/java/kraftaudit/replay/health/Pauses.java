package kraftaudit.replay.health;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.account.nodes.Notice;
import kraftaudit.replay.account.nodes.Standstill;
import kraftaudit.replay.state.Origin;

/**
 * The times when the only voter of a quorum led it and wrote nothing. Nobody can take the lead from it, so no election shows
 * that it stood still.
 */
final class Pauses {
    /** A controller writes twice a second, and no shorter pause costs a broker its session. */
    private static final long SHORTEST_MS = 5_000;
    /** The pace of an idle controller is a setting. */
    private static final int USUAL_STEPS = 5;
    private static final int NO_OP = 20;

    private final List<LogPieces.Piece> log;
    private final List<Integer> voters;
    private final Map<Long, List<Standstill>> byPiece = new HashMap<>();

    Pauses(CaptureHistory history) {
        Stream<Integer> earlier = history.main().stream().flatMap(main -> main.state().elections())
            .flatMap(change -> change.voters().stream()).map(voter -> voter.id());
        Stream<Integer> last = history.main().flatMap(Branch::lastVoters).stream().flatMap(set -> set.ids().stream());
        voters = Stream.concat(earlier, last).distinct().toList();
        log = history.main().filter(any -> voters.size() == 1).map(main -> LogPieces.of(history, main)).orElse(List.of());
    }

    /** The pause that had just ended when a record was written. A clock that is set forward expires no session. */
    Optional<Notice.Pause> before(Origin fencing) {
        int index = Sorted.first(log.size(), i -> log.get(i).to() > fencing.offset());
        if (index == log.size() || fencing.checkpoint()) {
            return Optional.empty();
        }
        LogPieces.Piece piece = log.get(index);
        return byPiece.computeIfAbsent(piece.from(), any -> in(piece)).stream()
            .filter(still -> still.from() < fencing.timestamp() && still.explainsFencing(fencing.timestamp())).findFirst()
            .map(still -> new Notice.Pause(voters.get(0), still));
    }

    /** A scan only keeps the longest pause of a run, so a run that has one is read again. */
    private static List<Standstill> in(LogPieces.Piece piece) {
        Run run = piece.run();
        long least = Math.max(SHORTEST_MS, USUAL_STEPS * (run.lastTimestamp() - run.firstBatch().timestamp()) / run.batches());
        if (run.silenceMs() < least || !piece.scan().recordCounts().containsKey(NO_OP)) {
            return List.of();
        }
        List<Standstill> found = new ArrayList<>();
        try {
            Batches batches = Batches.open(piece.scan(), piece.from(), piece.to());
            for (long last = -1; batches.nextBatch(); last = batches.maxTimestamp()) {
                if (last > 0 && batches.maxTimestamp() - last >= least) {
                    found.add(new Standstill(last, batches.maxTimestamp() - last));
                }
            }
            return found;
        } catch (IOException changed) {
            // The audit reports a file that has changed, and the cause stays unknown.
            return List.of();
        }
    }
}
