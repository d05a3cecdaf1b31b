package kraftaudit.replay.branch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.order.CopyOrder;
import kraftaudit.replay.copy.order.EmptiedDisks;
import kraftaudit.replay.copy.order.Labels;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.copy.traces.VoterDisks;

/** Copies of one cluster from several times: which were taken together, and which is the newest of each node. */
public final class Series {
    private final List<CopyHistory> copies;
    private final Map<String, CopyHistory> byName = new HashMap<>();
    private final CopyOrder order;
    private final List<CopyHistory> current;
    private final long lastFormatted;

    public Series(List<CopyHistory> copies, List<DirectoryScan> withoutLog) {
        this.copies = List.copyOf(copies);
        copies.forEach(copy -> byName.putIfAbsent(copy.id().name(), copy));
        lastFormatted = copies.stream().mapToLong(EmptiedVoters::formatted).max().orElse(-1);
        order = new CopyOrder(copies, copy -> 0, EmptiedDisks.nodes(copies, withoutLog));
        current = copies.stream().filter(copy -> order.isCurrent(copy.id().name())).toList();
    }

    /** Whether a short name such as {@code node1@2026-10-01} fits a folder, for those who have not replayed the capture. */
    public static boolean isShortName(String name, String node, String label) {
        return Stream.of(Labels.date(label).stream(), Labels.stamp(label).stream(), Stream.of(label.split("/")))
            .flatMap(tags -> tags).anyMatch(tag -> name.equals(node + "@" + tag));
    }

    /** Whether any node was formatted after one of a copy's epochs had begun. */
    public boolean hasFormatSince(CopyHistory copy) {
        return copy.epochs().stream().anyMatch(span -> span.firstTimestamp() < lastFormatted);
    }

    public Optional<CopyHistory> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Whether the folders have different dates, even if no node was copied twice. */
    public boolean hasSeveralDates() {
        return copies.stream().flatMap(copy -> Labels.date(copy.id().label()).stream()).distinct().count() > 1;
    }

    /** Whether some node was copied at several times. */
    public boolean hasSeveralTimes() {
        return order.hasSeveralTimes();
    }

    /** Whether the node of a copy was copied again later. Such a copy is evidence about the past, not about the present. */
    public boolean isEarlier(String copy) {
        return order.isEarlier(copy);
    }

    /** The newest copy of each node, in the order given. Two directories that claim a node id at one time are both here. */
    public List<CopyHistory> newest() {
        return copies.stream().filter(copy -> !isEarlier(copy.id().name())).toList();
    }

    /** Whether a copy shows the present. That of a node which later captures leave out does not, although it is its newest. */
    public boolean isCurrent(String copy) {
        return order.isCurrent(copy);
    }

    /** The copies that show the present, in the order given. */
    public List<CopyHistory> current() {
        return current;
    }

    /** The current copies of a voter: its node id and, where the voter has one, its directory id. */
    public List<CopyHistory> copiesOf(Voter voter) {
        return current().stream().filter(copy -> VoterDisks.isOf(voter, copy.id())).toList();
    }

    /** The copies of a node, oldest first. */
    public List<CopyHistory> of(int nodeId) {
        return order.of(nodeId);
    }

    /** The largest sets of copies with a common folder or date in which no node occurs twice; empty if none does at all. */
    public List<List<CopyHistory>> captures() {
        return order.captures();
    }

    /** Whether two copies with one node id are of two times. Otherwise they can be of two machines that both claim the id. */
    public boolean areOfTwoTimes(CopyHistory one, CopyHistory other) {
        return order.areOfTwoTimes(one, other);
    }
}
