package kraftaudit.replay.copy.traces;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.VoterSet;

/**
 * Voters records that a tool appended to the last epoch of a stopped controller, to force a quorum without a majority back to
 * work. Each can look like an ordinary removal. All three of these signs together show that no leader wrote them:
 * <ol>
 * <li>They follow a silence that a working leader does not have.
 * <li>Nothing but an election follows them.
 * <li>They keep no majority of the voters before them. Nobody who has a majority edits the log.
 * </ol>
 *
 * @param first     the first of these records
 * @param endOffset exclusive
 * @param leaderEnd when the leader wrote its last record, in milliseconds since 1970
 */
public record ForcedVoters(RecordAt first, long endOffset, long leaderEnd) {
    /**
     * Those of one copy, by offset.
     *
     * @param all the copies that can have the record before them, if retention has deleted it from this one
     */
    public static List<ForcedVoters> in(CopyHistory copy, List<CopyHistory> all) {
        List<ForcedVoters> found = new ArrayList<>();
        List<Event.Voters> records = copy.state().events().only(Event.Voters.class).toList();
        int from = 0;
        for (int i = 0; i < records.size(); i++) {
            if (i + 1 == records.size() || !areAdjacent(records.get(i).at(), records.get(i + 1).at())) {
                among(records.subList(from, i + 1), copy, all).ifPresent(found::add);
                from = i + 1;
            }
        }
        return found;
    }

    /** Those of several copies, once for each copy that has them. */
    public static List<ForcedVoters> in(List<CopyHistory> copies) {
        return copies.stream().flatMap(copy -> in(copy, copies).stream()).toList();
    }

    private static boolean areAdjacent(RecordAt one, RecordAt next) {
        return next.offset() == one.offset() + 1 && next.epoch() == one.epoch();
    }

    /** The leader's own last record can be a voter change too, so the silence can lie among adjacent voters records. */
    private static Optional<ForcedVoters> among(List<Event.Voters> adjacent, CopyHistory copy, List<CopyHistory> all) {
        Event.Voters last = adjacent.getLast();
        if (!endsTerm(last.at(), copy)) {
            return Optional.empty();
        }
        for (Event.Voters record : adjacent) {
            RecordAt first = record.at();
            CopyHistory before = withRecordBefore(first, copy, all);
            OptionalLong leaderEnd = losesMajority(first, last, before.state()) ? silentSince(first, before)
                : OptionalLong.empty();
            if (leaderEnd.isPresent()) {
                return Optional.of(new ForcedVoters(first, last.at().offset() + 1, leaderEnd.getAsLong()));
            }
        }
        return Optional.empty();
    }

    /** A tool begins a segment of its own, so the earlier records can expire first. */
    private static CopyHistory withRecordBefore(RecordAt first, CopyHistory own, List<CopyHistory> all) {
        if (own.held().epochAt(first.offset() - 1).isPresent()) {
            return own;
        }
        return all.stream().filter(other -> other.held().has(first.offset() - 1, first.epoch())).findFirst().orElse(own);
    }

    /** A survivor that had voted for itself wins the same epoch again. */
    private static boolean endsTerm(RecordAt last, CopyHistory copy) {
        long next = last.offset() + 1;
        OptionalInt epoch = copy.held().epochAt(next);
        if (epoch.isEmpty()) {
            return next == copy.held().endOffset();
        }
        return epoch.getAsInt() != last.epoch()
            || copy.state().events().from(next).stream().limit(1).map(LogState.Sourced::event)
                .anyMatch(event -> event instanceof Event.LeaderChange && event.at().offset() == next);
    }

    private static boolean losesMajority(RecordAt first, Event.Voters last, LogState log) {
        return log.voters().at(first.offset() - 1).value().filter(before -> keepsNoMajority(before, last)).isPresent();
    }

    public static boolean keepsNoMajority(VoterSet before, Event.Voters after) {
        return before.voters().stream().filter(after.voters()::contains).count() < before.majority();
    }

    /** The time of the record before this one, if that is of the same epoch, and a silence lies between them. */
    private static OptionalLong silentSince(RecordAt record, CopyHistory copy) {
        OptionalLong before = new BatchTimes(List.of(copy)).at(record.offset() - 1, record.epoch());
        if (before.orElse(-1) < 0 || copy.scan().segments().stream().noneMatch(Silences::hasNoOps)) {
            return OptionalLong.empty();
        }
        List<Run> runs = copy.scan().segments().stream().flatMap(segment -> segment.runs().stream()).toList();
        return record.timestamp() - before.getAsLong() >= Silences.shortest(runs) ? before : OptionalLong.empty();
    }

    public boolean has(long offset, int epoch) {
        return epoch == first.epoch() && first.offset() <= offset && offset < endOffset;
    }
}
