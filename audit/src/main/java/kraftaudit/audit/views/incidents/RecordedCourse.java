package kraftaudit.audit.views.incidents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.history.DiscardedWrites;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.facts.words.CourseWords;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.timing.Skew;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogTime;

/** The course of an incident that has no page in the account: its records, and what its nodes logged. */
final class RecordedCourse {
    /** A start or an end this close to an incident belongs to it. */
    private static final long NEAR_MS = 2000;

    private final Incident incident;
    private final Analysis analysis;
    private final CommonClock clock;
    private final List<Entry> entries = new ArrayList<>();

    /** @param time in milliseconds since 1970 */
    public record Entry(long time, String words) {
    }

    private RecordedCourse(Incident incident, Analysis analysis) {
        this.incident = incident;
        this.analysis = analysis;
        clock = CommonClock.at(analysis, incident.began());
    }

    public static List<Entry> of(Incident incident, Analysis analysis) {
        RecordedCourse all = new RecordedCourse(incident, analysis);
        incident.absences().stream().filter(absence -> absence.isFault() && AbsenceWords.isExplained(absence))
            .forEach(absence -> all.add(all.clock.of(absence), AbsenceWords.clauses(List.of(absence)).get(0)
                + (absence.isMissedLate() ? ", then or earlier" : "")));
        CourseWords.of(incident).forEach(step -> all.add(all.clock.of(step.at()), step.words()));
        for (Discard lost : DiscardedWrites.of(analysis).in(incident)) {
            lost.until().ifPresent(time -> all.add(time, "the old leader's term ended, with " + Names.count(lost.count(),
                    "record")
                + " that the next leader did not have"));
        }
        Stream.concat(incident.absences().stream().map(Absence::node), incident.episodes().stream()
            .filter(episode -> episode.partition().isEmpty()).map(Episode::node)).distinct().forEach(all::addProcesses);
        return all.entries.stream().distinct().sorted(Comparator.comparingLong(Entry::time)).toList();
    }

    private void add(long time, String words) {
        entries.add(new Entry(time, words));
    }

    /** The lines of a node are on its own clock, which can differ from that of the records. */
    private void addProcesses(int node) {
        Skew open = clock.behind().isEmpty() ? clock.skew() : Skew.NONE;
        long began = incident.absences().stream().mapToLong(clock::of).reduce(clock.of(incident.from()), Math::min);
        Interval during = new Interval(began - NEAR_MS - open.ahead(),
            incident.lasts() ? Long.MAX_VALUE : clock.of(incident.until()) + NEAR_MS + open.behind());
        String name = Nodes.of(analysis).name(List.of(node));
        BiConsumer<LogTime, String> logged = (time, words) -> time.utc().stream().map(at -> clock.of(node, at))
            .filter(at -> during.overlaps(Interval.at(at)))
            .forEach(at -> add(at, name + words + (open.widest() > 0 ? ", by its own clock" : "")));
        for (KafkaProcess process : analysis.textLogs().ofNode(node).stream().flatMap(log -> log.processes().stream()).toList()) {
            if (process.startSeen()) {
                logged.accept(process.first(), " began to start");
            }
            process.ending().filter(Ending::isLogged)
                .ifPresent(ending -> logged.accept(ending.at(), words(ending)));
        }
    }

    private static String words(Ending ending) {
        return switch (ending.kind()) {
            case FAILED_START -> " failed to start";
            case HALTED -> " halted";
            case STOPPED -> " had shut down";
            default -> " logged its last line during a shutdown";
        };
    }
}
