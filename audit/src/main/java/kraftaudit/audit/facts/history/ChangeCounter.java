package kraftaudit.audit.facts.history;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.history.ChangeSummary.ChangeCount;
import kraftaudit.audit.facts.history.ChangeSummary.RetentionChange;
import kraftaudit.audit.facts.history.ChangeSummary.Reversal;
import kraftaudit.audit.facts.history.ChangeSummary.Subject;
import kraftaudit.audit.facts.history.ChangeSummary.UndoneChange;
import kraftaudit.audit.facts.replicas.Import;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Value;

/** Counts the changes of a journal, and finds those that a later one undid. */
final class ChangeCounter {
    private static final Map<Kind, Subject> SUBJECTS = Map.of(Kind.TOPIC, Subject.TOPIC, Kind.ACL, Subject.ACL,
        Kind.USER, Subject.USER, Kind.QUOTA, Subject.QUOTA, Kind.CONFIG, Subject.SETTING);

    private static final Pattern RETENTION = Pattern.compile("(log\\.)?(retention\\.(ms|bytes)|cleanup\\.policy)");

    private final Map<String, RetentionChange> retention = new LinkedHashMap<>();
    private final Map<Subject, Map<Action, Integer>> counts = new EnumMap<>(Subject.class);
    /** By name, or by the fields of an ACL, because a topic or an ACL that comes back has a new id. */
    private final Map<Subject, Map<Object, Track>> tracks = new EnumMap<>(Subject.class);

    /** What has happened to one thing, or to one of its values. */
    private static final class Track {
        private final String name;
        private boolean wasCreated;
        private boolean isDeleted;
        private int createdAgain;
        private int setBack;
        /** The change of the value that the next one can undo; null if there is none. */
        private Difference open;

        Track(String name) {
            this.name = name;
        }
    }

    /** @param imported nobody changed what a migration copied from ZooKeeper */
    ChangeCounter(List<Change> changes, Optional<Import> imported) {
        Set<Long> withSideEffects = changes.stream().filter(ChangeCounter::hasSideEffects).map(Change::baseOffset)
            .collect(Collectors.toSet());
        for (Change change : changes) {
            Subject subject = SUBJECTS.get(change.entity().kind());
            boolean isSideEffect = withSideEffects.contains(change.baseOffset()) && !hasSideEffects(change)
                && (subject == Subject.SETTING || subject == Subject.TOPIC);
            if (subject != null && !isSideEffect && (imported.isEmpty() || !imported.get().has(change.at()))) {
                add(subject, change);
            }
        }
    }

    /** Settings and partitions come and go with their topic, and Kafka stores min.insync.replicas when ELR is enabled. */
    private static boolean hasSideEffects(Change change) {
        Kind kind = change.entity().kind();
        return !change.at().checkpoint() && (kind == Kind.FEATURE || kind == Kind.TOPIC && change.action() != Action.CHANGED);
    }

    private void add(Subject subject, Change change) {
        boolean isSetting = subject == Subject.SETTING;
        Action action = isSetting ? Action.CHANGED : change.action();
        counts.computeIfAbsent(subject, any -> new EnumMap<>(Action.class))
            .merge(action, isSetting ? change.differences().size() : 1, Integer::sum);
        if (action != Action.CHANGED) {
            String name = change.entity().name();
            Track track = track(subject, change.entity().acl().map(Object.class::cast).orElse(name), name);
            track.createdAgain += action == Action.CREATED && track.isDeleted ? 1 : 0;
            track.wasCreated |= action == Action.CREATED;
            track.isDeleted = action == Action.DELETED;
        } else if (isSetting || subject == Subject.QUOTA) {
            change.differences().forEach(difference -> addValue(subject, change.entity().ownerName(), difference));
        }
    }

    private void addValue(Subject subject, String name, Difference difference) {
        // Every throttled reassignment sets these and removes them again.
        if (difference.attribute().contains(".replication.throttled.")) {
            return;
        }
        String value = difference.attribute() + " of " + name;
        Track track = track(subject, value, value);
        boolean undoes = track.open != null && difference.after() != Value.UNKNOWN
            && track.open.before().equals(difference.after()) && track.open.after().equals(difference.before());
        track.setBack += undoes ? 1 : 0;
        track.open = undoes ? null : difference;
        retention.remove(value);
        if (!undoes && RETENTION.matcher(difference.attribute()).matches() && difference.after() instanceof Value.Text) {
            retention.put(value, new RetentionChange(value, difference.after().toString()));
        }
    }

    private Track track(Subject subject, Object key, String name) {
        return tracks.computeIfAbsent(subject, any -> new LinkedHashMap<>()).computeIfAbsent(key, any -> new Track(name));
    }

    List<ChangeCount> counts() {
        List<ChangeCount> all = new ArrayList<>();
        counts.forEach((subject, of) -> all.add(new ChangeCount(subject, of.getOrDefault(Action.CREATED, 0),
            of.getOrDefault(Action.CHANGED, 0), of.getOrDefault(Action.DELETED, 0))));
        return all;
    }

    List<RetentionChange> retention() {
        return List.copyOf(retention.values());
    }

    /** A topic that is created and later deleted is too common to point out. */
    List<UndoneChange> undone() {
        List<UndoneChange> all = new ArrayList<>();
        tracks.forEach((subject, byKey) -> byKey.values().forEach(track -> {
            if (track.createdAgain > 0) {
                all.add(new UndoneChange(subject, track.name, Reversal.CREATED_AGAIN, track.createdAgain));
            } else if (track.setBack > 0) {
                all.add(new UndoneChange(subject, track.name, Reversal.SET_BACK, track.setBack));
            } else if (track.wasCreated && track.isDeleted && subject != Subject.TOPIC) {
                all.add(new UndoneChange(subject, track.name, Reversal.DELETED_AGAIN, 1));
            }
        }));
        return all;
    }
}
