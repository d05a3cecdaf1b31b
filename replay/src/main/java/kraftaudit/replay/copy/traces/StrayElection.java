package kraftaudit.replay.copy.traces;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.CopyHistory;

/**
 * A static quorum can elect two leaders of its first epoch, when its nodes start with different lists. If one of them wrote only
 * its election, Kafka sees equal offsets and epochs, and appends the records of the other. The logs then have one history, and
 * the stray record at offset 0 says nothing about it.
 */
public final class StrayElection {
    /** A new cluster writes its first data as soon as its election is committed. */
    private static final long FIRST_DATA_MS = 60_000;
    private static final long CLOCK_STEP_MS = 1000;

    private StrayElection() {
    }

    /** A log that begins with a batch of only an election, and the batch after that. */
    private record Start(Event.LeaderChange election, RecordAt next) {
        static Optional<Start> of(DirectoryScan log) {
            if (log.segments().isEmpty() || log.segments().get(0).events().isEmpty()) {
                return Optional.empty();
            }
            Scan first = log.segments().get(0);
            if (!(first.events().get(0) instanceof Event.LeaderChange election) || election.at().offset() != 0) {
                return Optional.empty();
            }
            return first.regions().stream().limit(2).filter(Run.class::isInstance).map(Run.class::cast)
                .flatMap(run -> Stream.concat(Stream.of(run.firstBatch()), run.firstData().stream()))
                .filter(batch -> batch.offset() == 1).findFirst().map(next -> new Start(election, next));
        }

        boolean goesOnLike(Start other) {
            return election.at().epoch() == other.election.at().epoch() && next.epoch() == other.next.epoch()
                && next.timestamp() == other.next.timestamp() && next.place().length() == other.next.place().length();
        }

        List<Number> key() {
            return List.of(election.at().epoch(), election.leaderId(), distance(), next.epoch(), next.timestamp(),
                next.place().length());
        }

        /** A leader writes after its election. */
        long distance() {
            long lead = next.timestamp() - election.at().timestamp();
            return lead < -CLOCK_STEP_MS ? Long.MAX_VALUE : Math.abs(lead);
        }
    }

    /** The positions of the logs that begin unlike all earlier ones. Only those need to be compared with a log. */
    public static List<Integer> firstOfEachStart(List<DirectoryScan> logs) {
        Map<List<Number>, Integer> positions = new LinkedHashMap<>();
        for (int i = 0; i < logs.size(); i++) {
            int position = i;
            Start.of(logs.get(i)).ifPresent(start -> positions.putIfAbsent(start.key(), position));
        }
        return List.copyOf(positions.values());
    }

    /** Whether a log has a stray election where another one has that of the leader who wrote the next record of both. */
    public static boolean yields(DirectoryScan log, DirectoryScan other) {
        Optional<Start> own = Start.of(log);
        Optional<Start> theirs = Start.of(other);
        return own.isPresent() && theirs.isPresent() && own.get().goesOnLike(theirs.get())
            && own.get().election().leaderId() != theirs.get().election().leaderId()
            && theirs.get().distance() < own.get().distance();
    }

    /** Whether a copy was replayed with the election of another one in place of its own. */
    public static boolean isIn(CopyHistory copy) {
        return copy.state().events().stream().limit(1).anyMatch(first -> !first.copy().equals(copy.id().name()));
    }

    /** Whether the time of an election does not fit the next record of its epoch. That shows even without the other election. */
    public static boolean mayBe(Event.LeaderChange election, List<CopyHistory> copies) {
        return copies.stream().flatMap(copy -> Start.of(copy.scan()).stream()).anyMatch(start -> start.election().equals(election)
            && start.next().epoch() == election.at().epoch() && start.distance() > FIRST_DATA_MS);
    }
}
