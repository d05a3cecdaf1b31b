package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionState;

/**
 * One node or partition in one kind of trouble, without a break.
 *
 * @param node      the broker or controller; for a partition, the new leader or the replica that it waits for; otherwise -1
 * @param partition as it was when the episode began
 * @param amount    the min ISR that a partition is below; 1 if an elected replica was out of sync; the number of lost changes or
 *                  of elections; the new metadata.version; 1 if a broker came back without a restart; 1 if a time without a
 *                  leader may have begun later, because the log has no records while the cluster is idle.
 *                  For a voter, how many milliseconds it ends before the others. 0 if that is unknown
 * @param trigger   what it goes back to. Episodes that follow from the same event share this object
 * @param ended     empty if it lasts at the end of the log
 */
public record Episode(Type type, int node, Optional<Entity> partition, long amount, Cause trigger, Cause began,
    Optional<Cause> ended) {
    /** The kinds of trouble. */
    public enum Type {
        BROKER_DOWN,
        DIRECTORY_FAILED,
        OFFLINE,
        /** The partition has a leader, and fewer replicas in sync than its min ISR. */
        BELOW_MIN_ISR,
        /** A replica on a broker that is online is still out of sync at the end of the log. */
        OUT_OF_SYNC,
        /** A replica that was, or may have been, out of sync became the leader. */
        UNCLEAN_ELECTION,
        /** The last leader returned after a crash. */
        LAST_LEADER_RETURNED,
        REASSIGNMENT,
        NO_QUORUM_LEADER,
        ELECTION_STORM,
        LOST_CHANGES,
        SPLIT,
        /** A voter's copy ends long before the log, and the files show that the node had stopped following. */
        VOTER_DOWN,
        /** A voter's copy ends long before the log. The node was down, or copied early. */
        VOTER_ENDS_EARLY,
        CONTROLLER_RESTART,
        UPGRADE
    }

    static Episode ofNode(Type type, int node, long amount, Cause began, Optional<Cause> ended) {
        return new Episode(type, node, Optional.empty(), amount, began, began, ended);
    }

    Episode endedBy(Cause cause) {
        return new Episode(type, node, partition, amount, trigger, began, Optional.of(cause));
    }

    /** The record that began it. */
    public Origin from() {
        return began.at();
    }

    /** Whether it has not ended when the log ends. */
    public boolean lasts() {
        return ended.isEmpty();
    }

    /** The record that ended it, or else the given end of the log. */
    public Origin until(Origin end) {
        return ended.isPresent() ? ended.get().at() : end;
    }

    /** How long it is known to have lasted; 0 if the clocks do not say. */
    public long milliseconds(Origin end) {
        return began.time() < 0 ? 0 : Math.max(0, until(end).timestamp() - began.time());
    }

    /** Whether something of this type ended it. */
    public boolean wasEndedBy(Cause.Type cause) {
        return ended.isPresent() && ended.get().type() == cause;
    }

    /** The values of its partition when it began. */
    public PartitionState state() {
        return partition.orElseThrow().partitionState();
    }

    /** Whether a partition is offline or below min ISR. */
    public boolean isOutage() {
        return type == Type.OFFLINE || type == Type.BELOW_MIN_ISR;
    }

    /** Whether a broker or one of its directories is down. */
    public boolean isOfBroker() {
        return type == Type.BROKER_DOWN || type == Type.DIRECTORY_FAILED;
    }

    /** Whether a broker went down, and the log has no controlled shutdown. */
    public boolean isFailure() {
        return type == Type.BROKER_DOWN && (began.type() == Cause.Type.FENCED || began.type() == Cause.Type.RESTARTED
            || began.type() == Cause.Type.STOPPED);
    }

    /** Whether a broker missed its heartbeats, and the same process went on. */
    public boolean isStall() {
        return type == Type.BROKER_DOWN && amount > 0;
    }

    /** Those of one type. */
    public static List<Episode> only(Type type, List<Episode> episodes) {
        List<Episode> found = new ArrayList<>();
        for (Episode episode : episodes) {
            if (episode.type == type) {
                found.add(episode);
            }
        }
        return found;
    }
}
