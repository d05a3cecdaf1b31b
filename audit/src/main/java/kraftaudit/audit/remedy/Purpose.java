package kraftaudit.audit.remedy;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import kraftaudit.audit.print.Quote;
import kraftaudit.replay.plan.members.Move;

/** What an action does, beyond its type. Actions with the same type and purpose are one step on all their nodes. */
public sealed interface Purpose {

    /** The purposes that have no arguments. */
    enum Simple implements Purpose {
        /** The action is about something of its own, and is merged with no other. */
        OWN,
        /** The type says everything, as it does for a start. */
        PLAIN,
        /** Like {@link #OWN}, for a hold that only waits for the planner of the quorum's members. */
        REFERRAL,
        /** A hold of nodes that no longer exist, so that no step can be done on them. */
        GONE,
        MISNAMED_FOLDERS,
        DOUBLE_FOLDERS,
        FUTURE_FOLDERS,
        EMPTY_FOLDERS,
        DAMAGED_SEGMENTS,
        STALE_INDEXES,
        CLEANER_CHECKPOINT,
        OFFSET_CHECKPOINTS,
        QUORUM_STATE,
        LEADER_EPOCHS,
        FAILED_DIRECTORY,
        MISSED_VOTERS,
        /** Restart nodes for the next phase of the migration from ZooKeeper. */
        MIGRATION,
        /** Start former controllers once, so that they register with their new release. */
        NEW_REGISTRATION
    }

    /**
     * One of the ordered steps that change the quorum's members. Its text names its nodes itself.
     *
     * @param slot it stands before the other actions of this type
     * @param move what it does to the quorum; empty if it only informs. Several actions can share one
     */
    record Membership(Action.Type slot, Optional<Move> move) implements Purpose {
    }

    /**
     * A recovery that needs no choice between histories.
     *
     * @param voters empty if the operator has to name them
     */
    record Recovery(List<Integer> voters) implements Purpose {
        public Recovery {
            voters = List.copyOf(voters);
        }

        /** The value of {@code --voters}. */
        public String ids() {
            return voters.isEmpty() ? "IDS" : voters.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
    }

    /**
     * A recovery that leaves nothing to choose.
     *
     * @param voters the value of {@code --voters}
     * @param from   the copy with the side to keep; empty for the best one
     * @param before the offset of the first record that Kafka cannot replay
     */
    record ChosenRecovery(String voters, Optional<String> from, OptionalLong before) implements Purpose {
        /** One that keeps the whole log. */
        public ChosenRecovery(String voters, Optional<String> from) {
            this(voters, from, OptionalLong.empty());
        }

        /** The options of {@code recover}. */
        public String options() {
            return from.map(copy -> "--from=" + Quote.shell(copy) + " ").orElse("")
                + (before.isPresent() ? "--before " + before.getAsLong() + " " : "") + "--voters " + Quote.shell(voters);
        }
    }

    /** Choosing between sides that each have messages of their own. The step has a command for each. */
    record Choice(List<SideRow> sides) implements Purpose {
    }

    /** Finding out why the leader of an epoch lost its followers. A lost change and the outage after it share this step. */
    record LostMajority(int epoch) implements Purpose {
    }

    /** Changing a setting that only clients need. No node needs it to start or to join, so its restart can wait. */
    record ForClients(String change) implements Purpose {
    }

    /** Giving the broker in a log directory an id of its own. Its files and its text log both ask for this step. */
    record OwnId(String directory) implements Purpose {
    }

    /** The offer to plan a lost voter change again, towards these voters. */
    record Repetition(List<Integer> voters) implements Purpose {
    }
}
