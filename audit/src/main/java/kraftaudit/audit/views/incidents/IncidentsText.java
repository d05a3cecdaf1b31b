package kraftaudit.audit.views.incidents;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;
import kraftaudit.audit.facts.account.IncidentFactSheet;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.trouble.StatedCause;
import kraftaudit.audit.facts.words.CoverageWords;
import kraftaudit.audit.facts.words.DiscardWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.LateWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.answers.Overview;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.timing.LateCommits;
import kraftaudit.replay.quorum.timing.LateSpell;
import kraftaudit.replay.quorum.watermark.Stall;

/** Incidents for people. */
public final class IncidentsText {
    private static final int NAMED = 3;
    private static final int NAMED_IN_DETAIL = 20;
    private static final int NAME_COLUMN = 16;

    private IncidentsText() {
    }

    /**
     * @param chosenBy   words for a period or a filter, to follow "No incident"; empty if there is none
     * @param details    whether to print the chronology of each incident, and to list the routine
     */
    public static void write(Page page, ChosenIncidents chosen, String chosenBy, boolean details) {
        IncidentPages pages = new IncidentPages(chosen);
        List<String> unrecorded = pages.unrecorded().stream().map(fault -> IncidentWords.sentence(fault.clause())).toList();
        ChosenIncidents.WorstFirst faults = pages.untold();
        page.line(0, 2, title(chosen));
        String none = "The metadata log records no incident, but other files do";
        if (unrecorded.isEmpty()) {
            none = chosen.coverage().from().isEmpty() ? "No record could be examined" : "No incident was found";
        }
        int count = pages.count();
        page.line(0, 2, (count == 0 ? none : English.count(count, "incident")) + chosenBy + (count > 1 ? ", worst first." : "."));
        CoverageWords.ofHealth(chosen.coverage(), chosen.assumedMinIsr()).forEach(sentence -> page.line(0, 2, sentence));
        List<Interval> bursts = LateCommits.unobserved(chosen.analysis().quorum()).stream()
            .map(burst -> new Interval(burst.from(), burst.until())).filter(chosen.analysis().times()::overlaps).toList();
        if (!bursts.isEmpty()) {
            page.line(0, 2, "Commits may have been late after " + English.count(bursts.size(), "burst") + " of writes, last at "
                + Times.second(bursts.getLast().first()) + ". Only the text log of a leader on Kafka 4 shows that.");
        }
        PrimitiveIterator.OfInt ranks = IntStream.rangeClosed(1, count).iterator();
        faults.breaks().forEach(event -> historyBreak(page, ranks.next(), event, chosen));
        if (details) {
            chosen.ofBreaks().forEach(account -> postMortem(page, "With it:", account, chosen, true));
        }
        pages.splits().forEach(split -> incident(page, ranks.next(), split, chosen, details));
        chosen.accounts().forEach(account -> postMortem(page, ranks.next().toString(), account, chosen, details));
        faults.worse().forEach(incident -> incident(page, ranks.next(), incident, chosen, details));
        faults.stalls().forEach(stall -> stall(page, ranks.next(), stall));
        faults.late().forEach(spell -> late(page, ranks.next(), spell, chosen));
        faults.lesser().forEach(incident -> incident(page, ranks.next(), incident, chosen, details));
        if (!unrecorded.isEmpty()) {
            page.heading("Not recorded in the metadata log");
            unrecorded.forEach(line -> page.line(2, 4, line));
        }
        if (!pages.discards().isEmpty()) {
            page.heading("Discarded writes");
            pages.discards().forEach(lost -> page.line(2, 4, IncidentWords.sentence(DiscardWords.clause(lost))));
        }
        truncatedChanges(chosen).ifPresent(sentence -> page.blank().line(0, 2, sentence));
        RoutineText.write(page, chosen, pages, details);
    }

    private static void postMortem(Page page, String label, IncidentAccount account, ChosenIncidents chosen, boolean details) {
        int named = details ? NAMED_IN_DETAIL : NAMED;
        PostMortem report = details ? PostMortem.of(account, chosen.analysis(), named)
            : PostMortem.withoutChronology(account, chosen.analysis(), named);
        PostMortemText.writeTop(page, label, report, new Told(account).further(chosen, named),
            details || account.hasSeriousLoss());
        if (details) {
            PostMortemText.writeCourse(page, report);
        }
    }

    static String title(ChosenIncidents chosen) {
        return Words.cluster(chosen.cluster()) + Overview.period(chosen.coverage()).map(period -> ", " + period).orElse("")
            + chosen.endedBy().map(end -> ", before " + BreakWords.name(end)).orElse("");
    }

