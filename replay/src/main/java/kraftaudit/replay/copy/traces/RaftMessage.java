package kraftaudit.replay.copy.traces;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.copy.VoterSet;

/** What a line of a text log says about a node's metadata log and its voters. */
public sealed interface RaftMessage {
    /** About the node's own log: what it has read, dropped or failed to append. */
    sealed interface OfLog extends RaftMessage {
    }

    /** About the epoch in which it leads or follows. */
    sealed interface OfRole extends RaftMessage {
    }

    /** The evidence of commits: a line that has the high watermark. */
    sealed interface OfWatermark extends RaftMessage {
    }

    /** What a leader has seen of the other nodes. */
    sealed interface OfFollowers extends RaftMessage {
    }

    /** Written by the controller, and not by its Raft client. */
    sealed interface OfController extends RaftMessage {
    }

    /** The node has read a voters record, in its log or in a checkpoint. The line has no epoch, and shows no commit. */
    record Voters(VoterSet voters, long offset) implements OfLog {
    }

    /** It has read a record that sets kraft.version 1. */
    record Dynamic(long offset) implements OfLog {
    }

    /**
     * It reads a checkpoint, whose voters it logs with the last offset that the checkpoint covers. If that came from the leader,
     * it has replaced the node's whole log.
     */
    record LoadsCheckpoint(long endOffset) implements OfLog {
    }

    /** It has dropped the records from an offset on, because its leader has others. */
    record Truncated(long endOffset) implements OfLog {
    }

    /** It has seen its log committed up to an offset, in an epoch. */
    record Committed(long endOffset, int epoch) implements OfWatermark {
    }

    /** It has stopped leading or following in an epoch. A follower can have this high watermark from an earlier epoch. */
    record Left(int epoch, boolean led, long highWatermark) implements OfWatermark {
    }

    /** It has begun to lead or to follow. */
    record Entered(int epoch, boolean leads) implements OfRole {
    }

    /**
     * A start has read the log. The lines since it began only repeat what the node knew before.
     *
     * @param stored the epoch that it led or followed when it stopped
     */
    record Initialized(Optional<Entered> stored) implements OfRole {
    }

    /** It led an epoch with these voters. It logs them when it becomes the leader, and again when it steps down. */
    record Led(int epoch, List<Integer> voters) implements OfRole {
    }

    /**
     * It began to follow the leader of an epoch, and took these for the voters. In a static quorum, that is its own list.
     *
     * @param fetchTimeout its controller.quorum.fetch.timeout.ms; 0 if the line lacks it
     */
    record Followed(int epoch, List<Integer> voters, long fetchTimeout) implements OfRole {
    }

    /** It runs with this setting. A short log has such lines in place of the dump of settings. */
    record Configured(String key, long value) implements RaftMessage {
    }

    /** As a follower, it could not append what it had fetched, and fetches the same again. */
    record FailedAppend() implements OfLog {
    }

    /**
     * It has become the active controller, or reports on its events as the active one, which it does from Kafka 4.0 on.
     *
     * @param millis       for how long it had reported before without leaving one out
     * @param period       the time between two reports; 0 if this is no report
     * @param slowest      how many milliseconds the slowest event of those reports took
     * @param committedAgo what it had written this many milliseconds before the line was committed; empty if no report shows that
     */
    record Active(long millis, long period, long slowest, OptionalLong committedAgo) implements OfController {
        /** Kafka's default for controller.performance.always.log.threshold.ms. */
        public static final long LOGGED_WAIT_MS = 2000;
        /** A busy controller can report this late. */
        public static final long SLACK_MS = 5000;

        /** Whether it reports that no event took long enough for a line of its own. */
        public boolean hasNoWait() {
            return period > 0 && slowest < LOGGED_WAIT_MS;
        }

        /** Whether its first report is the next one after a line that is this many milliseconds older. */
        public boolean follows(long since) {
            return since >= 0 && since <= period + Math.min(SLACK_MS, period / 2);
        }
    }

    /** It has stopped leading an epoch, and its own log had this end. */
    record Wrote(int epoch, long logEnd) implements OfRole {
    }

    /**
     * As a controller, it has applied a record. The active one does that when it writes the record, before any commit.
     *
     * @param topic   empty for a setting of brokers
     * @param setting empty if the topic was created or deleted, or if the key could be a secret
     */
    record Applied(What what, String topic, String setting) implements OfController {
        public enum What { CREATED, DELETED, SETTING }
    }

    /** It reports that no event was completed in this many milliseconds. */
    record Idle(long millis) implements OfController {
    }

    /**
     * An event has ended after this many milliseconds. For a write, that includes the wait for its commit.
     *
     * @param committedAgo what it had written this many milliseconds before the line was committed; empty if that is not shown
     */
    record Slow(long millis, OptionalLong committedAgo) implements OfController {
    }

    /** As the leader, it resigns, because only these voters have fetched for this many milliseconds. */
    record LacksMajority(long millis, List<Integer> fetched) implements OfFollowers {
    }

    /**
     * As the leader, it cannot move its high watermark, because no majority of the voters has even got that far.
     *
     * @param behind ids of the voters that have not
     */
    record Waits(long highWatermark, List<Integer> behind) implements OfWatermark {
    }

    /** At a start, it loads its log up to an offset. The last of these lines has the end of the log. */
    record Loads(long endOffset) implements OfLog {
    }

    /** As the leader, it has given up adding a voter before it wrote anything. */
    record Aborted(int voter, DirectoryId directoryId, Reason reason) implements OfFollowers {
        public enum Reason { NO_ANSWER, BEHIND, UNSUPPORTED }
    }

    /** As the leader, it has seen a node come back with a shorter log. */
    record WentBack(int node) implements OfFollowers {
    }

    /** The text logs end here, or go on only after a time that they lack. */
    record LastLine() implements RaftMessage {
    }

    /** What the node held before is no longer known from here on. */
    enum Break implements RaftMessage {
        /** A process starts, and reads its log again. */
        START,
        /** The text logs begin, or go on after a time that they lack. */
        GAP,
        /** A line about the voters cannot be read, as where a collector has cut long lines. */
        UNREADABLE
    }
}
