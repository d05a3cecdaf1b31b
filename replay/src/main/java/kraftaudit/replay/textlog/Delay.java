package kraftaudit.replay.textlog;

/** A line that says for how long something had been waiting. */
public sealed interface Delay {
    LogTime time();

    LogLine line();

    /**
     * The leader of a partition wants to drop a follower from the ISR.
     *
     * @param caughtUp when that follower last had all messages, in milliseconds since 1970
     */
    record OfFollower(int follower, long caughtUp, LogTime time, LogLine line) implements Delay {
    }

    /** A follower gave up a fetch from the leader of its partitions, which had had no answer for this many milliseconds. */
    record OfFetch(int leader, long millis, LogTime time, LogLine line) implements Delay {
    }

    /** The Raft client took this many milliseconds to write its state to the disk. */
    record OfDisk(long millis, LogTime time, LogLine line) implements Delay {
    }
}
