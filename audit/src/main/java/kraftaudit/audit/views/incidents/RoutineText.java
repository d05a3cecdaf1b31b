package kraftaudit.audit.views.incidents;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.RoutineWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.Account;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.ReleaseMove;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;

/** The planned work below the list of incidents. */
final class RoutineText {
    private record Entry(long time, String words) {
    }

    /** @param incident its number in the list */
    private record Cause(Fault fault, int incident) {
    }

    private RoutineText() {
    }

    static void write(Page page, ChosenIncidents chosen, IncidentPages pages, boolean details) {
        RoutineWords.line(chosen.incidents(), chosen.changes(), ids -> Names.nodes("broker", ids))
            .ifPresent(line -> page.blank().line(0, 2, "Routine: " + line));
        List<Incident> routine = chosen.incidents().stream().filter(Incident::planned).toList();
        if (!details || routine.isEmpty()) {
            return;
        }
        Account account = Accounts.of(chosen.analysis());
        TimeIndex<Fault> stops = new TimeIndex<>();
        account.faults().stream().filter(fault -> fault.mayBeOrderly() && !fault.span().lasts())
            .forEach(fault -> stops.add(fault, fault.span().end().earliest(), fault.span().end().earliest()));
        Stream<Entry> moves = account.releases().stream()
            .filter(move -> chosen.analysis().times().overlaps(Interval.at(move.time()))).map(RoutineText::entry);
        TimeIndex<Cause> causes = new TimeIndex<>();
        chosen.accounts().forEach(incident -> Trigger.faults(incident.triggers())
            .forEach(fault -> causes.add(new Cause(fault, pages.numberOf(incident).orElseThrow()), fault.span().core())));
        Stream.concat(routine.stream().map(one -> withHarm(entry(one, stops), one, causes)), moves)
            .sorted(Comparator.comparingLong(Entry::time))
            .forEach(entry -> page.line(2, 4, Times.second(entry.time()) + "  " + entry.words()));
    }

    /** A restart can be planned, and yet cause an incident. */
    private static Entry withHarm(Entry entry, Incident routine, TimeIndex<Cause> causes) {
        Interval time = new Interval(entry.time(), Math.max(entry.time(), routine.until().timestamp()));
        List<Integer> controllers = routine.nodes(Episode.Type.CONTROLLER_RESTART);
        return causes.near(time).filter(cause -> cause.fault().mayBeOrderly() && cause.fault().span().core().overlaps(time))
            .filter(cause -> Stream.concat(controllers.stream(), routine.brokers().stream()).anyMatch(cause.fault()::isOf))
            .map(Cause::incident).min(Comparator.naturalOrder())
            .map(number -> new Entry(entry.time(), entry.words() + ", which caused incident " + number)).orElse(entry);
    }

    private static Entry entry(ReleaseMove move) {
        return new Entry(move.time(), "node " + move.node() + " moved from Kafka " + move.from() + " to " + move.to());
    }

    /** A single record does not show how long something took. */
    private static Entry entry(Incident routine, TimeIndex<Fault> stops) {
        long recorded = routine.from().timestamp();
        String summary = IncidentWords.summary(routine);
        Optional<Long> stopped = routine.lasts() ? Optional.empty() : stop(routine, stops);
        if (stopped.isPresent()) {
            return new Entry(stopped.get(), Times.lasted(routine.until().timestamp() - stopped.get()) + "  " + summary);
        }
        boolean hasLength = routine.lasts() || routine.lasted() > 0;
        return new Entry(recorded, hasLength ? IncidentWords.duration(routine) + "  " + summary : summary);
    }

    /** A controller's restart is only recorded when it is back. Its text log has the stop. */
    private static Optional<Long> stop(Incident routine, TimeIndex<Fault> stops) {
        long recorded = routine.from().timestamp();
        Interval back = new Interval(recorded - Absences.FENCED_WITHIN_MS, recorded + Absences.FENCED_WITHIN_MS);
        List<Integer> controllers = routine.nodes(Episode.Type.CONTROLLER_RESTART);
        return stops.near(back).filter(fault -> controllers.stream().anyMatch(fault::isOf)).map(Fault::span)
            .filter(span -> back.overlaps(Interval.at(span.end().earliest())) && SpanWords.isExact(span.from())).map(Span::from)
            .map(SpanWords::listed).filter(time -> time < recorded).min(Comparator.naturalOrder());
    }
}
