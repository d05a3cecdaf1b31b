package kraftaudit.replay.raft;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * What kind of cluster a seed has, and how it is copied. Half of the seeds have none of the special features.
 *
 * @param voters       how many it begins with. Two more controllers can join
 * @param danger       how often a fault strikes just as a node writes a voters record, from 0 to 1
 * @param skew         the most by which a node's clock is wrong, in milliseconds
 * @param copyingGap   the time between the copies of two running nodes, in milliseconds
 */
public record Scenario(int voters, int fetchTimeout, double danger, Set<Feature> features, int skew, int copyingGap,
    Ending ending, Kind kind) {

    public enum Feature {
        /** The nodes write checkpoints, and retention deletes the segments below them. */
        RETENTION,
        /** The quorum begins with kraft.version 0, and the operator may upgrade it. */
        STATIC,
        AUTO_JOIN,
        /** A stopped node can get an empty disk, with a new directory id. */
        NEW_DISKS,
        /** The leader only writes when a client asks for something. */
        NO_NO_OPS,
        SKEWED_CLOCKS,
        COPIED_IN_TURN,
        MISSING_COPY,
        /** Each node's server.log is only copied half of the time. */
        MISSING_TEXT_LOGS
    }

    /** The state of the nodes when they are copied. */
    public enum Ending { RUNNING, STOPPED_IN_ORDER, POWER_LOSS }

    static Scenario of(Random random, Kind kind) {
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        if (random.nextBoolean()) {
            Arrays.stream(Feature.values()).filter(feature -> random.nextInt(4) == 0).forEach(features::add);
        }
        if (features.contains(Feature.STATIC)) {
            // A static voter must never lose its disk, and Kafka refuses auto-join together with a static list.
            features.removeAll(Set.of(Feature.NEW_DISKS, Feature.AUTO_JOIN));
        }
        int voters = List.of(1, 3, 3, 3, 3, 5).get(random.nextInt(6));
        int fetchTimeout = List.of(2000, 2000, 5000, 10_000).get(random.nextInt(4));
        double danger = List.of(0.0, 0.2, 0.5).get(random.nextInt(3));
        Ending ending = features.contains(Feature.COPIED_IN_TURN) ? Ending.RUNNING : Ending.values()[random.nextInt(3)];
        int skew = features.contains(Feature.SKEWED_CLOCKS) ? random.nextInt(5000) : 0;
        int copyingGap = features.contains(Feature.COPIED_IN_TURN) ? random.nextInt(3000) : 0;
        if (kind == Kind.LONG_TIMEOUT) {
            fetchTimeout = List.of(20_000, 30_000, 60_000).get(random.nextInt(3));
        } else if (kind == Kind.CLOCKS_SLIGHTLY_OFF) {
            skew = 500;
        } else if (kind == Kind.IDLE_STALLS) {
            features.add(Feature.NO_NO_OPS);
        } else if (kind == Kind.LOST_ANSWERS) {
            // With the default, a follower gives up its leader as soon as one request has timed out.
            fetchTimeout = Math.max(fetchTimeout, 5000);
        } else if (kind == Kind.LATE_RETURN) {
            voters = Math.max(voters, 3);
            fetchTimeout = 2000;
        }
        return new Scenario(voters, fetchTimeout, danger, features, skew, copyingGap, ending, kind);
    }

    /** The copies of stuck followers hint at lost answers, so those histories often lack all but one. */
    boolean hasOneCopy() {
        return kind == Kind.ONE_COPY || kind == Kind.LOST_ANSWERS && ending == Ending.RUNNING;
    }

    /** Whether the copies can lack the present. */
    boolean lacksCopies() {
        return has(Feature.MISSING_COPY) || hasOneCopy();
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }
}
