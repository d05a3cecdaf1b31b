package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.views.timeline.Clocks;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.reader.settings.LevelNames;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;

/** kraft.version, metadata.version, every other feature, and the cluster id record; for other branches only if they differ. */
public final class LevelLanes {
    private LevelLanes() {
    }

    static List<Lane> of(CaptureHistory history, Clocks clocks, LevelNames names) {
        List<Lane> lanes = new ArrayList<>();
        for (Branch branch : history.branches()) {
            LogState state = branch.state();
            add(lanes, history, branch, clocks, Subject.Type.KRAFT_VERSION, "kraft.version",
                withDefault(state.kraftVersion(), 0), LevelLanes::kraftVersion);
            add(lanes, history, branch, clocks, Subject.Type.METADATA_VERSION, LogState.METADATA_VERSION,
                state.metadataVersion(), names::shown);
            add(lanes, history, branch, clocks, Subject.Type.CLUSTER_ID, "cluster id", state.clusterId(), Function.identity());
            state.features().forEach((name, steps) -> {
                if (!name.equals(LogState.METADATA_VERSION)) {
                    add(lanes, history, branch, clocks, Subject.Type.FEATURE, name, steps, LevelLanes::featureLevel);
                }
            });
        }
        return lanes;
    }

    private static String kraftVersion(int level) {
        return level == 0 ? "0, static" : level + ", dynamic";
    }

    /** kraft.version in words; without a record it is 0. */
    public static String kraftVersion(Step<Integer> step) {
        return step.known() ? kraftVersion(step.value().orElse(0)) : "unknown";
    }

    private static String featureLevel(int level) {
        return level == 0 ? "removed" : Integer.toString(level);
    }

    /** If no record sets the level, the default applies. */
    private static <T> Steps<T> withDefault(Steps<T> steps, T value) {
        return new Steps<>(steps.steps().stream()
            .map(s -> s.known() && s.value().isEmpty() ? new Step<>(s.offset(), true, Optional.of(value), s.cause(), s.record())
            : s).toList());
    }

    private static <T> void add(List<Lane> lanes, CaptureHistory history, Branch branch, Clocks clocks, Subject.Type type,
        String name, Steps<T> steps, Function<T, String> words) {
        Kind kind = type == Subject.Type.CLUSTER_ID ? Kind.CLUSTER_ID : Kind.LEVEL;
        List<Item> items = new ArrayList<>();
        long first = branch.forkOffset().orElse(-1);
        for (int i = 0; i < steps.steps().size(); i++) {
            Step<T> step = steps.steps().get(i);
            boolean last = i + 1 == steps.steps().size();
            long from = Math.max(Math.max(step.offset(), branch.held().startOffset()), 0);
            long to = last ? branch.held().endOffset() : steps.steps().get(i + 1).offset();
            if (step.offset() < first || to <= from || step.known() && step.value().isEmpty()) {
                continue;
            }
            boolean record = step.cause().kind() == Cause.Kind.RECORD;
            long ended = last ? clocks.end(branch) : time(steps.steps().get(i + 1).cause());
            Optional<Status> status = record ? Optional.of(history.status(step.cause().offset(), step.cause().epoch()))
                : Optional.empty();
            items.add(new Item(step.known() ? kind : Kind.UNKNOWN, from, to, time(step.cause()), ended, status,
                step.value().map(words).orElse("unknown"), Places.locator(step.record())));
        }
        if (branch.isMain() || !items.isEmpty()) {
            String of = Timeline.ofBranch(branch);
            String row = of.isEmpty() ? name : name + ", " + of;
            boolean noRecord = kind == Kind.CLUSTER_ID && items.isEmpty();
            lanes.add(new Lane(Subject.of(type, branch), row, row, noRecord ? "no ClusterIdRecord" : of, "", clocks.of(branch),
                items));
        }
    }

    private static long time(Cause cause) {
        return cause.kind() == Cause.Kind.RECORD ? cause.timestamp() : -1;
    }
}
