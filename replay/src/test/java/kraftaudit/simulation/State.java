package kraftaudit.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import kraftaudit.written.DataValues;
import org.apache.kafka.common.Uuid;

/** The part of a controller's or broker's metadata that matters for the commit rules. */
final class State {
    /** 0 for none. */
    int level;
    boolean open;
    long nextProducerId;
    final Map<Integer, Registration> brokers = new TreeMap<>();
    /** The latest record of each topic, of each controller and of the producer ids. A checkpoint repeats them as they are. */
    private final Map<String, Entry.OfData> others = new TreeMap<>();
    private State before;

    /** @param at offset of the record, or last offset of the checkpoint from which it was loaded */
    record Registration(int broker, long epoch, long at, long incarnation, boolean fenced, boolean stopping,
        List<Uuid> directories) {
    }

    State copy() {
        State copy = new State();
        copy.level = level;
        copy.open = open;
        copy.nextProducerId = nextProducerId;
        copy.brokers.putAll(brokers);
        copy.others.putAll(others);
        copy.before = before;
        return copy;
    }

    /** The state without the records of a transaction that is still open. */
    State published() {
        return open ? before : this;
    }

    void apply(Batch batch) {
        long offset = batch.base;
        for (Entry entry : batch.entries) {
            apply(offset, entry);
            offset++;
        }
    }

    private void apply(long offset, Entry entry) {
        if (entry instanceof Entry.Level e) {
            level = e.level();
        } else if (entry instanceof Entry.Begin) {
            before = copy();
            open = true;
        } else if (entry instanceof Entry.End) {
            open = false;
            before = null;
        } else if (entry instanceof Entry.Abort) {
            level = before.level;
            nextProducerId = before.nextProducerId;
            brokers.clear();
            brokers.putAll(before.brokers);
            others.clear();
            others.putAll(before.others);
            open = false;
            before = null;
        } else if (entry instanceof Entry.RegisterBroker e) {
            brokers.put(e.broker(), new Registration(e.broker(), e.epoch(), offset, e.incarnation(), e.fenced(), false,
                List.of()));
        } else if (entry instanceof Entry.ProducerIds e) {
            nextProducerId = e.next();
            others.put("producer ids", e);
        } else if (entry instanceof Entry.Topic e) {
            others.put("topic " + e.number(), e);
        } else if (entry instanceof Entry.RegisterController e) {
            others.put("controller " + e.controller(), e);
        } else if (entry instanceof Entry.Unregister e) {
            brokers.remove(e.broker());
        } else if (entry instanceof Entry.BrokerChange e && brokers.containsKey(e.broker())) {
            Registration r = brokers.get(e.broker());
            boolean fenced = switch (e.what()) {
                case FENCE, OLD_FENCE -> true;
                case UNFENCE, OLD_UNFENCE -> false;
                default -> r.fenced();
            };
            brokers.put(e.broker(), new Registration(r.broker(), r.epoch(), r.at(), r.incarnation(), fenced,
                r.stopping() || e.what() == Entry.BrokerChange.What.SHUTDOWN,
                e.what() == Entry.BrokerChange.What.DIRECTORIES ? List.of(e.directory()) : r.directories()));
        }
    }

    /** This state, as if loaded from a checkpoint that ends at {@code end}. */
    State loadedFrom(long end) {
        State loaded = copy();
        loaded.brokers.replaceAll((id, r) -> new Registration(id, r.epoch(), end - 1, r.incarnation(), r.fenced(), r.stopping(),
            r.directories()));
        return loaded;
    }

    /** The data records for a checkpoint of this state. */
    byte[][] values() {
        List<byte[]> values = new ArrayList<>();
        if (level > 0) {
            values.add(DataValues.metadataVersion(level));
        }
        for (Registration r : brokers.values()) {
            values.add(DataValues.registerBroker(r.broker(), r.epoch(), new Uuid(88, 100 + r.incarnation()), r.fenced(),
                r.stopping(), r.directories()));
        }
        others.values().forEach(entry -> values.add(entry.value()));
        return values.toArray(byte[][]::new);
    }
}
