package kraftaudit.replay.copy;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.copy.MetadataTransactions.Effective;

/**
 * Replays one log in offset order, and remembers the voters, kraft.version, the feature levels and the cluster id at every
 * offset. This is the appended state; whether it was committed is decided later, by the proofs.
 *
 * <p>For control records it does the same as Kafka's {@code KRaftControlRecordStateMachine}. Unlike Kafka, it keeps the history
 * below a checkpoint, and continues after a gap or a damaged record with the values that they may have changed marked unknown.
 */
public final class ControlRecordStateMachine {
    // The keys by which Event.Undecodable names the type of a record.
    private static final int VOTERS_KEY = -7;
    private static final int KRAFT_VERSION_KEY = -6;
    private static final int FEATURE_LEVEL_KEY = 12;

    private final int clusterIdKey;
    private final ValueHistory<VoterSet> voters;
    private final ValueHistory<Integer> kraftVersion;
    private final SortedMap<String, ValueHistory<Integer>> features = new TreeMap<>();
    private final ValueHistory<String> clusterId;

    private final Deque<CheckpointFacts> checkpointsAhead;
    private final Deque<EpochRange> gapsAhead;

    private ControlRecordStateMachine(InitialState initial, List<CheckpointFacts> checkpoints, List<EpochRange> gaps,
        int clusterIdKey) {
        this.clusterIdKey = clusterIdKey;
        voters = initial.voters();
        kraftVersion = initial.kraftVersion();
        initial.featureNames().forEach(name -> features.put(name, initial.unset()));
        clusterId = initial.unset();
        checkpointsAhead = new ArrayDeque<>(checkpoints);
        gapsAhead = new ArrayDeque<>(gaps);
    }

    /** Applies the control records of a log, from its first usable checkpoint or its bootstrap file on. */
    public static LogState replay(HeldOffsets held, LogEvents events, List<CheckpointFacts> checkpoints,
        Optional<CheckpointFacts> bootstrap, int clusterIdKey) {
        List<CheckpointFacts> usable = checkpoints.stream().filter(CheckpointFacts::usable)
            .sorted(Comparator.comparing(CheckpointFacts::id).thenComparing(CheckpointFacts::copy)).toList();
        InitialState initial = new InitialState(held, events, usable, bootstrap);
        ControlRecordStateMachine machine = new ControlRecordStateMachine(initial, usable, held.gaps(), clusterIdKey);
        MetadataTransactions transactions = new MetadataTransactions(events, held.gaps());
        for (Effective record : transactions.effectiveRecords()) {
            machine.advanceTo(record.offset());
            machine.handle(record);
        }
        machine.advanceTo(Long.MAX_VALUE);
        return machine.state(transactions.all(), events);
    }

    /** Applies the checkpoints and the gaps that come before an offset. */
    private void advanceTo(long offset) {
        while (!checkpointsAhead.isEmpty() && checkpointsAhead.peek().id().endOffset() <= offset) {
            CheckpointFacts checkpoint = checkpointsAhead.remove();
            applyGapsBelow(checkpoint.id().endOffset());
            apply(checkpoint);
        }
        applyGapsBelow(offset);
    }

    private void applyGapsBelow(long offset) {
        while (!gapsAhead.isEmpty() && gapsAhead.peek().baseOffset() < offset) {
            apply(gapsAhead.remove());
        }
    }

    /** Other records, such as a LeaderChange, change none of the values. */
    private void handle(Effective record) {
        Event event = record.record().event();
        switch (event) {
            case Event.Voters votersRecord -> apply(votersRecord, record);
            case Event.KRaftVersion versionRecord -> apply(versionRecord, record);
            case Event.FeatureLevel levelRecord -> apply(levelRecord, record);
            case Event.ClusterId idRecord -> apply(idRecord, record);
            case Event.Undecodable undecodable -> apply(undecodable, record);
            case Event.UnknownRecord unknown -> apply(unknown, record);
            case Event.LeaderChange _, Event.SnapshotHeader _, Event.SnapshotFooter _, Event.UnknownControl _,
                Event.OfTransaction _, Event.OfBroker _, Event.OfController _, Event.Lookalike _, Event.FirstOfType _ -> { }
        }
    }

    // ---- a record sets a value ----

    private void apply(Event.Voters record, Effective where) {
        voters.set(new VoterSet(record.voters()), where);
    }

    private void apply(Event.KRaftVersion record, Effective where) {
        kraftVersion.set(record.level(), where);
    }

    private void apply(Event.FeatureLevel record, Effective where) {
        // Only a control record sets kraft.version.
        if (!record.name().equals(InitialState.KRAFT_VERSION)) {
            features.get(record.name()).set(record.level(), where);
        }
    }

    private void apply(Event.ClusterId record, Effective where) {
        clusterId.set(record.clusterId(), where);
    }

    // ---- missing records make values unknown, and a checkpoint makes them known again ----

    /** A record that cannot be decoded may have set the value of its type. Without a readable type, it is any metadata record. */
    private void apply(Event.Undecodable record, Effective where) {
        Cause unreadable = Causes.undecodable(where.record());
        OptionalInt key = record.apiKey();
        if (key.equals(OptionalInt.of(VOTERS_KEY))) {
            voters.forget(unreadable);
        }
        if (key.equals(OptionalInt.of(KRAFT_VERSION_KEY))) {
            kraftVersion.forget(unreadable);
        }
        if (key.isEmpty() || key.getAsInt() == FEATURE_LEVEL_KEY) {
            features.values().forEach(level -> level.forget(unreadable));
        }
        if (key.isEmpty() || key.getAsInt() == clusterIdKey) {
            clusterId.forget(unreadable);
        }
    }

    /** A later version of a record still sets what the known versions set. */
    private void apply(Event.UnknownRecord record, Effective where) {
        if (record.apiKey() == FEATURE_LEVEL_KEY) {
            features.values().forEach(level -> level.forget(Causes.undecodable(where.record())));
        }
        if (record.apiKey() == clusterIdKey && record.version() > 0) {
            clusterId.forget(Causes.undecodable(where.record()));
        }
    }

    /** The records in a gap may have set any value. */
    private void apply(EpochRange gap) {
        Cause missing = Causes.missingFrom(gap.baseOffset());
        voters.forget(missing);
        kraftVersion.forget(missing);
        features.values().forEach(level -> level.forget(missing));
        clusterId.forget(missing);
    }

    /** A checkpoint has every value as of its last offset. A value that it lacks had not been set by then. */
    private void apply(CheckpointFacts checkpoint) {
        Cause source = Causes.checkpoint(checkpoint);
        voters.restore(checkpoint.voters(), source);
        kraftVersion.restore(InitialState.kraftVersionOf(checkpoint), source);
        features.forEach((name, level) -> level.restore(Optional.ofNullable(checkpoint.features().get(name)), source));
        clusterId.restore(checkpoint.clusterIds().stream().reduce((earlier, later) -> later), source);
    }

    private LogState state(List<Transaction> transactions, LogEvents events) {
        SortedMap<String, Steps<Integer>> levels = new TreeMap<>();
        features.forEach((name, level) -> levels.put(name, level.steps()));
        return new LogState(voters.steps(), kraftVersion.steps(), levels, clusterId.steps(), transactions, events);
    }
}
