package kraftaudit.audit.output.recover;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.StateFold;
import kraftaudit.replay.state.Value;

/**
 * The difference between the state that the new quorum starts with and the last state of each branch that can have been
 * committed. The log only supplies the record that made each difference.
 */
final class LostChanges {
    /** The recovery replaces these on purpose. */
    private static final Set<String> OF_THE_QUORUM = Set.of("quorumLeader", "voters");

    private final CaptureHistory cluster;
    /** The high watermark of a log that a restore undid; 0 if no copy has such records. */
    private final long reachedBeforeRestore;
    private final Set<Change> lost = new LinkedHashSet<>();

    private record Attribute(Entity entity, String name) {
    }

    private LostChanges(CaptureHistory cluster, long reachedBeforeRestore) {
        this.cluster = cluster;
        this.reachedBeforeRestore = reachedBeforeRestore;
    }

    /** @param end exclusive end of the kept part of the source */
    static LostChanges read(Analysis analysis, List<Recovery.Undone> undone, CopyHistory source, long end, ClusterState kept)
        throws IOException {
        CaptureHistory cluster = analysis.cluster();
        LostChanges changes = new LostChanges(cluster, undone.stream().mapToLong(Recovery.Undone::reached).max().orElse(0));
        for (Branch branch : cluster.branches()) {
            long shared = Math.min(end, source.held().divergence(branch.held()).orElse(end));
            try (StateFold fold = analysis.replay(branch, true)) {
                // What a restore undid had been committed, although other records have its offsets now.
                boolean wasUndone = undone.stream().anyMatch(tail -> branch.forkOffset().equals(OptionalLong.of(tail.from())));
                changes.compare(kept, fold, shared, wasUndone ? Long.MAX_VALUE : changes.firstLost(branch), shared < end);
            }
        }
        return changes;
    }

    /** Records that cannot have been committed are no loss. All that follow such a record share its fate. */
    private long firstLost(Branch branch) {
        for (EpochRange range : branch.held().ranges()) {
            if (cluster.status(range.endOffset() - 1, range.epoch()) == Status.LOST) {
                long offset = range.endOffset() - 1;
                while (offset > range.baseOffset() && cluster.status(offset - 1, range.epoch()) == Status.LOST) {
                    offset--;
                }
                return offset;
            }
        }
        return Long.MAX_VALUE;
    }

    private void compare(ClusterState kept, StateFold fold, long shared, long to, boolean forked) throws IOException {
        if (to <= shared) {
            return;
        }
        Map<Attribute, Origin> origins = new HashMap<>();
        List<Origin> checkpoints = new ArrayList<>();
        fold.advance(shared, Change.Listener.NONE);
        fold.advance(to, new Change.Listener() {
            @Override
            public void changed(Change change) {
                if (change.entity().kind() == Kind.UNKNOWN) {
                    lost.add(change);
                }
                change.differences().forEach(one -> origins.put(new Attribute(change.entity(), one.attribute()), change.at()));
            }

            @Override
            public void restored(Origin checkpoint) {
                checkpoints.add(checkpoint);
            }
        });
        // A difference that no record of the branch made is from a checkpoint, or else from the source's own side of a fork.
        Optional<Origin> otherwise = checkpoints.stream().filter(at -> !forked && at.offset() >= shared).findFirst();
        kept.differences(fold.state(), new Origin(shared, -1, -1, false), whole -> parts(whole).forEach(change ->
            change.differences().stream().map(one -> origins.get(new Attribute(change.entity(), one.attribute())))
                .filter(Objects::nonNull).max(Comparator.comparingLong(Origin::offset)).or(() -> otherwise)
                .ifPresent(at -> lost.add(new Change(change.entity(), change.action(), change.differences(), at, at.offset())))));
    }

    /** Settings, quotas and credentials change one by one. */
    private static Stream<Change> parts(Change change) {
        Kind kind = change.entity().kind();
        if (!EnumSet.of(Kind.CLUSTER, Kind.CONFIG, Kind.QUOTA, Kind.USER).contains(kind)) {
            return Stream.of(change);
        }
        return change.differences().stream().filter(one -> kind != Kind.CLUSTER || !OF_THE_QUORUM.contains(one.attribute()))
            .map(one -> new Change(change.entity(), !one.after().isGiven() ? Action.DELETED
                : one.before().isGiven() ? Action.CHANGED : Action.CREATED, List.of(one), change.at(), change.baseOffset()));
    }

    private Stream<Change> of(Kind kind) {
        return lost.stream().filter(change -> change.entity().kind() == kind);
    }

    /** A topic that was created or deleted speaks for its partitions. */
    private Stream<Change> listed() {
        Set<Entity> topics = of(Kind.TOPIC).map(Change::entity).collect(Collectors.toSet());
        return lost.stream().filter(change -> !isPartition(change) || !topics.contains(change.entity().topic()));
    }

    private static boolean isPartition(Change change) {
        return change.entity().kind() == Kind.PARTITION;
    }

    /** In the order of the log. If there are too many, those of partitions are left out first. */
    List<LostChange> changes() {
        return listed().sorted(Comparator.comparing(LostChanges::isPartition)).limit(Loss.KEPT)
            .map(change -> new LostChange(status(change), change.at().offset(),
                change.at().timestamp(), words(change))).sorted(Comparator.comparingLong(LostChange::offset)).toList();
    }

    /** Only a change that a restore undid can be lost in the present log. */
    private Status status(Change change) {
        Status now = new LoggedChange(change, cluster).status();
        if (now != Status.LOST) {
            return now;
        }
        return change.at().offset() < reachedBeforeRestore ? Status.PROVEN : Status.UNPROVEN;
    }

    /** The words for a single record would read an election or a reassignment into the sum of several. */
    private static String words(Change change) {
        if (!isPartition(change) || change.action() != Action.CHANGED) {
            return ChangeSentences.of(change);
        }
        List<Difference> shown = change.differences().stream().filter(one -> !one.attribute().endsWith("Epoch")).toList();
        return "partition " + change.entity().name() + ": " + (shown.isEmpty() ? change.differences() : shown).stream()
            .map(one -> one.attribute() + " " + words(one.before()) + " → " + words(one.after()))
            .collect(Collectors.joining("; "));
    }

    private static String words(Value value) {
        return value == Value.NONE ? "none" : value.toString();
    }

    long more() {
        return Math.max(0, listed().count() - Loss.KEPT);
    }

    boolean replicas() {
        return of(Kind.PARTITION).anyMatch(change -> change.action() == Action.CHANGED);
    }

    /** How many partitions go back to older values in such a way. */
    long partitions(Predicate<Change> how) {
        return of(Kind.PARTITION).filter(change -> change.action() == Action.CHANGED && how.test(change))
            .map(Change::entity).distinct().count();
    }

    List<String> topics() {
        return of(Kind.TOPIC).filter(change -> change.action() == Action.CREATED).map(change -> change.entity().name())
            .distinct().sorted().toList();
    }
}
