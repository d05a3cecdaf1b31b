package kraftaudit.audit.facts.copies;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.English;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.order.CopyDates;

/** Finds the copies of a voter, and the nodes of copies. */
public final class Copies {
    private Copies() {
    }

    /** The current copies of a voter: its node id and, where the voter has one, its directory id. */
    public static List<CopyHistory> of(CaptureHistory history, Voter voter) {
        return history.series().copiesOf(voter);
    }

    /** The name of the copy from which to recover a branch. A collected folder gives way to a copy of its disk. */
    public static Optional<String> best(Analysis analysis, Branch side) {
        return Stream.concat(side.holders().stream().filter(name -> analysis.cluster().series().isCurrent(name)
            || CopyDates.isDisk(analysis.cluster().copy(name).orElseThrow())), side.copies().stream()).findFirst();
    }

    /** Such as {@code controllers 1 and 4}. The copies keep their own names if a node has several, or is not known. */
    public static String owners(Analysis analysis, List<String> copies) {
        List<CopyHistory> all = analysis.cluster().copies();
        List<Integer> ids = all.stream().filter(copy -> copies.contains(copy.id().name()))
            .flatMapToInt(copy -> copy.id().nodeId().stream())
            .filter(id -> all.stream().filter(copy -> copy.id().nodeId().equals(OptionalInt.of(id))).count() == 1)
            .sorted().boxed().toList();
        return ids.size() == copies.size() ? Nodes.of(analysis).name(ids) : English.and(copies);
    }
}
