package kraftaudit.audit.facts.trouble;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Meaning;
import kraftaudit.replay.account.nodes.Meaning.Trait;
import kraftaudit.replay.account.nodes.Remedies;
import kraftaudit.replay.account.nodes.Rhythm;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.Role;

/** The errors of a process that has no ending, as they stand when its log ends. */
public final class RecentErrors {
    private static final int FEWEST_REPEATS = 3;
    /** The requests that are in flight fail together. That is one error, however many lines it has. */
    private static final long ONE_BURST = Duration.ofSeconds(1).toMillis();
    private static final long SHORTEST_SILENCE = Duration.ofSeconds(5).toMillis();
    private static final long LONGEST_SILENCE = Duration.ofMinutes(10).toMillis();
    /** Nodes retry each other every few seconds. */
    private static final long LONGEST_SILENCE_OF_PEERS = Duration.ofSeconds(15).toMillis();
    /** A restart of another node causes routine complaints for about this long. */
    private static final long LONGEST_ROUTINE = Duration.ofSeconds(15).toMillis();
    private static final List<Trait> ENDED_BY_SILENCE = List.of(Trait.SINGLE, Trait.REFUSAL, Trait.PASSING, Trait.ABOUT_PEER);

    private final List<LogEvent> events;
    /** Without the repeats of earlier processes, and with the unknown complaints below WARN. */
    private final List<LogEvent> own;
    private final long end;

    private RecentErrors(List<LogEvent> events, List<LogEvent> own, long end) {
        this.events = events;
        this.own = own;
        this.end = end;
    }

    public static RecentErrors of(NodeLog node) {
        Optional<KafkaProcess> process = node.current();
        if (node.continuedIn().isPresent() || process.flatMap(KafkaProcess::ending).isPresent()) {
            return new RecentErrors(List.of(), List.of(), 0);
        }
        long since = process.map(running -> running.ready().orElse(running.first()).millis()).orElse(Long.MIN_VALUE);
        return new RecentErrors(node.events().stream().filter(event -> event.last().millis() >= since).toList(),
            process.map(KafkaProcess::reported).orElse(List.of()).stream().filter(event -> event.last().millis() >= since)
                .toList(), endOf(node));
    }

    /** A log without INFO lines ends with its last complaint, however long the node has run since. */
    private static long endOf(NodeLog node) {
        boolean isQuiet = node.coverage().of(LogCoverage.Lines.LIFE).isEmpty();
        return node.last().millis() + (isQuiet ? node.coverage().ranOnAfter(node.last()) : 0);
    }

    /** Known errors that still stand, by kind, the most frequent first. */
    List<List<LogEvent>> ongoing(NodeLog node, Remedies remedies) {
        List<LogEvent> candidates = events.stream().filter(event -> end - event.last().millis() <= LONGEST_SILENCE)
            .filter(event -> !isStaleAboutPeer(event) || remedies.isStillFenced(node, event))
            .filter(RecentErrors::isKnownProblem)
            .filter(event -> !Meaning.of(event).is(Trait.SINGLE) && remedies.of(node, event).isEmpty()).toList();
        return OwnTrouble.byKind(candidates).stream()
            .filter(same -> goesOn(same) || remedies.isStillFenced(node, same.getLast()))
            .sorted(Comparator.comparingLong(RecentErrors::count).reversed()).toList();
    }

    /** Whether the catalogue says that its repeats are a problem. */
    public static boolean isKnownProblem(LogEvent event) {
        return event.known().isPresent() && event.role() == Role.TROUBLE || Meaning.of(event).is(Trait.REFUSAL);
    }

    /**
     * The most frequent of the other complaints that go on to the end. Each is routine or unknown, but has lasted too long.
     * Timeouts are left to the chronicle, which compares the failed calls of all nodes.
     *
     * @param faults the node's outages. One that is over explains the routine complaints during it, and just after it
     */
    Optional<LogEvent> persistentComplaint(NodeLog node, Remedies remedies, List<Absence> faults) {
        return own.stream().filter(event -> Meaning.isComplaint(event) && !isKnownProblem(event) && persists(event))
            .filter(event -> event.known().isEmpty() || faults.stream().noneMatch(fault -> passedWith(event, fault)))
            .filter(event -> event.role().compareTo(Role.TROUBLE) < 0 && !event.mayBeForged())
            .filter(event -> !event.is("REQUEST_TIMED_OUT") && !isStaleAboutPeer(event) && remedies.of(node, event).isEmpty())
            .max(Comparator.comparingLong(LogEvent::count).thenComparing(event -> event.field(Field.TEXT).isPresent()));
    }

    private static boolean passedWith(LogEvent event, Absence fault) {
        long last = event.last().millis();
        Interval outage = fault.extent();
        return !fault.lasts() && outage.hasEnd() && outage.overlaps(new Interval(last - LONGEST_ROUTINE, last));
    }

    /** Whether a complaint has been repeated for longer than is routine, and until the log ends. */
    boolean persists(LogEvent event) {
        return event.last().millis() - event.first().millis() > LONGEST_ROUTINE && goesOn(List.of(event))
            && end - event.last().millis() <= LONGEST_SILENCE;
    }

    /** Whether it is a known error of the running process that nothing later has ended. Kafka logs some errors only once. */
    public boolean isUnresolved(LogEvent event, NodeLog node, Remedies remedies) {
        boolean isKnownError = event.known().isPresent() && event.level().compareTo(LogLevel.ERROR) >= 0;
        return isKnownError && ENDED_BY_SILENCE.stream().noneMatch(Meaning.of(event)::is) && !event.role().isFatal()
            && events.contains(event) && !hasStopped(event) && remedies.of(node, event).isEmpty();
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
        return count(same) >= FEWEST_REPEATS && last(same) - same.getFirst().first().millis() >= ONE_BURST;
    }

    private boolean hasPaused(List<LogEvent> same, long least) {
        long quiet = end - last(same);
        return quiet > least && Rhythm.hasEnded((last(same) - same.getFirst().first().millis()) / (count(same) - 1), quiet);
    }

    private static long last(List<LogEvent> same) {
        return same.stream().mapToLong(event -> event.last().millis()).max().orElseThrow();
    }

    /** The most frequent warning that the catalogue does not know, and that has been going on for a while. */
    public Optional<LogEvent> unknownWarning() {
        return events.stream().filter(event -> event.known().isEmpty() && event.level() == LogLevel.WARN)
            .filter(this::persists).max(Comparator.comparingLong(LogEvent::count));
    }

    private static long count(List<LogEvent> same) {
        return same.stream().mapToLong(LogEvent::count).sum();
    }

    /** The errors that the catalogue does not know, the most frequent first. Only a restart is known to end them. */
    List<LogEvent> unrecognized() {
        return events.stream().filter(event -> event.known().isEmpty() && event.level() == LogLevel.ERROR)
            .sorted(Comparator.comparingLong(LogEvent::count).reversed()).toList();
    }
}
