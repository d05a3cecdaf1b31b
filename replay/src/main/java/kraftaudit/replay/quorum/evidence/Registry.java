package kraftaudit.replay.quorum.evidence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.LogEvents;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.quorum.evidence.Registrations.Registration;
import kraftaudit.replay.state.StateFold;

/**
 * Follows the registrations of brokers and controllers along a log. It needs only the events of the scan, so it reads no file.
 * Where records are missing, the next checkpoint says who is registered, as it does for {@link StateFold}.
 */
public final class Registry {
    private static final int REGISTER_BROKER = 0;

    private final HeldOffsets held;
    private final List<EpochRange> gaps;
    private final List<LogState.Sourced> events;
    private final List<CheckpointFacts> checkpoints;
    private final List<Registration> all = new ArrayList<>();
    private final Map<Integer, Node> controllers = new TreeMap<>();
    private final Map<Integer, Node> brokers = new TreeMap<>();
    /** Only of brokers for which the records since the last gap show it. */
    private final Map<Integer, Boolean> fenced = new HashMap<>();
    private long position;
    private int nextEvent;
    private boolean complete;
    /** Records below this offset may have been overtaken by one that is missing or cannot be decoded; -1 if none is. */
    private long doubtedBelow = -1;

    /** The last known registration of a node, and its index among all. */
    private record Node(int index, long epoch, DirectoryId incarnation, long seenAt) {
    }

    /** A broker's registration, with the epoch that later records about the broker have to carry. */
    public record Broker(Registration registration, long epoch) {
    }

    private Registry(HeldOffsets held, LogEvents events, List<CheckpointFacts> checkpoints) {
        this.held = held;
        this.gaps = held.gaps();
        this.events = events.of(Event.RegisterController.class, Event.UnregisterController.class, Event.RegisterBroker.class,
            Event.UnregisterBroker.class, Event.BrokerRegistrationChange.class, Event.FenceBroker.class,
            Event.UnfenceBroker.class, Event.Undecodable.class, Event.UnknownRecord.class);
        this.checkpoints = checkpoints;
        this.position = held.startOffset();
        this.complete = position == 0 && !held.isEmpty();
    }

    /** At the beginning of a branch. */
    public static Registry of(CaptureHistory cluster, Branch branch) {
        return new Registry(branch.held(), branch.state().events(), StateFold.checkpointsOf(cluster, branch));
    }

    /** At the beginning of one copy, without the help of others. */
    public static Registry of(CopyHistory copy) {
        return new Registry(copy.held(), copy.state().events(), copy.checkpoints().stream().filter(CheckpointFacts::usable)
            .sorted(Comparator.comparing(CheckpointFacts::id)).toList());
    }

    /** Moves on to a high watermark, or as far as the log and the checkpoints go. */
    public Registry advance(long end) {
        while (true) {
            if (!complete) {
                checkpointFrom(position).filter(next -> next.id().endOffset() == position).ifPresent(this::restore);
            }
            long heldUntil = heldUntil(position);
            boolean inGap = heldUntil <= position;
            long checkpoint = complete && !inGap ? Long.MAX_VALUE
                : checkpointFrom(position + 1).map(next -> next.id().endOffset()).orElse(Long.MAX_VALUE);
            long stop = Math.min(checkpoint, !inGap ? heldUntil
                : position < held.endOffset() ? held.atOrAbove(position).baseOffset() : Long.MAX_VALUE);
            if (position >= end || stop == Long.MAX_VALUE || stop <= position) {
                return this;
            }
            position = Math.min(stop, end);
            if (inGap) {
                complete = false;
                doubt(position);
            }
            while (nextEvent < events.size() && events.get(nextEvent).event().at().offset() < position) {
                LogState.Sourced next = events.get(nextEvent++);
                take(next.event(), next.copy(), true, next.event().at().offset());
            }
        }
    }

    /** The exclusive end of the records that follow an offset without a gap; not above the offset if it is not held. */
    private long heldUntil(long offset) {
        if (offset < held.startOffset()) {
            return offset;
        }
        int gap = Sorted.first(gaps.size(), i -> gaps.get(i).endOffset() > offset);
        return gap < gaps.size() ? gaps.get(gap).baseOffset() : held.endOffset();
    }

    private Optional<CheckpointFacts> checkpointFrom(long offset) {
        return CheckpointFacts.firstFrom(checkpoints, offset);
    }

    private void doubt(long below) {
        doubtedBelow = below;
        fenced.clear();
    }

    /** A registration that the log has shown keeps its record. */
    private void restore(CheckpointFacts checkpoint) {
        List<Event> registered = checkpoint.scan().orElseThrow().events().stream()
            .filter(event -> event instanceof Event.RegisterBroker || event instanceof Event.RegisterController)
            .sorted(Comparator.comparing((Event event) -> event instanceof Event.RegisterController)
                .thenComparingInt(event -> event instanceof Event.RegisterBroker broker ? broker.brokerId()
                    : ((Event.RegisterController) event).controllerId())).toList();
        fenced.clear();
        registered.forEach(event -> take(event, checkpoint.copy(), false, position - 1));
        for (Map<Integer, Node> nodes : List.of(brokers, controllers)) {
            List.copyOf(nodes.keySet()).stream().filter(id -> nodes.get(id).seenAt() < position)
                .forEach(id -> end(nodes.remove(id), position - 1));
        }
        complete = true;
        doubtedBelow = -1;
    }

