package kraftaudit.replay.plan.crash;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything that decides what a restart does to the messages of a cluster.
 *
 * @param nodes  by id: the voters, and every broker that has a replica
 * @param voters empty if they are unknown
 * @param saved  what a repair that no quorum has started from yet is known to have saved
 * @param lossAccepted the partitions in which the operator has taken the other way of a {@link Choice}
 */
public record ClusterAtEnd(SortedMap<Integer, Node> nodes, List<Integer> voters, List<Partition> partitions,
    List<Step.Save> saved, Set<String> lossAccepted) {
    public static final ClusterAtEnd UNKNOWN = new ClusterAtEnd(new TreeMap<>(), List.of(), List.of(), List.of(), Set.of());

    public ClusterAtEnd {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        voters = List.copyOf(voters);
        partitions = List.copyOf(partitions);
        saved = List.copyOf(saved);
        lossAccepted = Set.copyOf(lossAccepted);
    }

    public ClusterAtEnd withSaved(List<Step.Save> saves) {
        return new ClusterAtEnd(nodes, voters, partitions, saves, lossAccepted);
    }

    public ClusterAtEnd acceptingLossIn(Set<String> names) {
        return new ClusterAtEnd(nodes, voters, partitions, saved, names);
    }

    /** What became of a node's process. */
    public enum Process {
        RUNNING,
        STOPPED_CLEANLY,
        /** It began a controlled shutdown and was not copied, so its disks and its clean-shutdown files can be in any state. */
        STOPPED_UNSEEN,
        CRASHED,
        /** It runs without a quorum, and may have crashed before. If it has not, its logs can still be growing. */
        WAITING;

        public boolean mayHaveCrashed() {
            return this == CRASHED || this == WAITING;
        }
    }

    /** What a node's metadata log is good for. */
    public enum MetadataLog {
        /** It has everything that the node acknowledged, and the best log can continue it. */
        SOUND,
        /**
         * It is sound, but lacks records on which the leaders and ISRs here depend, and a quorum can form without them. They are
         * an earlier repair that has not reached every controller, or changes that were not committed before a crash.
         */
        LACKS_DECISIONS,
        /** A recovery stops the node and gives it a new log. */
        REPLACED,
        /** The best log can continue it, but it may be from an older disk, and so lack what the node acknowledged. */
        OLDER,
        /** It was not copied, or is damaged or new. */
        UNFIT,
        /** It knows committed records that the best log lacks. */
        AHEAD
    }

    /** What an earlier repair has left on a node, and a plan has to clear before the node starts. */
    public enum Trace {
        NONE,
        BLOCKED,
        /** It has a repair that the quorum went on without. If it starts, it wins the election, and every other node halts. */
        OVERTAKEN
    }

    /** @param unfenced whether the metadata shows the broker as running */
    public record Node(int id, Process process, boolean unfenced, MetadataLog metadataLog, Trace trace) {

        public boolean isRunning() {
            return process == Process.RUNNING;
        }
    }

    /**
     * One assigned replica.
     *
     * @param log                 empty if it was not examined, or not verified, or is still changing
     * @param intact              whether it still has everything that it acknowledged
     * @param missedUncleanLeader whether a leader that may lack committed records has taken over since its last batch
     */
    public record Replica(int broker, Optional<ReplicaLog> log, boolean intact, boolean missedUncleanLeader) {
    }

    /**
     * Records that a broker discards when it starts, whoever leads: those behind a hole, or in a folder that it deletes.
     *
     * @param committed those of them that a high watermark or an unclean election gives reason to keep in any case
     */
    public record Leftover(int broker, String folder, Offsets records, Offsets committed) {
    }

    /** One partition, with a replica for each assigned broker. */
    public record Partition(String name, String topic, Leadership leadership, int leaderEpoch, List<Replica> replicas,
        List<Leftover> leftovers) {
        public Partition {
            replicas = List.copyOf(replicas);
            leftovers = List.copyOf(leftovers);
        }

        public Replica replica(int broker) {
            for (Replica replica : replicas) {
                if (replica.broker() == broker) {
                    return replica;
                }
            }
            throw new NoSuchElementException(name + " has no replica on broker " + broker);
        }

        /** The replicas whose logs are known. */
        List<Replica> examined() {
            return replicas.stream().filter(replica -> replica.log().isPresent()).toList();
        }

        /** Whether every log is known and has the same records, with none left over. Then no election can cost anything. */
        boolean isAgreed() {
            for (Replica replica : replicas) {
                if (replica.log().isEmpty() || !replica.log().get().hasSameRecords(replicas.get(0).log().orElseThrow())) {
                    return false;
                }
            }
            return leftovers.isEmpty();
        }

        /** Whether a replica is certain to hold every record that the current branch has committed. */
        public boolean vouches(Replica replica) {
            return replica.intact()
                && (leadership.isr().contains(replica.broker()) || leadership.eligible().contains(replica.broker()));
        }

        /**
         * The records of a leftover that no replica can vouch against. After an unclean election the replicas in sync speak only
         * for the new branch, and the leftover can be all that remains of the old one.
         */
        Offsets mayBeCommitted(Leftover leftover) {
            return replicas.stream().anyMatch(Replica::missedUncleanLeader) ? leftover.records() : leftover.committed();
        }

        /** As after a recovery, which raises the leader epochs above those on the disks. */
        public Partition withRaisedEpoch() {
            return new Partition(name, topic, leadership, Integer.MAX_VALUE, replicas, leftovers);
        }

        public Partition with(int broker, ReplicaLog log, boolean intact) {
            return new Partition(name, topic, leadership, leaderEpoch, replicas.stream().map(replica -> replica.broker() != broker
                ? replica : new Replica(broker, Optional.of(log), intact, replica.missedUncleanLeader())).toList(), leftovers);
        }
    }

    /** Whether some nodes can elect a leader among themselves. They are assumed to if the voters are unknown. */
    public boolean isMajority(Collection<Integer> ids) {
        return voters.isEmpty() || voters.stream().filter(ids::contains).count() > voters.size() / 2;
    }

    /**
     * Whether a quorum can start with other leaders and ISRs than those here. The stopped controllers then have to be given the
     * best log before anything can be said about a start.
     */
    public boolean isUnsettled() {
        // A voter that runs without a quorum helps to form the next one, and can have come back with an empty disk.
        boolean quorumRuns = isMajority(running());
        List<Integer> forgetful = nodes.values().stream().filter(node -> !node.isRunning() || !quorumRuns)
            .filter(node -> node.metadataLog() == MetadataLog.UNFIT || node.metadataLog() == MetadataLog.OLDER)
            .map(Node::id).toList();
        boolean forgetfulMajority = !voters.isEmpty() && !partitions.isEmpty() && isMajority(forgetful);
        return !stoppedWith(MetadataLog.LACKS_DECISIONS).isEmpty() || forgetfulMajority;
    }

    /** The nodes on which an earlier repair has left something. */
    public List<Integer> withTraces() {
        return nodes.values().stream().filter(node -> node.trace() != Trace.NONE).map(Node::id).toList();
    }

    /** Whether the partitions depend on a quorum that stopped voters with unfit logs can form among themselves. */
    public boolean hasUnfitMajority() {
        return !voters.isEmpty() && !partitions.isEmpty() && isMajority(stoppedWith(MetadataLog.UNFIT));
    }

    private List<Integer> stoppedWith(MetadataLog log) {
        return nodes.values().stream().filter(node -> node.metadataLog() == log && !node.isRunning()).map(Node::id).toList();
    }

    public List<Integer> running() {
        return nodes.values().stream().filter(Node::isRunning).map(Node::id).toList();
    }

    public List<Integer> down() {
        return nodes.values().stream().filter(node -> !node.isRunning()).map(Node::id).toList();
    }

    /** Whether the leader in the metadata runs, so that no start elects another one. */
    public boolean isLed(Partition partition) {
        Node leader = nodes.get(partition.leadership().leader());
        return leader != null && leader.isRunning() && leader.unfenced();
    }
}
