package kraftaudit.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Map;
import java.util.TreeMap;

/** One log directory and the process that uses it. The first block of fields is on disk, the second in memory. */
final class Node {
    final int id;
    final int generation;
    final boolean controller;

    Log log = new Log();
    /** Complete checkpoints by end offset. */
    final TreeMap<Long, Checkpoint> checkpoints = new TreeMap<>();
    /** Checkpoints being written or downloaded. */
    final List<Checkpoint> parts = new ArrayList<>();
    /** Checkpoints that wait for deletion. */
    final List<Checkpoint> deleted = new ArrayList<>();
    /** Voters of the zero checkpoint. */
    Optional<Voters> zero = Optional.empty();
    int epoch;
    int leader = -1;
    int voted = -1;
    int votedGeneration;
    /** Version of quorum-state when it was last written. */
    int stateVersion;
    /** Ids in a quorum-state of version 0. */
    List<Integer> stateVoters = List.of();
    /** Bytes after the end of the log that a power loss left behind. */
    byte[] torn = {};
    /** Broker epoch in .kafka_cleanshutdown. */
    OptionalLong cleanShutdown = OptionalLong.empty();

    enum Role { UNATTACHED, FOLLOWER, CANDIDATE, LEADER, RESIGNED }

    boolean up = true;
    /** The end of its log at its last start. Kafka leaves a producer snapshot there, as it does when it rolls a segment. */
    long startedAt;
    Role role = Role.UNATTACHED;
    /** -1 if unknown. */
    long highWatermark = -1;
    /**
     * End of what the controller or broker has consumed from its raft client. It is never above a high watermark that the
     * node knew.
     */
    long consumed;
    /** Since 3.6, a controller becomes active only once the start of its epoch is committed. */
    boolean strong;
    /** Number of its configured endpoint. */
    int endpoint;
    /** When its disk was formatted, if that is not its first one. */
    long formatted;
    int group;
    boolean fetching;
    /** Number of its latest fetch. Responses to earlier ones are ignored. */
    int fetches;
    /** Its last fetch was lost, so an observer asks another node. */
    boolean seeking;
    /** The voter set for a candidate's election, and the nodes that voted for it. */
    Voters electorate;
    final List<Integer> votes = new ArrayList<>();
    Leadership leadership;
    Broker broker;
    /**
     * The controller that each of its channels talks to. A channel keeps its controller as long as that responds. -1 for
     * none.
     */
    final int[] contacts = {-1, -1};
    /** End of the checkpoint from which the state was loaded. */
    long loadedFrom;

    Node(int id, int generation, boolean controller) {
        this.id = id;
        this.generation = generation;
        this.controller = controller;
    }

    boolean leads() {
        return up && role == Role.LEADER;
    }

    /** The voter set that this node uses: that of the latest record, committed or not. */
    Voters voters(Cluster cluster) {
        return log.latestVoters().map(Map.Entry::getValue).orElse(cluster.fixedOf(this));
    }

    boolean isVoter(Cluster cluster) {
        return controller && voters(cluster).has(this);
    }

    /** The state below {@code end}, replayed from the newest checkpoint below it and then from the log. */
    State stateAt(long end) {
        Checkpoint base = Optional.ofNullable(checkpoints.floorEntry(end)).map(Map.Entry::getValue).orElse(null);
        State state = base == null ? new State() : base.state().copy();
        long from = base == null ? 0 : base.end();
        for (Batch batch : log.batches) {
            if (batch.base >= from && batch.end() <= end) {
                state.apply(batch);
            }
        }
        return state;
    }

    String name() {
        return (controller ? "node " : "broker ") + id + "'".repeat(generation - 1);
    }

    @Override
    public String toString() {
        return name() + " " + (up ? role : "down") + " epoch " + epoch + " log " + log.lineage() + " hw " + highWatermark
                + (leader >= 0 ? " leader " + leader : "") + (voted >= 0 ? " voted " + voted : "");
    }
}