    private void take(Event event, String copy, boolean logged, long offset) {
        switch (event) {
            case Event.RegisterController c -> {
                begin(controllers, new Registration(true, c.controllerId(), copy, c.at(), logged, offset, Registrations.OPEN,
                    c.endpoints(), c.features()), 0, c.incarnationId());
            }
            case Event.RegisterBroker b -> {
                begin(brokers, new Registration(false, b.brokerId(), copy, b.at(), logged, offset, Registrations.OPEN,
                    b.endpoints(), b.features()), b.brokerEpoch(), b.incarnationId());
                fenced.put(b.brokerId(), b.fenced());
            }
            case Event.UnregisterController c -> end(controllers.remove(c.controllerId()), offset);
            case Event.UnregisterBroker b -> {
                end(brokers.remove(b.brokerId()), offset);
                fenced.put(b.brokerId(), true);
            }
            case Event.Undecodable bad -> {
                if (bad.apiKey().orElse(REGISTER_BROKER) == REGISTER_BROKER) {
                    doubtedBelow = offset + 1;
                }
            }
            case Event.UnknownRecord unknown when unknown.apiKey() == REGISTER_BROKER -> doubtedBelow = offset + 1;
            case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.BrokerRegistrationChange _, Event.FenceBroker _,
                Event.UnfenceBroker _, Event.ProducerIds _, Event.UnknownRecord _, Event.Lookalike _, Event.FirstOfType _ -> {
                Fencing.of(event).filter(one -> !knowsAllBrokers() || brokers.containsKey(one.broker()))
                    .ifPresent(one -> fenced.put(one.broker(), one.after()));
            }
        }
    }

    private void begin(Map<Integer, Node> nodes, Registration registration, long epoch, DirectoryId incarnation) {
        Node old = nodes.get(registration.node());
        boolean same = !registration.logged() && old != null && old.epoch() == epoch && old.incarnation().equals(incarnation);
        if (!same) {
            end(old, registration.from());
            all.add(registration);
        }
        nodes.put(registration.node(), new Node(same ? old.index() : all.size() - 1, epoch, incarnation,
            registration.logged() ? registration.from() : position));
    }

    /** If records are missing since it was last seen, the first of them may have ended it. */
    private void end(Node node, long offset) {
        if (node != null) {
            all.set(node.index(), all.get(node.index()).until(Math.min(offset, Math.max(node.seenAt(),
                heldUntil(node.seenAt())))));
        }
    }

    /** Whether no record is missing since the log's beginning or a checkpoint. */
    public boolean isComplete() {
        return complete;
    }

    /** Whether a broker without a {@link #broker registration} here is certainly not registered. */
    public boolean knowsAllBrokers() {
        return complete && doubtedBelow < 0;
    }

    /** The registration that is certainly in force. */
    public Optional<Broker> broker(int id) {
        Node node = brokers.get(id);
        return node == null || node.seenAt() < doubtedBelow ? Optional.empty()
            : Optional.of(new Broker(all.get(node.index()), node.epoch()));
    }

    /** All so far. Those that are {@link Registration#current} may have ended in a gap, unless this {@link #isComplete}. */
    public List<Registration> registrations() {
        return List.copyOf(all);
    }

    /** The brokers that are known not to be fenced, by id. Before the oldest checkpoint, the next record about each shows it. */
    public List<Integer> unfenced() {
        Map<Integer, Boolean> known = new TreeMap<>(fenced);
        if (!complete) {
            Optional<CheckpointFacts> next = checkpointFrom(position).filter(one -> one.id().endOffset() <= heldUntil(position));
            long end = next.map(one -> one.id().endOffset()).orElse(heldUntil(position));
            boolean sound = true;
            for (int i = nextEvent; sound && i < events.size() && events.get(i).event().at().offset() < end; i++) {
                sound = !(events.get(i).event() instanceof Event.Unusable);
                Fencing.of(events.get(i).event()).ifPresent(one -> known.putIfAbsent(one.broker(), !one.wasUnfenced()));
            }
            for (Event event : sound && next.isPresent() ? next.get().scan().orElseThrow().events() : List.<Event>of()) {
                Fencing.of(event).ifPresent(one -> known.putIfAbsent(one.broker(), one.after()));
            }
        }
        return known.keySet().stream().filter(id -> !known.get(id)).toList();
    }

    /**
     * What a record says about the fencing of a broker.
     *
     * @param wasUnfenced whether the controller writes such a record only for a broker that is not fenced
     * @param after       whether the broker is fenced, or gone, afterwards
     */
    private record Fencing(int broker, boolean wasUnfenced, boolean after) {
        static Optional<Fencing> of(Event event) {
            Fencing found = null;
            switch (event) {
                case Event.RegisterBroker r -> found = new Fencing(r.brokerId(), false, r.fenced());
                case Event.UnregisterBroker u -> found = new Fencing(u.brokerId(), false, true);
                case Event.FenceBroker f -> found = new Fencing(f.brokerId(), true, true);
                case Event.UnfenceBroker u -> found = new Fencing(u.brokerId(), false, false);
                case Event.BrokerRegistrationChange c when c.fenced() != 0 || c.controlledShutdown() > 0 -> {
                    found = new Fencing(c.brokerId(), c.fenced() >= 0, c.fenced() > 0);
                }
                case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.BrokerRegistrationChange _,
                    Event.ProducerIds _, Event.OfController _, Event.Unusable _ -> { }
            }
            return Optional.ofNullable(found);
        }
    }
}
