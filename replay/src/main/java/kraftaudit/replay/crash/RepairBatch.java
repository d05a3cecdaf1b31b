package kraftaudit.replay.crash;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import kraftaudit.reader.event.Event;

/**
 * The metadata records that let only complete replicas lead.
 *
 * @param elections by the name of the partition
 * @param topics    those for which unclean election is switched off
 */
public record RepairBatch(SortedMap<String, Election> elections, SortedSet<String> topics) {
    public static final RepairBatch NONE = new RepairBatch(new TreeMap<>(), new TreeSet<>());
    /** A repair ends with a ProducerIdsRecord of no broker, with "repair" in ASCII as its broker epoch. Kafka ignores that. */
    public static final long SIGNATURE = 0x726570616972L;

    public RepairBatch {
        elections = Collections.unmodifiableSortedMap(new TreeMap<>(elections));
        topics = Collections.unmodifiableSortedSet(new TreeSet<>(topics));
    }

    /**
     * The new ISR of a partition. Its first member is the leader.
     *
     * @param clearsEligible whether the eligible leader replicas and the last known leader are forgotten
     */
    public record Election(List<Integer> isr, boolean clearsEligible) {
        public Election {
            isr = List.copyOf(isr);
        }

        public int leader() {
            return isr.get(0);
        }
    }

    public boolean isEmpty() {
        return elections.isEmpty();
    }

    /** Who leads a partition, and who may, once the controllers have replayed the batch. */
    Leadership applyTo(ClusterAtEnd.Partition partition) {
        Leadership old = partition.leadership();
        Leadership.Rules rules = new Leadership.Rules(old.rules().elr(), old.rules().minIsr(),
            old.rules().unclean() && !topics.contains(partition.topic()));
        Election election = elections.get(partition.name());
        if (election == null) {
            return new Leadership(old.replicas(), old.isr(), old.eligible(), old.lastKnown(), old.leader(), rules);
        }
        return new Leadership(old.replicas(), new HashSet<>(election.isr()),
            election.clearsEligible() ? Set.of() : old.eligible(), election.clearsEligible() ? Leadership.NONE : old.lastKnown(),
            election.leader(), rules);
    }

    /** Whether a record is the last one of a repair. */
    public static boolean isSignature(Event.ProducerIds record) {
        return record.brokerId() < 0 && record.brokerEpoch() == SIGNATURE;
    }
}
