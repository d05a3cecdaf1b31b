package kraftaudit.replay.account.nodes;

import java.util.Optional;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.textlog.Startup;

/**
 * How a node is when the files end: its newest process, and what that does in each role.
 *
 * @param since   when it got into this state, in milliseconds since 1970; negative if that is unknown
 * @param cause   why it is not up
 * @param startup how far its newest start has got, if that has not finished
 * @param broker  what the metadata says of it; {@code UNREGISTERED} for a mere controller
 */
public record NodeEnd(int id, State state, long since, CauseKind cause, Optional<Startup> startup, Vote vote,
                      Broker.Phase broker) {

    /** What its process does. */
    public enum State {
        /** It was seen running, or it works until the files end. */
        UP,
        STARTING,
        /** Its files end in a start, and nothing shows whether that still goes on. */
        PERHAPS_STARTING,
        /** It runs, or has come back, and has no quorum. */
        WAITING,
        /** Its process exists, but it is frozen or out of reach. */
        UNHEARD,
        /** A broker's process exists, but it has stopped fetching the metadata log, and nothing shows why. */
        BEHIND,
        /** The others fail to reach it, and nothing shows why. */
        UNANSWERED,
        /** Only damaged files, or the crash of others, suggest that it is down. */
        PERHAPS_DOWN,
        /** A voter whose log directories have no metadata log. */
        NO_LOG,
        /** Its last start failed. */
        FAILED_START,
        /** It ended with a fatal error. */
        HALTED,
        DOWN,
        /** A controller that does not lead, and whose files are not here; or a node of which only checkpoints are. */
        NOT_SHOWN
    }

    /** What it does in the quorum. */
    public enum Vote {
        /** It is no voter. */
        NONE,
        LEADS,
        FOLLOWS,
        /** Its copy ends before the others, and nothing shows what it did afterwards. */
        NOT_SHOWN,
        NO_LEADER,
        /** It runs, and its metadata log does not grow. */
        STUCK,
        /** The quorum knows it by another disk, so its vote does not count. */
        OTHER_DISK,
        /** It is on the other side of a split. */
        OTHER_SIDE,
        /** Its process does not work. */
        AWAY
    }

    /** Whether it is a voter that the quorum cannot count on. */
    public boolean isLostVote() {
        return vote == Vote.STUCK || vote == Vote.OTHER_DISK || vote == Vote.OTHER_SIDE || vote == Vote.AWAY;
    }
}
