package kraftaudit.replay.textlog.lives;

import java.util.List;
import java.util.Optional;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Level;

/**
 * Notices that a run lacks the INFO lines of Kafka's Raft client. With the root logger at WARN, container images keep the logger
 * {@code kafka} at INFO, so such a log looks complete although it has no voter change, election or signal.
 */
final class QuietLoggers {
    private static final String RAFT = "[RaftManager ";
    private static final String STATE_LOGGER = "QuorumState";
    private static final String STOPPING = "Stopping SharedServer";
    static final List<String> OPENINGS = List.of(STOPPING);
    /** An excerpt can consist of a few warnings. */
    private static final int MANY_WARNINGS = 10;

    private boolean startsRaft;
    private boolean hasRaftInfo;
    private boolean hasStateLogger;
    private int raftWarnings;

    /** @param from where the text of the entry begins, after its context */
    void accept(Entry entry, int from) {
        String text = entry.message();
        hasStateLogger = hasStateLogger || entry.logger().contains(STATE_LOGGER);
        if (!hasRaftInfo && text.startsWith(RAFT)) {
            hasRaftInfo = entry.level() == Level.INFO;
            // The client logs a disconnect at INFO before each of these.
            raftWarnings += text.startsWith("Connection to node ", from) ? 1 : 0;
        }
        startsRaft |= text.startsWith("Starting SharedServer", from);
    }

    boolean startsRaft() {
        return startsRaft;
    }

    boolean hasRaftInfo() {
        return hasRaftInfo;
    }

    /** Whether an entry names the logger of the Raft client's transitions. */
    boolean hasStateLogger() {
        return hasStateLogger;
    }

    /** Whether an entry is the last one of a shutdown whose signal and end are not logged. */
    static boolean endsShutdown(Run run, String text, int from) {
        return text.startsWith(STOPPING, from) && !run.loggers.hasRaftInfo && run.fatalBursts == 0
            && !run.has(Life.SIGNAL);
    }

    /**
     * The logger that was above INFO in a run.
     *
     * @param ofNode all runs of its node. The Raft client can have a file of its own
     */
    static Optional<String> in(Run run, List<Run> ofNode) {
        boolean mustHaveLogged = run.loggers.startsRaft && run.has(Life.READY)
            || !run.loggers.hasRaftInfo && run.loggers.raftWarnings >= MANY_WARNINGS;
        if (!mustHaveLogged || run.loggers.hasStateLogger || run.raft.hasState()
            || ofNode.stream().anyMatch(other -> overlap(run, other) && other.raft.hasState())) {
            return Optional.empty();
        }
        return Optional.of(run.loggers.hasRaftInfo || run.has(Life.RELEASE) ? "org.apache.kafka.raft" : "org.apache.kafka");
    }

    private static boolean overlap(Run one, Run other) {
        return other.first.written() <= one.last.written() && one.first.written() <= other.last.written();
    }
}
