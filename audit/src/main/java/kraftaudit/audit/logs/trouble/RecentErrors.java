package kraftaudit.audit.logs.trouble;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.LogLevel;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.Role;
import kraftaudit.replay.nodes.Meaning;
import kraftaudit.replay.nodes.Meaning.Trait;
import kraftaudit.replay.nodes.Remedies;
import kraftaudit.replay.nodes.Rhythm;

/** The errors of a process that has no ending, as they stand when its log ends. */
public final class RecentErrors {
    private static final int FEWEST_REPEATS = 3;
    /** The requests that are in flight fail together. That is one error, however many lines it has. */
    private static final long ONE_BURST = Duration.ofSeconds(1).toMillis();
    private static final long SHORTEST_SILENCE = Duration.ofSeconds(5).toMillis();
    private static final long LONGEST_SILENCE = Duration.ofMinutes(10).toMillis();
    /** Nodes retry each other every few seconds. */
    private static final long LONGEST_SILENCE_OF_PEERS = Duration.ofSeconds(15).toMillis();
    private static final long UNRECOGNIZED_WITHIN = Duration.ofHours(1).toMillis();

    private final List<LogEvent> events;
    private final long end;

    private RecentErrors(List<LogEvent> events, long end) {
        this.events = events;
        this.end = end;
    }

    public static RecentErrors of(NodeLog node) {
        Optional<KafkaProcess> process = node.current();
        if (node.continuedIn().isPresent() || process.flatMap(KafkaProcess::ending).isPresent()) {
            return new RecentErrors(List.of(), 0);
        }
        long since = process.map(running -> running.ready().orElse(running.first()).millis()).orElse(Long.MIN_VALUE);
        return new RecentErrors(node.events().stream().filter(event -> event.last().millis() >= since).toList(),
            node.last().millis());
    }

    /** Known errors that still stand, by kind, the most frequent first. */
    List<List<LogEvent>> ongoing(NodeLog node, Remedies remedies) {
        List<LogEvent> candidates = events.stream().filter(event -> end - event.last().millis() <= LONGEST_SILENCE)
            .filter(event -> !isStaleAboutPeer(event) || remedies.isStillFenced(node, event))
            .filter(event -> event.known().isPresent() && event.role() == Role.TROUBLE || Meaning.of(event).is(Trait.REFUSAL))
            .filter(event -> !Meaning.of(event).is(Trait.SINGLE) && remedies.of(node, event).isEmpty()).toList();
        return OwnTrouble.byKind(candidates).stream()
            .filter(same -> goesOn(same) || remedies.isStillFenced(node, same.get(same.size() - 1)))
            .sorted(Comparator.comparingLong(RecentErrors::count).reversed()).toList();
    }

    private boolean isStaleAboutPeer(LogEvent event) {
        return Trait.ABOUT_PEER.isIn(event) && end - event.last().millis() > LONGEST_SILENCE_OF_PEERS;
    }

    private boolean goesOn(List<LogEvent> same) {
        return hasRhythm(same) && !hasPaused(same, SHORTEST_SILENCE);
    }

    /** Whether an error was repeated often enough for the silence since then to show that it has stopped. */
    boolean hasStopped(LogEvent error) {
        return hasRhythm(List.of(error)) && hasPaused(List.of(error), LONGEST_SILENCE_OF_PEERS);
    }

    private static boolean hasRhythm(List<LogEvent> same) {
        return count(same) >= FEWEST_REPEATS && last(same) - same.get(0).first().millis() >= ONE_BURST;
    }

    private boolean hasPaused(List<LogEvent> same, long least) {
        long quiet = end - last(same);
        return quiet > least && Rhythm.hasEnded((last(same) - same.get(0).first().millis()) / (count(same) - 1), quiet);
    }

    private static long last(List<LogEvent> same) {
        return same.stream().mapToLong(event -> event.last().millis()).max().orElseThrow();
    }

    /** The most frequent warning that the catalogue does not know, and that has been going on for a while. */
    public Optional<LogEvent> unknownWarning() {
        return events.stream().filter(event -> event.known().isEmpty() && event.level() == LogLevel.WARN)
            .filter(event -> event.last().millis() - event.first().millis() > LONGEST_SILENCE_OF_PEERS && goesOn(List.of(event)))
            .max(Comparator.comparingLong(LogEvent::count));
    }

    private static long count(List<LogEvent> same) {
        return same.stream().mapToLong(LogEvent::count).sum();
    }

    /** Errors of the last hour that the catalogue does not know, the most frequent first. */
    List<LogEvent> unrecognized() {
        return events.stream().filter(event -> event.known().isEmpty() && event.level() == LogLevel.ERROR)
            .filter(event -> end - event.last().millis() <= UNRECOGNIZED_WITHIN)
            .sorted(Comparator.comparingLong(LogEvent::count).reversed()).toList();
    }
}
