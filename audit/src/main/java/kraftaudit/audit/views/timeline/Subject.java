package kraftaudit.audit.views.timeline;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.replay.Branch;

/**
 * What a lane is about. Code picks lanes by this; their names are for people.
 *
 * @param onlyOn    the copies that hold the lane's branch; empty for the main branch, and for lanes of copies and findings
 * @param voter     node id of the voter or observer; empty for other lanes
 */
public record Subject(Type type, Optional<List<String>> onlyOn, OptionalInt voter) {
    /** The types of lanes. */
    public enum Type {
        FINDINGS(Group.FINDINGS),
        EPOCHS(Group.QUORUM),
        /** The pauses between leaders. */
        SILENCES(Group.QUORUM),
        /** Which offsets are proven committed. */
        PROVEN(Group.QUORUM),
        PROOFS(Group.QUORUM),
        /** When commits were late or absent. */
        COMMITS(Group.QUORUM),
        /** How many more voters could fail. */
        MARGIN(Group.QUORUM),
        VOTER_SETS(Group.VOTERS),
        /** One voter or observer. */
        VOTER(Group.VOTERS),
        /** The outages of one topic, or of several. */
        TOPIC(Group.CLUSTER),
        PARTITION(Group.CLUSTER),
        /** One broker. */
        BROKER(Group.CLUSTER),
        /** Partitions, changes of the metadata, or several brokers. */
        CLUSTER(Group.CLUSTER),
        /** The offsets that a copy holds. */
        LOG(Group.COPIES),
        /** Segments, checkpoints or damage of a copy. */
        FILES(Group.COPIES),
        KRAFT_VERSION(Group.LEVELS),
        METADATA_VERSION(Group.LEVELS),
        CLUSTER_ID(Group.LEVELS),
        /** Any other feature. */
        FEATURE(Group.LEVELS),
        RECORDS(Group.RECORDS),
        /** Starts, stops and errors from the text logs of one node. */
        TEXT_LOG(Group.CLUSTER);

        private final Group group;

        Type(Group group) {
            this.group = group;
        }
    }

    public static Subject of(Type type) {
        return new Subject(type, Optional.empty(), OptionalInt.empty());
    }

    public static Subject of(Type type, Branch branch) {
        return new Subject(type, branch.isMain() ? Optional.empty() : Optional.of(branch.copies()), OptionalInt.empty());
    }

    public static Subject ofVoter(int id) {
        return new Subject(Type.VOTER, Optional.empty(), OptionalInt.of(id));
    }

    /** Whether it has this type, on any branch. */
    public boolean is(Type wanted) {
        return type == wanted;
    }

    /** Whether it has this type and is not about another branch. */
    public boolean isMain(Type wanted) {
        return type == wanted && onlyOn.isEmpty();
    }

    Group group() {
        return type.group;
    }
}
