package kraftaudit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.CheckpointCheck;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.KeyNumbers;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.StateFold;
import kraftaudit.replay.state.Value;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.image.MetadataImage;

/** After every batch, each value and each change equals the uncut history or says unknown. Nothing is left out in silence. */
final class StateJudge {
    private static final Set<Kind> JUDGED = EnumSet.of(Kind.TOPIC, Kind.PARTITION, Kind.CONFIG, Kind.ACL, Kind.BROKER);

    private final Trial trial;
    private final Map<String, Long> figures;

    StateJudge(Trial trial, Map<String, Long> figures) {
        this.trial = trial;
        this.figures = figures;
    }

    void judge() throws IOException {
        CaptureHistory cluster = trial.analysis().cluster();
        try (StateFold fold = new StateFold(cluster, cluster.main().orElseThrow(), trial.capture().schemas(), trial.capture()
            .profile(), true, new KeyNumbers())) {
            Map<String, Map<String, String>> after = null;
            for (int batch : trial.held()) {
                Map<String, Map<String, String>> before = batch == trial.first() || batch == trial.gapTo()
                    ? Naive.values(trial.image(batch - 1)) : after;
                after = Naive.values(trial.image(batch));
                if (batch == trial.first()) {
                    fold.advance(trial.endOffset(batch - 1), Change.Listener.NONE);
                    state(fold, before, trial.image(batch - 1));
                }
                List<Change> changes = new ArrayList<>();
                fold.advance(trial.endOffset(batch), changes::add);
                changes.removeIf(change -> change.at().checkpoint() || !JUDGED.contains(change.entity().kind()));
                changes(changes, before, after);
                state(fold, after, trial.image(batch));
            }
            assertEquals(List.of(), fold.unreplayable());
        }
        for (CheckpointCheck.Result result : trial.analysis().checkpoints()) {
            assertTrue(result.withLog().isEqual() && result.withBase().isEqual(), () -> "a sound checkpoint differs: "
                + result.withLog().differences() + result.withBase().differences());
            figures.merge("checkpoints compared", 1L, Long::sum);
        }
    }

    private void state(StateFold fold, Map<String, Map<String, String>> truth, MetadataImage image) {
        ClusterState state = fold.state();
        Set<String> unlisted = new TreeSet<>(truth.keySet());
        for (Entity entity : JUDGED.stream().flatMap(state::entities).toList()) {
            String key = Trial.key(entity);
            String where = key + " at " + fold.position();
            assertTrue(unlisted.remove(key) || state.doubtedBelow() > 0 || entity.kind() == Kind.CONFIG
                || entity.kind() == Kind.BROKER && entity.size() == 0, () -> where + " does not exist");
            Map<String, String> real = truth.getOrDefault(key, Map.of());
            for (String attribute : entity.kind() == Kind.CONFIG ? Set.of("retention.ms", "min.insync.replicas")
                : real.keySet()) {
                value(real.getOrDefault(attribute, ""), state.certain(entity, attribute), fold.isComplete(), where, attribute);
            }
            if (entity.kind() == Kind.TOPIC && entity.isNamed() && !real.isEmpty()) {
                assertEquals(image.topics().getTopic(Uuid.fromString(real.get("topicId"))).name(), entity.name(), where);
            }
        }
        // The state says which topics it knows only in part.
        state.entities(Kind.TOPIC).filter(topic -> topic.isIncomplete() && !state.isPartial()).forEach(topic -> {
            String id = topic.id().orElseThrow().toString();
            unlisted.removeIf(key -> key.startsWith("partition " + id));
            unlisted.remove("config topic " + image.topics().getTopic(Uuid.fromString(id)).name());
        });
        assertTrue(state.isPartial() || unlisted.isEmpty(), () -> unlisted + " left out at " + fold.position());
    }

    private void value(String truth, Value told, boolean complete, String where, String attribute) {
        if (told != Value.UNKNOWN || complete) {
            assertEquals(truth, told.toString(), () -> attribute + " of " + where);
        }
        figures.merge(told == Value.UNKNOWN ? "values unknown" : "values equal", 1L, Long::sum);
    }

    private void changes(List<Change> changes, Map<String, Map<String, String>> before, Map<String, Map<String, String>> after) {
        Set<String> deleted = new HashSet<>();
        for (Change change : changes) {
            String key = Trial.key(change.entity());
            if (change.action() == Action.DELETED) {
                deleted.add(key);
                continue;
            }
            for (Difference difference : change.differences()) {
                String attribute = difference.attribute();
                if (after.get(key).containsKey(attribute)) {
                    value(before.getOrDefault(key, Map.of()).getOrDefault(attribute, ""), difference.before(), false, key
                        + " before " + change.at().offset(), attribute);
                    value(after.get(key).get(attribute), difference.after(), false, key + " after " + change.at().offset(),
                        attribute);
                }
            }
        }
        before.keySet().stream().filter(key -> (key.startsWith("topic") || key.startsWith("acl")) && !after.containsKey(key))
            .forEach(key -> assertTrue(deleted.contains(key), "the deletion of " + key + " is not shown"));
    }
}
