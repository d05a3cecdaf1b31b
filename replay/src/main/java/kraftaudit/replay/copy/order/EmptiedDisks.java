package kraftaudit.replay.copy.order;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.traces.EmptiedVoters;

/** Finds the nodes whose metadata log is only left in a collected folder, because their own disk was copied without it. */
public final class EmptiedDisks {

    private static final long UNSYNCED_MS = CopyOrder.UNSYNCED_ON_BROKER.toMillis();

    private EmptiedDisks() {
    }

    /** @param withoutLog the log directories that have no metadata log */
    public static Set<Integer> nodes(List<CopyHistory> copies, List<DirectoryScan> withoutLog) {
        Set<Integer> emptied = new TreeSet<>();
        for (DirectoryScan disk : withoutLog) {
            OptionalInt node = identity(disk).map(MetaProperties::nodeId).orElse(OptionalInt.empty());
            List<CopyDates> own = copies.stream().filter(copy -> node.isPresent() && copy.id().nodeId().equals(node))
                .map(CopyDates::of).toList();
            if (own.stream().allMatch(CopyDates::isCollected)) {
                own.stream().max(Comparator.comparingLong(CopyDates::lastSign)).filter(last -> replaces(disk, last, copies))
                    .ifPresent(last -> emptied.add(node.getAsInt()));
            }
        }
        return emptied;
    }

    /** Another directory of the same node has another id, and was formatted before the collector's last record. */
    private static boolean replaces(DirectoryScan disk, CopyDates collected, List<CopyHistory> copies) {
        Optional<CopyNotes> notes = disk.copyNotes().flatMap(FileReading::value);
        Optional<DirectoryId> id = collected.copy().id().directoryId();
        boolean isSame = id.isPresent() && identity(disk).flatMap(MetaProperties::directoryId).equals(id)
            || notes.map(CopyNotes::folder).equals(collected.notes().map(CopyNotes::folder));
        boolean isRecent = notes.map(own -> own.from().toEpochMilli() + UNSYNCED_MS >= collected.lastSign())
            .orElseGet(() -> endsWithDisks(collected.copy(), copies));
        return isSame && isRecent || EmptiedVoters.formatted(disk) > collected.lastSign();
    }

    /**
     * Whether an unformatted directory takes the place of a node's collected folders. It has no date, so it shows the present if
     * the disks that were copied with it do.
     */
    public static boolean unformattedReplaces(List<CopyHistory> ofNode, List<CopyHistory> copies) {
        return ofNode.stream().allMatch(copy -> !CopyDates.isDisk(copy) && endsWithDisks(copy, copies));
    }

    /** Whether a collector saw nothing after the copies of the disks, which then show the present. */
    private static boolean endsWithDisks(CopyHistory collected, List<CopyHistory> copies) {
        return copies.stream().filter(CopyDates::isDisk).flatMapToLong(copy -> CopyDates.lastWritten(copy).stream())
            .anyMatch(last -> last + UNSYNCED_MS >= CopyDates.lastWritten(collected).orElse(0));
    }

    private static Optional<MetaProperties> identity(DirectoryScan disk) {
        return disk.metaProperties().flatMap(FileReading::value);
    }
}
