package kraftaudit.replay.copy;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import kraftaudit.reader.event.Event;

/**
 * The values before the first record of a log, from which {@link ControlRecordStateMachine} starts.
 *
 * @param checkpoints the usable checkpoints with an end offset above 0
 * @param bootstrap   the zero checkpoint, which formatting has written
 */
record InitialState(HeldOffsets held, LogEvents events, List<CheckpointFacts> checkpoints, Optional<CheckpointFacts> bootstrap) {
    static final String KRAFT_VERSION = "kraft.version";

    ValueHistory<VoterSet> voters() {
        return startsFromZeroCheckpoint() ? asFormatted(CheckpointFacts::voters) : unset();
    }

    ValueHistory<Integer> kraftVersion() {
        return startsFromZeroCheckpoint() ? asFormatted(InitialState::kraftVersionOf) : unset();
    }

    /** A value that nothing has set yet if the log begins at offset 0. Otherwise it is unknown. */
    <T> ValueHistory<T> unset() {
        return beginsAtZero() ? known(Optional.empty(), Causes.logBegin()) : unknown();
    }

    /** Every feature that the log or a checkpoint names. Its history starts with the log, and not with its first record. */
    Set<String> featureNames() {
        Set<String> names = new HashSet<>(Set.of(LogState.METADATA_VERSION));
        events.only(Event.FeatureLevel.class).forEach(level -> names.add(level.name()));
        checkpoints.forEach(checkpoint -> names.addAll(checkpoint.features().keySet()));
        names.remove(KRAFT_VERSION);
        return names;
    }

    static Optional<Integer> kraftVersionOf(CheckpointFacts checkpoint) {
        return checkpoint.kraftVersion().isPresent() ? Optional.of(checkpoint.kraftVersion().getAsInt()) : Optional.empty();
    }

    /**
     * A controller that joins an upgraded static quorum has a zero checkpoint too. So it only counts if the node never started,
     * or if the quorum was dynamic from the beginning. In that case the first leader wrote kraft.version into the first batch.
     */
    private boolean startsFromZeroCheckpoint() {
        boolean neverStarted = held.isEmpty() && checkpoints.isEmpty();
        boolean bornDynamic = events.only(Event.KRaftVersion.class)
            .anyMatch(version -> version.level() > 0 && version.at().baseOffset() == 0);
        return neverStarted || beginsAtZero() && bornDynamic;
    }

    private boolean beginsAtZero() {
        return !held.isEmpty() && held.startOffset() == 0;
    }

    private <T> ValueHistory<T> asFormatted(Function<CheckpointFacts, Optional<T>> valueIn) {
        Optional<T> value = bootstrap.filter(CheckpointFacts::usable).flatMap(valueIn);
        return value.isPresent() ? known(value, Causes.zeroCheckpoint(bootstrap.get())) : unknown();
    }

    private <T> ValueHistory<T> known(Optional<T> value, Cause cause) {
        return new ValueHistory<>(held, new Step<>(-1, true, value, cause, cause));
    }

    private <T> ValueHistory<T> unknown() {
        Cause cause = Causes.missingFrom(-1);
        return new ValueHistory<>(held, new Step<>(-1, false, Optional.empty(), cause, cause));
    }
}
