package kraftaudit.replay.copy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.RecordAt;

/**
 * Computes the state that the records of one log produce. All kinds of values follow the same rule: a record sets the value
 * from its offset on; a checkpoint sets it at its end offset - 1, if the log does not; and where the log has damage or a gap,
 * the value is unknown.
 */
public final class StateBuilder {
    private static final int FEATURE_LEVEL_KEY = 12;
    private static final int KRAFT_VERSION_KEY = -6;
    private static final int VOTERS_KEY = -7;

    private final HeldOffsets held;
    private final LogEvents events;
    private final List<CheckpointFacts> checkpoints;
    private final int clusterIdKey;
    private final List<Transaction> transactions = new ArrayList<>();

    private record Effective(LogState.Sourced sourced, Cause cause) {
    }

    private StateBuilder(HeldOffsets held, LogEvents events, List<CheckpointFacts> checkpoints, int clusterIdKey) {
        this.held = held;
        this.events = events;
        this.checkpoints = checkpoints.stream().filter(CheckpointFacts::usable)
            .sorted(Comparator.comparing(CheckpointFacts::id).thenComparing(CheckpointFacts::copy)).toList();
        this.clusterIdKey = clusterIdKey;
    }

    /**
     * @param events       events of the log, by offset
     * @param checkpoints  checkpoints with an end offset above 0, of copies with this log
     * @param bootstrap    zero checkpoint of the first leader, or of any copy if the leader's is missing
     * @param clusterIdKey api key of the profile
     */
    public static LogState build(HeldOffsets held, LogEvents events, List<CheckpointFacts> checkpoints,
                         Optional<CheckpointFacts> bootstrap, int clusterIdKey) {
        return new StateBuilder(held, events, checkpoints, clusterIdKey).state(bootstrap);
    }

    private LogState state(Optional<CheckpointFacts> bootstrap) {
        Map<String, List<Effective>> levels = new HashMap<>();
        List<Effective> effective = new ArrayList<>();
        // Sorted by feature in one pass, because a log can name thousands of features.
        for (Effective e : applyTransactions()) {
            (e.sourced().event() instanceof Event.FeatureLevel level
                ? levels.computeIfAbsent(level.name(), name -> new ArrayList<>()) : effective).add(e);
        }
        boolean bornDynamic = bornDynamic();
        Steps<VoterSet> voters = steps(
            first(bootstrap, bornDynamic, c -> c.voters()),
            changes(effective, VOTERS_KEY, e -> e instanceof Event.Voters v ? Optional.of(new VoterSet(v.voters()))
            : Optional.empty()),
            CheckpointFacts::voters);
        Steps<Integer> kraftVersion = steps(
            first(bootstrap, bornDynamic, c -> boxed(c.kraftVersion())),
            changes(effective, KRAFT_VERSION_KEY, e -> e instanceof Event.KRaftVersion v ? Optional.of(v.level())
            : Optional.empty()),
            c -> boxed(c.kraftVersion()));
        List<Effective> undecodable = effective.stream().filter(e -> e.sourced().event() instanceof Event.Undecodable).toList();
        // A record that cannot be decoded can belong to any feature.
        levels.values().forEach(records -> records.addAll(0, undecodable));
        Map<String, Steps<Integer>> features = new TreeMap<>();
        for (String name : featureNames()) {
            features.put(name, steps(logBegin(),
                changes(levels.getOrDefault(name, undecodable), FEATURE_LEVEL_KEY, e -> e instanceof Event.FeatureLevel f
                    ? Optional.of(f.level()) : Optional.empty()),
                c -> Optional.ofNullable(c.features().get(name))));
        }
        Steps<String> clusterId = steps(logBegin(),
            changes(effective, clusterIdKey, e -> e instanceof Event.ClusterId c ? Optional.of(c.clusterId()) : Optional.empty()),
            c -> c.clusterIds().isEmpty() ? Optional.empty() : Optional.of(c.clusterIds().get(c.clusterIds().size() - 1)));
        return new LogState(voters, kraftVersion, new TreeMap<>(features), clusterId, transactions, events);
    }

    private static Optional<Integer> boxed(OptionalInt value) {
        return value.isPresent() ? Optional.of(value.getAsInt()) : Optional.empty();
    }

    /** Feature names in the log and the checkpoints. kraft.version is a control record, never a data feature. */
    private Set<String> featureNames() {
        Set<String> names = new HashSet<>();
        events.only(Event.FeatureLevel.class).forEach(level -> names.add(level.name()));
        checkpoints.forEach(c -> names.addAll(c.features().keySet()));
        names.remove("kraft.version");
        names.add(LogState.METADATA_VERSION);
        return names;
    }

    // ---- the state before the first record ----

