package kraftaudit.reader.directory;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.capture.FileNames;

/**
 * Segments that Kafka renamed in order to delete them a minute later. Those from cleaning are the beginning of the log: they end
 * where the log begins today. Others are from a log that the node dropped in favour of the leader's checkpoint. They may contain
 * records that were lost, so they are left out.
 */
final class CleanedSegments {
    private CleanedSegments() {
    }

    /** The segments of a log, preceded by the cleaned ones that lead up to it. */
    static List<Scan> before(List<Scan> log, List<Scan> deleted, List<Scan> checkpoints) {
        List<Scan> whole = new ArrayList<>(log);
        for (int i = deleted.size() - 1; i >= 0 && !whole.isEmpty(); i--) {
            if (!leadsTo(deleted.get(i), whole.get(0), checkpoints)) {
                break;
            }
            whole.add(0, deleted.get(i));
        }
        return whole;
    }

    private static boolean leadsTo(Scan cleaned, Scan next, List<Scan> checkpoints) {
        long start = FileNames.baseOffset(next.file()).orElse(-1);
        Optional<Run> last = last(cleaned);
        // A dropped log may happen to end where the new one begins. The epoch of the checkpoint that ends there shows this.
        return last.isPresent() && last.get().endOffset() == start && checkpoints.stream()
            .flatMap(checkpoint -> CheckpointId.parse(checkpoint.file().ownName()).stream())
            .filter(id -> id.endOffset() == start).allMatch(id -> id.epoch() == last.get().epoch());
    }

    private static Optional<Run> last(Scan scan) {
        List<Region> regions = scan.regions();
        return !regions.isEmpty() && regions.get(regions.size() - 1) instanceof Run run ? Optional.of(run) : Optional.empty();
    }
}
