package kraftaudit.replay.account.nodes;

import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.replay.state.Origin;

/**
 * What the metadata log alone says about a time when a node, or one of its log directories, was away.
 *
 * @param at       the record that shows it
 * @param back     when it was over, in milliseconds since 1970; empty if it lasts when the log ends
 * @param newDisks whether the broker came back with none of the log directories that it had before
 * @param upSince  when it had come back from the absence before this one; negative if there was none
 * @param pause    what came just before that record
 */
public record Notice(int node, Type type, Origin at, OptionalLong back, boolean newDisks, long upSince, Optional<Pause> pause) {

    /** What no record shows. */
    Notice(int node, Type type, long time, OptionalLong back) {
        this(node, type, new Origin(-1, -1, time, false), back, false, -1, Optional.empty());
    }

    /** The leader of the quorum stood still, and found the sessions of its brokers expired when it went on. */
    public record Pause(int leader, Standstill time) {
    }

    /** How it shows. */
    public enum Type {
        CONTROLLED_SHUTDOWN,
        /** A broker was fenced, and the same process came back. */
        STALL,
        /** A broker was fenced or replaced without a controlled shutdown. */
        FAILURE,
        /** A broker was down, and the records do not show how that began. */
        DOWN,
        DIRECTORY_FAILED,
        /** A new process of a controller registered. */
        NEW_CONTROLLER,
        /** Nothing but the next start in its text log. */
        NEW_PROCESS,
        /** The log of a voter ends early. */
        VOTER_BEHIND,
        /** The term of a leader broke off. */
        LOST_LEAD,
        /** Nothing but the end of the node's own copy. */
        END_OF_COPY
    }

    /** Whether the controller took the node's broker out of service. */
    public boolean isOfFencing() {
        return type == Type.CONTROLLED_SHUTDOWN || type == Type.STALL || type == Type.FAILURE || type == Type.DOWN;
    }

    /** Whether only its copy of the metadata log ends there, as it also does when the quorum is lost. */
    boolean isEndOfCopy() {
        return type == Type.VOTER_BEHIND || type == Type.END_OF_COPY;
    }

    /** Whether the record was written some time after the node had gone away. */
    boolean isLate() {
        return type == Type.STALL || type == Type.FAILURE || type == Type.DOWN || type == Type.NEW_CONTROLLER
            || type == Type.NEW_PROCESS;
    }

    long time() {
        return at.timestamp();
    }
}