    private Cause boundary(Cause.Kind kind, long offset) {
        return new Cause(kind, "", new Place("", 0, 0), offset, -1, -1);
    }

    private <T> Step<T> logBegin() {
        boolean fromZero = !held.isEmpty() && held.startOffset() == 0;
        Cause cause = boundary(fromZero ? Cause.Kind.LOG_BEGIN : Cause.Kind.UNKNOWN, -1);
        return new Step<>(-1, fromZero, Optional.empty(), cause, cause);
    }

    /**
     * Whether the quorum was dynamic before its first record, so that its first leader wrote a KRaftVersionRecord into the
     * first batch. A zero checkpoint alone does not show this: a controller that joins an upgraded static quorum has one too.
     */
    private boolean bornDynamic() {
        return events.only(Event.KRaftVersion.class).anyMatch(v -> v.level() > 0 && v.at().baseOffset() == 0);
    }

    private <T> Step<T> first(Optional<CheckpointFacts> bootstrap, boolean bornDynamic,
        Function<CheckpointFacts, Optional<T>> value) {
        Step<T> begin = logBegin();
        boolean onlyFormatted = held.isEmpty() && checkpoints.isEmpty();
        if (!onlyFormatted && (!begin.known() || !bornDynamic)) {
            return begin;
        }
        Optional<T> recorded = bootstrap.filter(CheckpointFacts::usable).flatMap(value);
        if (recorded.isEmpty()) {
            Cause cause = boundary(Cause.Kind.UNKNOWN, -1);
            return new Step<>(-1, false, Optional.empty(), cause, cause);
        }
        CheckpointFacts facts = bootstrap.get();
        Cause cause = new Cause(Cause.Kind.ZERO_CHECKPOINT, facts.copy(),
            new Place(facts.file().name(), 0, facts.file().length()),
            -1, 0, facts.timestamp());
        return new Step<>(-1, true, recorded, cause, cause);
    }

    // ---- transactions ----

    /** What sets a value, in the order in which it takes effect. In a transaction that is at its end record, or never. */
    private List<Effective> applyTransactions() {
        List<Effective> effective = new ArrayList<>();
        List<LogState.Sourced> waiting = new ArrayList<>();
        Optional<Event.BeginTransaction> open = Optional.empty();
        List<EpochRange> gaps = held.gaps();
        int gap = 0;
        for (LogState.Sourced sourced : events) {
            Event event = sourced.event();
            while (gap < gaps.size() && gaps.get(gap).baseOffset() <= event.at().offset()) {
                if (open.isPresent()) {
                    close(open.get(), Optional.empty(), Transaction.Outcome.CUT_BY_UNKNOWN, waiting);
                    open = Optional.empty();
                }
                gap++;
            }
            if (event instanceof Event.BeginTransaction begin) {
                if (open.isPresent()) {
                    close(open.get(), Optional.empty(), Transaction.Outcome.BEGUN_AGAIN, waiting);
                }
                open = Optional.of(begin);
            } else if (event instanceof Event.EndTransaction && open.isPresent()) {
                Cause end = cause(sourced);
                for (LogState.Sourced one : waiting) {
                    if (setsValue(one.event())) {
                        effective.add(new Effective(one, end));
                    }
                }
                close(open.get(), Optional.of(event.at()), Transaction.Outcome.ENDED, waiting);
                open = Optional.empty();
            } else if (event instanceof Event.AbortTransaction && open.isPresent()) {
                close(open.get(), Optional.of(event.at()), Transaction.Outcome.ABORTED, waiting);
                open = Optional.empty();
            } else if (open.isPresent() && isData(event)) {
                waiting.add(sourced);
            } else if (setsValue(event)) {
                effective.add(new Effective(sourced, cause(sourced)));
            }
        }
        if (open.isPresent()) {
            close(open.get(), Optional.empty(),
                gap < gaps.size() ? Transaction.Outcome.CUT_BY_UNKNOWN : Transaction.Outcome.OPEN_AT_LOG_END, waiting);
        }
        return effective;
    }

    private void close(Event.BeginTransaction begin, Optional<RecordAt> end, Transaction.Outcome outcome,
        List<LogState.Sourced> waiting) {
        List<Event> inside = new ArrayList<>(waiting.size());
        waiting.forEach(sourced -> inside.add(sourced.event()));
        transactions.add(new Transaction(begin, end, outcome, inside));
        waiting.clear();
    }

    /** Whether one of the values here can depend on an event. A log can have a million others. */
    private static boolean setsValue(Event event) {
        return event instanceof Event.Voters || event instanceof Event.KRaftVersion || event instanceof Event.FeatureLevel
            || event instanceof Event.ClusterId || event instanceof Event.Undecodable;
    }

