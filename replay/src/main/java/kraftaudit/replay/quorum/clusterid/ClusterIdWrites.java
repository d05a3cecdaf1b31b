package kraftaudit.replay.quorum.clusterid;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.copy.Transaction;

/** The ClusterIdRecords of a log that take effect, and how they relate to its metadata.version records. */
public final class ClusterIdWrites {
    private final LogState state;
    /** A cache of {@link #lastLevel}, since a batch can have thousands of records. */
    private final Map<Long, Long> lastLevels = new HashMap<>();
    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final List<LogState.Sourced> applied = new ArrayList<>();
    /** Base offsets of batches, and begin offsets of transactions, with ids that take effect. */
    private final Set<Long> idBatches = new HashSet<>();
    private final Set<Long> idTransactions = new HashSet<>();

    public ClusterIdWrites(LogState state) {
        this.state = state;
        for (LogState.Sourced sourced : state.events().of(Event.ClusterId.class, Event.LeaderChange.class)) {
            RecordAt at = sourced.event().at();
            switch (sourced.event()) {
                case Event.ClusterId _ -> {
                    Optional<Transaction> transaction = transaction(at);
                    if (transaction.map(t -> t.outcome() == Transaction.Outcome.ENDED).orElse(true)) {
                        applied.add(sourced);
                        transaction.ifPresentOrElse(t -> idTransactions.add(t.begin().at().offset()),
                            () -> idBatches.add(at.baseOffset()));
                    }
                }
                case Event.LeaderChange change -> leaders.putIfAbsent(at.epoch(), change.leaderId());
                case Event.Control _, Event.FeatureLevel _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                    Event.Unusable _ -> { }
            }
        }
    }

    /** The records that take effect, by offset. Those in transactions that were aborted, cut or left open do not. */
    public List<LogState.Sourced> applied() {
        return List.copyOf(applied);
    }

    /** The node that wrote a record: the leader of its epoch, if there is a LeaderChange record. */
    public OptionalInt writer(RecordAt at) {
        Integer leader = leaders.get(at.epoch());
        return leader == null ? OptionalInt.empty() : OptionalInt.of(leader);
    }

    /** The level after everything was applied that was appended together with a record: its transaction or its batch. */
    public Step<Integer> levelBeside(RecordAt at) {
        long until = transaction(at).flatMap(Transaction::end).map(RecordAt::offset).orElse(at.offset());
        return level().at(Math.max(until, lastLevels.computeIfAbsent(at.baseOffset(), this::lastLevel)));
    }

    /** The offset of the last metadata.version record in a batch, or -1. Those in transactions are ignored. */
    private long lastLevel(long baseOffset) {
        return levels(baseOffset, at -> at.baseOffset() == baseOffset).filter(at -> transaction(at).isEmpty())
            .mapToLong(RecordAt::offset).max().orElse(-1);
    }

    /** The metadata.version records from an offset on, as long as a condition holds. */
    private Stream<RecordAt> levels(long from, Predicate<RecordAt> within) {
        return state.events().from(from).stream().map(LogState.Sourced::event)
            .takeWhile(event -> within.test(event.at()))
            .filter(event -> event instanceof Event.FeatureLevel level && level.name().equals(LogState.METADATA_VERSION))
            .map(Event::at);
    }

    public Steps<Integer> level() {
        return state.metadataVersion();
    }

    /** Whether a ClusterIdRecord that takes effect was appended together with a level: in the same transaction or batch. */
    public boolean isBeside(RecordAt level) {
        Optional<Transaction> in = transaction(level);
        return in.isPresent() ? idTransactions.contains(in.get().begin().at().offset()) : idBatches.contains(level.baseOffset());
    }

    /** The transaction that contains a record. Begin and end records belong to none. */
    private Optional<Transaction> transaction(RecordAt at) {
        List<Transaction> all = state.transactions();
        int next = Sorted.first(all.size(), i -> all.get(i).begin().at().offset() >= at.offset());
        return next == 0 ? Optional.empty() : Optional.of(all.get(next - 1)).filter(t -> holds(t, at.offset()));
    }

    private static boolean holds(Transaction transaction, long offset) {
        List<Event> held = transaction.held();
        int index = Sorted.first(held.size(), i -> held.get(i).at().offset() >= offset);
        return index < held.size() && held.get(index).at().offset() == offset;
    }

    /** The metadata.version record that caused a step. */
    public Optional<RecordAt> levelRecord(Step<Integer> step) {
        return levels(step.record().offset(), at -> at.offset() == step.record().offset()).findFirst();
    }

    /**
     * A range of offsets in which metadata.version supports the record.
     *
     * @param from   step that begins it
     * @param before the previous step; unknown if the beginning is not in the files
     * @param end    exclusive offset
     * @param open   whether it continues to the end of the log
     */
    public record Support(Step<Integer> from, Optional<Step<Integer>> before, long end, boolean open) {
        public int level() {
            return from.value().orElseThrow();
        }

        /** Whether the files show how the level was raised from one that does not support the record. */
        public boolean begins() {
            return before.isEmpty() || before.get().known();
        }
    }

    /** All ranges of support, in order. */
    List<Support> supports(int firstLevel, long logEnd) {
        List<Support> supports = new ArrayList<>();
        if (level() == null) {
            return supports;
        }
        Step<Integer> from = null;
        Optional<Step<Integer>> before = Optional.empty();
        Step<Integer> last = null;
        for (Step<Integer> step : level().steps()) {
            boolean supported = step.known() && step.value().isPresent() && step.value().get() >= firstLevel;
            if (supported && from == null) {
                from = step;
                before = Optional.ofNullable(last);
            } else if (!supported && from != null) {
                supports.add(new Support(from, before, step.offset(), false));
                from = null;
            }
            last = step;
        }
        if (from != null) {
            supports.add(new Support(from, before, Math.max(logEnd, from.offset() + 1), true));
        }
        return supports;
    }
}
