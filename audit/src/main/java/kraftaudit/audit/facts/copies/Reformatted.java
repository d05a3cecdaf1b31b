package kraftaudit.audit.facts.copies;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.Tip;
import kraftaudit.replay.lineage.UnrelatedLogs;

/**
 * Controllers were formatted again and began another history with the old cluster id, and only observers kept the old one.
 * Once the new quorum reaches their epoch, they truncate it.
 *
 * @param controllers the copies of the old voters, which are in the new history
 * @param holder      the copy that has the most of the old history
 */
public record Reformatted(CaptureHistory old, CaptureHistory anew, List<CopyHistory> controllers, CopyHistory holder) {
    /** Every such pair among the histories of a capture. */
    public static List<Reformatted> among(List<CaptureHistory> clusters) {
        return clusters.stream().flatMap(old -> clusters.stream().flatMap(anew -> of(old, anew).stream())).toList();
    }

    /** Empty unless the second history replaced the first. */
    public static Optional<Reformatted> of(CaptureHistory old, CaptureHistory anew) {
        List<CopyHistory> controllers = UnrelatedLogs.of(old, anew).map(UnrelatedLogs::reformattedVoters).orElse(List.of());
        if (controllers.isEmpty()) {
            return Optional.empty();
        }
        CopyHistory holder = Collections.max(old.copies(), Comparator.comparing(Tip::of));
        boolean isStillAhead = anew.copies().stream().allMatch(copy -> Tip.of(copy).compareTo(Tip.of(holder)) < 0);
        boolean isOverwritten = !isStillAhead && !new UnrelatedLogs(old, anew).splices().isEmpty();
        return isStillAhead || isOverwritten ? Optional.of(new Reformatted(old, anew, controllers, holder)) : Optional.empty();
    }

    /** The node ids of the controllers. */
    public List<Integer> ids() {
        return controllers.stream().flatMapToInt(copy -> copy.id().nodeId().stream()).distinct().sorted().boxed().toList();
    }

    /** @param names says what to call some nodes */
    public String advice(Function<List<Integer>, String> names) {
        List<Integer> ids = ids();
        return "Stop " + names.apply(ids) + " now, before" + Names.verb(ids.size(), "its", "their")
            + " newly formatted metadata log overwrites the old one on "
            + holder.id().nodeId().stream().mapToObj(id -> names.apply(List.of(id))).findFirst().orElse(holder.id().name()) + ".";
    }
}