    private static boolean isData(Event event) {
        return !(event instanceof Event.LeaderChange || event instanceof Event.KRaftVersion || event instanceof Event.Voters
            || event instanceof Event.SnapshotHeader || event instanceof Event.SnapshotFooter
            || event instanceof Event.UnknownControl
            || event instanceof Event.Undecodable);
    }

    // ---- one kind of value ----

    private <T> List<Step<T>> changes(List<Effective> effective, int key, Function<Event, Optional<T>> value) {
        List<Step<T>> changes = new ArrayList<>();
        for (Effective e : effective) {
            Event event = e.sourced().event();
            Optional<T> written = value.apply(event);
            if (written.isPresent()) {
                changes.add(new Step<>(e.cause().offset(), true, written, e.cause(), cause(e.sourced())));
            } else if (event instanceof Event.Undecodable undecodable && hides(undecodable, key)) {
                Cause unknown = new Cause(Cause.Kind.UNKNOWN, e.sourced().copy(), event.at().place(), event.at().offset(),
                    event.at().epoch(), event.at().timestamp());
                changes.add(new Step<>(event.at().offset(), false, Optional.empty(), unknown, unknown));
            }
        }
        return changes;
    }

    /** Whether a record that cannot be decoded may have had this key. Without a readable key, any data record may have. */
    private static boolean hides(Event.Undecodable undecodable, int key) {
        return undecodable.apiKey().isPresent() ? undecodable.apiKey().getAsInt() == key : key >= 0;
    }

    private static Cause cause(LogState.Sourced sourced) {
        RecordAt at = sourced.event().at();
        return new Cause(Cause.Kind.RECORD, sourced.copy(), at.place(), at.offset(), at.epoch(), at.timestamp());
    }

    /** Merges records, checkpoints and gaps into steps. */
    private <T> Steps<T> steps(Step<T> first, List<Step<T>> changes, Function<CheckpointFacts, Optional<T>> recorded) {
        List<Step<T>> all = new ArrayList<>(changes);
        for (EpochRange gap : held.gaps()) {
            Cause cause = boundary(Cause.Kind.UNKNOWN, gap.baseOffset());
            all.add(new Step<>(gap.baseOffset(), false, Optional.empty(), cause, cause));
        }
        all.sort(Comparator.comparingLong(Step::offset));
        Steps.Builder<T> steps = new Steps.Builder<>(first);
        int next = 0;
        for (CheckpointFacts checkpoint : checkpoints) {
            long at = checkpoint.id().endOffset() - 1;
            while (next < all.size() && all.get(next).offset() <= at) {
                add(steps, all.get(next++));
            }
            boolean ahead = held.isEmpty() || at >= held.endOffset();
            // If two copies have the same checkpoint, it counts once: what is unknown after the first does not become known
            // through the second.
            boolean passed = steps.last().offset() > at;
            if (!passed && (!steps.last().known() || ahead && steps.last().offset() < at)) {
                seed(steps, checkpoint, at, recorded.apply(checkpoint));
            }
        }
        while (next < all.size()) {
            add(steps, all.get(next++));
        }
        return steps.build();
    }

    private static <T> void add(Steps.Builder<T> steps, Step<T> change) {
        if (change.known() || steps.last().known()) {
            steps.add(change);
        }
    }

    /**
     * The first offset from which the value was already what a checkpoint says at {@code at}. No record between the last step
     * and the checkpoint sets it. So the value was in force as far back as the log holds every offset, and even before the
     * first of them.
     */
    private long sameSince(Step<?> last, long at) {
        List<EpochRange> ranges = held.ranges();
        long from = at;
        for (int i = ranges.size() - 1; i >= 0; i--) {
            if (ranges.get(i).baseOffset() <= from && from < ranges.get(i).endOffset()) {
                from = ranges.get(i).baseOffset() - 1;
            }
        }
        return last.known() ? at : Math.max(last.offset(), Math.min(at, from));
    }

    private <T> void seed(Steps.Builder<T> steps, CheckpointFacts checkpoint, long at, Optional<T> value) {
        Cause cause = new Cause(Cause.Kind.CHECKPOINT, checkpoint.copy(),
            new Place(checkpoint.file().name(), 0, checkpoint.file().length()),
            at, checkpoint.id().epoch(), checkpoint.timestamp());
        if (steps.last().known() && !held.isEmpty() && held.endOffset() < at) {
            Cause end = boundary(Cause.Kind.UNKNOWN, held.endOffset());
            steps.add(new Step<>(held.endOffset(), false, Optional.empty(), end, end));
        }
        steps.add(new Step<>(sameSince(steps.last(), at), true, value, cause, cause));
        if (held.epochAt(at + 1).isEmpty()) {
            Cause end = boundary(Cause.Kind.UNKNOWN, at + 1);
            steps.add(new Step<>(at + 1, false, Optional.empty(), end, end));
        }
    }
}
