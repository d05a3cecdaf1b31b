package kraftaudit.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.LogState;

/**
 * The registrations of controllers and brokers on a branch. If the log does not reach back to offset 0, they begin with the
 * newest checkpoint.
 *
 * @param all     in the order of their records, including those that were replaced or removed
 * @param current those in force at the end of the log
 * @param whyNot  why the state is not known up to the end of the log; empty if it is
 */
public record Registrations(List<Registration> all, List<Registration> current, String whyNot) {
    /** Until the end of the log. */
    static final long OPEN = Long.MAX_VALUE;

    public Registrations {
        all = List.copyOf(all);
        current = List.copyOf(current);
    }

    /**
     * One registration.
     *
     * @param controller whether it is a controller's; otherwise it is a broker's
     * @param copy       the copy that holds its record
     * @param at         its record
     * @param logged     whether the record is in the log; otherwise it is in the checkpoint that ends after {@code from}
     * @param from       log offset from which it counts
     * @param to         offset of the record that replaces or removes it, or {@link #OPEN}
     */
    public record Registration(boolean controller, int node, String copy, RecordAt at, boolean logged, long from, long to,
        List<Endpoint> endpoints, Map<String, VersionRange> features) {
        /** Its record. */
        public Where where() {
            return logged ? Where.record(copy, at) : Where.inCheckpoint(copy, at);
        }

        /** Its record, such as {@code at offset 31}. */
        public String source() {
            return logged ? "at offset " + from : "in the checkpoint that ends at " + (from + 1);
        }

        /** Whether it is in force at the end of the log. */
        public boolean current() {
            return to == OPEN;
        }

        /** Such as {@code controller 9}. */
        public String subject() {
            return (controller ? "controller " : "broker ") + node;
        }

        private Registration until(long offset) {
            return new Registration(controller, node, copy, at, logged, from, offset, endpoints, features);
        }
    }

    /** The registration of a controller in force at the end of the log. */
    public Optional<Registration> controller(int id) {
        return current.stream().filter(r -> r.controller() && r.node() == id).findFirst();
    }

    /** The registrations on a branch. */
    public static Registrations of(CaptureHistory cluster, Branch branch) {
        boolean whole = branch.held().startOffset() == 0 && !branch.held().isEmpty() && branch.held().gaps().isEmpty();
        Optional<CheckpointFacts> base = whole ? Optional.empty() : newest(cluster, branch);
        long from = whole ? 0 : base.map(c -> c.id().endOffset()).orElse(0L);
        boolean goesOn = branch.held().endOffset() <= from || branch.held().epochAt(from).isPresent()
            && branch.held().gaps().stream().noneMatch(gap -> gap.endOffset() > from);
        if (!whole && (base.isEmpty() || !goesOn)) {
            return new Registrations(List.of(), List.of(), "the log is not all here");
        }
        Folding folding = new Folding();
        base.ifPresent(checkpoint -> checkpoint.scan().orElseThrow().events().forEach(event ->
            folding.add(event, checkpoint.copy(), false, from - 1)));
        int ofCheckpoint = folding.all.size();
        for (LogState.Sourced sourced : branch.state().events().of(Event.RegisterController.class, Event.RegisterBroker.class,
            Event.UnregisterController.class, Event.UnregisterBroker.class)) {
            long offset = sourced.event().at().offset();
            if (offset >= from) {
                folding.add(sourced.event(), sourced.copy(), true, offset);
            }
        }
        // Only those of a checkpoint are not yet in order.
        folding.all.subList(0, ofCheckpoint).sort(Comparator.comparing(Registration::controller)
            .thenComparingInt(Registration::node));
        return new Registrations(folding.all, folding.all.stream().filter(Registration::current).toList(), "");
    }

    private static Optional<CheckpointFacts> newest(CaptureHistory cluster, Branch branch) {
        return cluster.copies().stream().filter(r -> branch.copies().contains(r.id().name()))
            .flatMap(r -> r.checkpoints().stream())
            .filter(CheckpointFacts::usable).max(Comparator.comparing(CheckpointFacts::id));
    }

    private record Key(boolean controller, int node) {
        /** Written by hand: the method that a record generates costs a short run milliseconds. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Key that && controller == that.controller && node == that.node;
        }

        @Override
        public int hashCode() {
            return 31 * Boolean.hashCode(controller) + node;
        }
    }

    private static final class Folding {
        private final List<Registration> all = new ArrayList<>();
        /** Where in the list the registrations in force are. */
        private final Map<Key, Integer> open = new HashMap<>();

        void add(Event event, String copy, boolean logged, long offset) {
            if (event instanceof Event.RegisterController c) {
                begin(new Registration(true, c.controllerId(), copy, c.at(), logged, offset, OPEN, c.endpoints(), c.features()));
            } else if (event instanceof Event.RegisterBroker b) {
                begin(new Registration(false, b.brokerId(), copy, b.at(), logged, offset, OPEN, b.endpoints(), b.features()));
            } else if (event instanceof Event.UnregisterController c) {
                end(new Key(true, c.controllerId()), offset);
            } else if (event instanceof Event.UnregisterBroker b) {
                end(new Key(false, b.brokerId()), offset);
            }
        }

        private void begin(Registration registration) {
            Key key = new Key(registration.controller(), registration.node());
            end(key, registration.from());
            open.put(key, all.size());
            all.add(registration);
        }

        private void end(Key key, long offset) {
            Integer before = open.remove(key);
            if (before != null) {
                all.set(before, all.get(before).until(offset));
            }
        }
    }
}