    private static void historyBreak(Page page, int rank, Break event, ChosenIncidents chosen) {
        page.blank().line(0, 3, rank + "  " + BreakWords.sentence(event));
        facts(event, chosen).forEach(fact -> fact(page, fact.get(0), fact.get(1)));
    }

    /** Names and values for a restore, a wipe or a second log. */
    static List<List<String>> facts(Break event, ChosenIncidents chosen) {
        List<List<String>> facts = new ArrayList<>();
        if (!chosen.breaks().get(event).isEmpty()) {
            facts.add(List.of("Lost", String.join(" ", chosen.breaks().get(event))));
        }
        if (!event.holders().isEmpty()) {
            String log = event.kind().isSuccession() ? "the earlier log" : "one of the two logs";
            facts.add(List.of("Ongoing", log + " is still on " + Names.nodes("node", event.holders())));
        }
        chosen.faultsIn(event).forEach(fault -> facts.add(List.of("With it", fault)));
        if (event.kind() == Break.Kind.INTERLUDE) {
            facts.add(List.of("Not counted", "the outages while the other log was in use"));
        }
        facts.add(List.of("Evidence", BreakWords.evidence(event)));
        return facts;
    }

    static Optional<String> truncatedChanges(ChosenIncidents chosen) {
        return Optional.of(chosen.truncatedChanges()).filter(count -> count > 0).map(count -> "The text logs also show "
            + English.count(count, "lost voter change") + ". See `kraft-audit voters --changes`.");
    }

    private static void late(Page page, int rank, LateSpell spell, ChosenIncidents chosen) {
        page.blank().line(0, 3, rank + "  " + LateWords.outage(spell));
        fact(page, "Began", Times.second(spell.time().from()) + ", metadata offset " + Names.number(spell.offset()));
        if (spell.isOngoing()) {
            fact(page, "Ongoing", "at the end of the log");
        } else {
            fact(page, "Lasted", Times.lasted(spell.time().millis()));
        }
        fact(page, "Why", String.join(" ", LateWords.why(spell)));
        chosen.faultsIn(spell).forEach(fault -> fact(page, "With it", fault.clause()));
        fact(page, "Evidence", LateWords.evidence(spell));
    }

    private static void stall(Page page, int rank, Stall stall) {
        page.blank().line(0, 3, rank + "  " + StallWords.outage(stall));
        long began = stall.record().timestamp();
        fact(page, "Began", Times.second(began) + ", metadata offset " + Names.number(stall.record().offset()));
        if (stall.isOngoing()) {
            fact(page, "Ongoing", StallWords.outlook(stall));
        } else {
            fact(page, "Lasted until", "at least " + Times.second(stall.until(), began));
        }
        fact(page, "Why", StallWords.why(stall));
        fact(page, "Evidence", StallWords.evidence(stall));
    }

    private static void incident(Page page, int rank, Incident incident, ChosenIncidents chosen, boolean details) {
        page.blank().line(0, 3, rank + "  " + IncidentWords.sentence(IncidentWords.summary(incident)));
        facts(incident, chosen, details).forEach(fact -> fact(page, fact.get(0), fact.get(1)));
    }

    /** Names and values for an incident that has no page. A value with an empty name belongs to the name before it. */
    static List<List<String>> facts(Incident incident, ChosenIncidents chosen, boolean details) {
        int named = details ? NAMED_IN_DETAIL : NAMED;
        List<List<String>> facts = new ArrayList<>(IncidentFactSheet.of(incident, chosen.analysis(), named));
        facts.addAll(StatedCause.facts(incident, named));
        if (chosen.lostMajorities().containsKey(incident)) {
            facts.add(List.of("Why", String.join(" ", chosen.lostMajorities().get(incident))));
        }
        List<RecordedCourse.Entry> steps = details ? RecordedCourse.of(incident, chosen.analysis()) : List.of();
        for (int i = 0; i < steps.size(); i++) {
            facts.add(List.of(i == 0 ? "Timeline" : "", Times.second(steps.get(i).time(), incident.from().timestamp())
                + "  " + steps.get(i).words()));
        }
        return facts;
    }

    private static void fact(Page page, String name, String value) {
        page.line(name.isEmpty() ? 3 + NAME_COLUMN : 3, 5 + NAME_COLUMN, name.isEmpty() ? value : name
            + " ".repeat(NAME_COLUMN - name.length()) + value);
    }
}
