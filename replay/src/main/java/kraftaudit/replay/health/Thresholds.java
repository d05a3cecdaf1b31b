package kraftaudit.replay.health;

import kraftaudit.replay.copy.traces.Silences;

/** The times that tell incidents from routine, in milliseconds. The manual's page on incidents lists them. */
final class Thresholds {
    static final long SECOND = 1000;
    static final long MINUTE = 60 * SECOND;
    /** A broker that has been down or catching up for less than this when the log ends may be in the middle of a restart. */
    static final long GRACE = 10 * MINUTE;
    /** A restart that keeps partitions from being written for longer is an incident, even if they have one replica. */
    static final long LONG_OUTAGE = 30 * MINUTE;
    /** A full shutdown is an incident if the controllers go on for longer and no broker returns. */
    static final long LONG_SHUTDOWN = 60 * MINUTE;
    /** A reassignment is stuck if its brokers are online and it has not finished in this time. */
    static final long LONG_MOVE = 6 * 60 * MINUTE;
    /** Trouble that overlaps and begins within this time is one incident. Changes this long before it are listed. */
    static final long TOGETHER = 15 * MINUTE;
    /** Restarts with shorter pauses are one rolling restart; failures of one broker with shorter pauses are one incident. */
    static final long SERIES = 30 * MINUTE;
    /** This many failures in a series are flapping. */
    static final int FLAPS = 3;
    static final long NO_LEADER = Silences.USUAL_MS;
    /** After a time without a leader, the nodes that were down with it have registered or are fenced within this time. */
    static final long AFTERMATH = MINUTE;
    /** The session of a broker lasts for 9 s by default, and for this long with Strimzi. */
    static final long LONGEST_SESSION = 18 * SECOND;
    /** Voters that can reach each other elect a leader within this time. */
    static final long ELECTION = 4 * SECOND;
    /** Copies that end closer to each other are taken for a capture of running nodes. */
    static final long EARLY_COPY = MINUTE;

    private Thresholds() {
    }
}
