package kraftaudit.gui.selection;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.words.RoutineWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.lanes.Takeover;
import kraftaudit.gui.explore.QuorumMarks;
import kraftaudit.gui.explore.Stories;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Filter;
import kraftaudit.gui.widgets.Entry;
import kraftaudit.replay.health.Incident;

/** Fills the list on the left. The diagnoses come as the audit ranks them, and what one of them tells is not listed again. */
public record Entries(AuditReport report, Answers answers, Exploration exploration) {
    public List<Entry> of(Set<Entry.Section> open) {
        ClusterViewModel model = exploration.model();
        List<Diagnosis> diagnoses = answers.triage().diagnoses();
        List<Entry> entries = new ArrayList<>();
        if (!model.notes().isEmpty()) {
            entries.add(new Entry.Heading("Your notes"));
            model.notes().forEach(note -> entries.add(new Entry.Noted(note)));
        }
        entries.add(new Entry.Heading(switch (diagnoses.size()) {
            case 0 -> "No diagnosis";
            case 1 -> "1 diagnosis";
            default -> diagnoses.size() + " diagnoses, the most urgent first";
        }));
        diagnoses.forEach(diagnosis -> entries.add(new Entry.Diagnosed(diagnosis)));
        for (Entry.Section section : Entry.Section.values()) {
            List<Entry> inside = inside(section);
            if (!inside.isEmpty()) {
                entries.add(new Entry.Folder(section, title(section, inside.size()), open.contains(section)));
                entries.addAll(open.contains(section) ? inside : List.of());
            }
        }
        entries.add(new Entry.Overview("What was examined"));
        return entries;
    }

    private String title(Entry.Section section, int count) {
        Analysis analysis = exploration.explorer().analysis();
        return switch (section) {
            case INCIDENTS -> English.count(count, "further incident");
            case ROUTINE -> "Routine: " + RoutineWords.line(analysis.incidents(), analysis.journal().changes(),
                    ids -> Names.nodes("broker", ids))
                .orElse(English.count(count, "event"));
            case QUORUM -> English.count(count, "change") + " of voters and leaders";
            case NOTES -> English.count(count, "note");
            case UNDECIDED -> English.count(count, "check") + " that these files cannot decide";
        };
    }

    private List<Entry> inside(Entry.Section section) {
        return switch (section) {
            case INCIDENTS -> further();
            case ROUTINE -> incidents(Incident::planned);
            case QUORUM -> quorum();
            case NOTES -> answers.triage().notes().stream()
                .filter(note -> report.findings().contains(note) && filter().severities().contains(Kind.NOTE))
                .<Entry>map(Entry.Found::new).toList();
            case UNDECIDED -> report.outcomes().stream().filter(outcome -> !outcome.undecided().isEmpty())
                .<Entry>map(Entry.Doubt::new).toList();
        };
    }

    private List<Entry> further() {
        Stories stories = exploration.explorer().stories();
        Stream<Entry> accounted = stories.incidents().stream().filter(incident -> stories.of(incident).diagnosis().isEmpty())
            .map(incident -> new Entry.Accounted(incident, PostMortem.headline(incident, exploration.explorer().analysis())));
        return Stream.concat(accounted,
            incidents(incident -> !incident.planned() && stories.of(incident).equals(Story.of(incident))).stream()).toList();
    }

    private Filter filter() {
        return exploration.model().filter().get();
    }

    private List<Entry> incidents(Predicate<Incident> wanted) {
        return exploration.explorer().analysis().incidents().stream().filter(wanted)
            .filter(incident -> filter().statuses().contains(incident.status()))
            .<Entry>map(incident -> Entry.Happened.of(incident, exploration.explorer().analysis())).toList();
    }

    /** Changes of voters and leaders, in the order of time. */
    private List<Entry> quorum() {
        QuorumMarks marks = exploration.explorer().quorumMarks();
        List<Item> told = exploration.explorer().diagnoses().stream().flatMap(one -> marks.changeOf(one).stream()).toList();
        Map<Entry, Double> times = new LinkedHashMap<>();
        marks.changes().stream().filter(mark -> !told.contains(mark) && filter().test(mark))
            .filter(mark -> marks.change(mark).orElseThrow().voterId().stream().noneMatch(filter().without()::contains))
            .forEach(mark -> times.put(new Entry.Changed(mark, marks.figure(mark).orElseThrow()),
                time(mark.timestampFrom(), mark.offsetFrom())));
        for (Takeover leader : Takeover.of(exploration.model().whole(), exploration.explorer().analysis())) {
            times.put(new Entry.Led(leader), time(leader.item().timestampFrom(), leader.item().offsetFrom()));
        }
        return times.entrySet().stream().sorted(Map.Entry.comparingByValue()).map(Map.Entry::getKey).toList();
    }

    /** The time if it is known: lost records are older than the records that replaced them, even at higher offsets. */
    private double time(long timestamp, long offset) {
        Timeline timeline = exploration.model().whole();
        if (!timeline.hasTimes()) {
            return offset;
        }
        return timestamp >= 0 ? timestamp : timeline.clock().timeAt(offset);
    }
}
