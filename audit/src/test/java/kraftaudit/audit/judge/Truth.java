package kraftaudit.audit.judge;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * What was done to a real cluster, and what its clients saw. Every time is the interval between the last observation before an
 * event and the first one after it. An {@code until} is null if the state lasted to the end.
 *
 * @param healthy whether the history is a roll or an upgrade that was done properly
 * @param observed from the first write to the last one. The cluster was set up before that
 * @param copied while the nodes were copied, one after the other
 * @param stalls where the high watermark of the metadata log did not rise for longer than an idle leader needs
 * @param lateCommits where the leader appended records that were not committed a second later
 * @param noneToSpare where no leader had more voters that kept up than a majority needs
 */
public record Truth(String release, long seed, String story, boolean healthy, List<Integer> controllers, List<Integer> brokers,
    List<Partition> partitions, When observed, When copied, List<Fault> faults, List<Life> processes,
    List<VoterChange> voterChanges, List<Term> terms, List<Stretch> stalls, List<Stretch> lateCommits,
    List<Stretch> noneToSpare, List<Writes> writes, List<Loss> losses) {

    private static final String FILE = "truth.json";
    private static final JsonMapper JSON = new JsonMapper();

    /** How much of the text logs a capture has. */
    public enum Logs {
        SHORT, WHOLE, NONE;

        public Path in(Path history) {
            return history.resolve(name().toLowerCase(Locale.ROOT));
        }
    }

    public enum Kind { KILL, STOP, FREEZE, CUT_FROM_CONTROLLERS, CUT_FROM_BROKERS, CUT_FROM_ALL, SLOW_LINK, REMOVE_VOTER }

    /** What became of a write with {@code acks=all} that was sent to every replica. The first that applies counts. */
    public enum Answer {
        /** A broker acknowledged it within a second. */
        ACCEPTED,
        /** A leader had too few replicas in sync. */
        REFUSED,
        /** A leader appended it, and still waited for a follower after a second. */
        TIMED_OUT,
        /** A replica took the connection, and did not answer. */
        UNANSWERED,
        /** Each replica was down, or said that it was not the leader. */
        NOT_LED
    }

    public record Partition(String name, List<Integer> replicas, int minInsync) {}

    /**
     * A kill or a stop lasts until the next process is launched, and a removal until the voter is added again.
     *
     * @param peers the nodes that it could not reach, or reached only slowly
     * @param delayMs of a slow link, in each direction
     */
    public record Fault(Kind kind, int node, List<Integer> peers, int delayMs, When from, When until) implements Lasting {}

    /**
     * One process of a node.
     *
     * @param starting from its launch until it logged that it had started, or ended without that
     * @param ending from the signal to its exit
     * @param signals that it was sent. A process that is still shutting down after 30 s is killed
     */
    public record Life(int node, String release, When starting, When ending, List<String> signals) {}

    /** @param asked from the request to its answer */
    public record VoterChange(int voter, boolean adds, When asked, String answer) {}

    /** What a leader of the quorum said of itself, from its first such answer to its last one. */
    public record Term(int epoch, int leader, List<Integer> voters, When seen) {}

    public record Stretch(When from, When until) implements Lasting {}

    /**
     * A stretch in which all writes to a partition had the same answer. Healthy stretches are not listed.
     *
     * @param broker that gave the answer as the leader, or null
     * @param leaderless whether the newest metadata had no leader. A fenced broker that has not heard of that accepts writes
     */
    public record Writes(String partition, Answer answer, Integer broker, boolean leaderless, When from, When until)
        implements Lasting {}

    /**
     * The messages that one broker appended as the leader, and that were not read back.
     *
     * @param acknowledged the offsets of those that it acknowledged, which {@code count} counts
     * @param unacknowledged the offsets of those that timed out
     * @param unanswered how many more it may have appended without telling their offsets
     */
    public record Loss(String partition, int leader, int count, List<Long> acknowledged, List<Long> unacknowledged,
        int unanswered, When written) {}

    /** The folder itself, or those in it, by seed. A history that is still being played is hidden. */
    public static List<Path> historiesIn(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return Stream.concat(Stream.of(folder), children.filter(child -> !child.getFileName().toString().startsWith(".")))
                .filter(history -> Files.exists(history.resolve(FILE)))
                .sorted(Comparator.comparingLong(history -> read(history).seed())).toList();
        }
    }

    public static Truth read(Path history) {
        return JSON.readValue(history.resolve(FILE), Truth.class);
    }

    public void write(Path history) {
        JSON.writerWithDefaultPrettyPrinter().writeValue(history.resolve(FILE), this);
    }
}
