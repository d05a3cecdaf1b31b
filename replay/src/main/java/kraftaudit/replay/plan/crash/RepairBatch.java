package kraftaudit.replay.plan.crash;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;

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

    /**
     * The broker epoch of the record before the signature. A controller is only released once all messages are saved, so this
     * tells a later audit which those were.
     */
    public static long noteOf(List<Step> rescues) {
        CRC32C note = new CRC32C();
        rescues.stream().filter(Step.Save.class::isInstance).map(Step.Save.class::cast)
            .map(save -> save.node() + " " + save.partition() + " " + save.from() + "\n").sorted()
            .forEach(line -> line.chars().forEach(note::update));
        return note.getValue();
    }

    /** Whether a log ends with a repair, so that no quorum has started from that log since. */
    public static boolean endsLogOf(CopyHistory copy) {
        return copy.state().events().only(Event.ProducerIds.class)
            .anyMatch(ids -> isSignature(ids) && ids.at().offset() == copy.held().endOffset() - 1);
    }

    /** Whether a log ends with a repair that the quorum went on without. */
    public static boolean isOvertaken(CaptureHistory cluster, CopyHistory copy) {
        return endsLogOf(copy) && cluster.main().filter(main -> !main.copies().contains(copy.id().name())).isPresent();
    }

    /** Whether a record is the last one of a repair. */
    public static boolean isSignature(Event.ProducerIds record) {
        return record.brokerId() < 0 && record.brokerEpoch() == SIGNATURE;
    }
}
