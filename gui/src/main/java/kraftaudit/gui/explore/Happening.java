package kraftaudit.gui.explore;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.account.Chronology;
import kraftaudit.audit.facts.words.CourseWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.CheckFigure;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.StateFigure;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.textlog.LogLine;

/**
 * A row of the chronology.
 *
 * @param time   in milliseconds since 1970
 * @param basis  such as {@code proven} or {@code your note}
 * @param record empty unless a record shows it
 */
public record Happening(long time, String what, String basis, Optional<Locator> record, Optional<LogLine> line, String source) {
    private static final String NOTE = "your note";

    /** Those of the story's incident. Without one, those of all incidents, with the voter changes, elections and breaks. */
    public static List<Happening> of(Story story, Explorer explorer) {
        List<IncidentAccount> incidents = story.account().map(List::of).orElse(explorer.stories().incidents());
        List<Happening> all = new ArrayList<>();
        incidents.forEach(incident -> explorer.postMortem(incident).chronology().forEach(entry -> all.add(of(entry))));
        Set<Locator> told = all.stream().flatMap(row -> row.record.stream()).collect(Collectors.toSet());
        Interval time = story.account().map(IncidentAccount::time).orElse(Interval.ALWAYS);
        explorer.timeline().lanes().stream().filter(Lane::hasFigures).forEach(lane -> lane.items().forEach(item ->
            of(lane.figure(item).orElseThrow(), item).filter(row -> time.overlaps(Interval.at(row.time)))
                .filter(row -> story.account().isEmpty() && !told.contains(Locator.offset("", item.locator().offset()))
                    || item.kind() != Kind.LEADER && !item.status().equals(Optional.of(Status.PROVEN)))
                .ifPresent(all::add)));
        if (story.account().isEmpty()) {
            story.incident().stream().flatMap(incident -> CourseWords.of(incident).stream()).forEach(step ->
                all.add(ofRecord(step.at().timestamp(), IncidentWords.sentence(step.words()),
                    Locator.offset("", step.at().offset()))));
            story.diagnosis().stream().flatMap(diagnosis -> explorer.references().evidenceOf(diagnosis).stream())
                .filter(entry -> entry.row().first().utc().isPresent())
                .forEach(entry -> all.add(ofLine(entry.row().first().millis(),
                    IncidentWords.sentence(entry.nodeName() + ": " + entry.row().summary()), "logged", entry.row().line())));
        }
        return all.stream().filter(row -> Times.isTime(row.time)).distinct().sorted(Comparator.comparingLong(Happening::time))
            .toList();
    }

    /** The source without the folders of its file. */
    public String shortSource() {
        return line.map(LogLine::withoutFolders).orElse(source);
    }

    /** The same rows with the user's notes among them. */
    public static List<Happening> withNotes(List<Happening> rows, Map<Long, List<String>> notes) {
        Stream<Happening> noted = notes.entrySet().stream().flatMap(at -> at.getValue().stream()
            .map(text -> new Happening(at.getKey(), text, NOTE, Optional.empty(), Optional.empty(), "")));
        return Stream.concat(rows.stream(), noted).sorted(Comparator.comparingLong(Happening::time)).toList();
    }

    private static Happening of(Chronology.Entry entry) {
        return switch (entry.place()) {
            case Evidence.Offset(long offset) -> new Happening(entry.time(), entry.sentence(), entry.basis(),
                Optional.of(Locator.offset("", offset)), Optional.empty(), entry.source());
            case Evidence.Line(LogLine line) -> ofLine(entry.time(), entry.sentence(), entry.basis(), line);
            case Evidence.Copy _ -> new Happening(entry.time(), entry.sentence(), entry.basis(), Optional.empty(),
                Optional.empty(), entry.source());
        };
    }

    private static Optional<Happening> of(Figure figure, Item item) {
        return Optional.ofNullable(switch (figure) {
            case ChangeFigure mark when !item.locator().isEmpty() -> ofRecord(item.timestampFrom(), mark.title() + ".",
                item.locator());
            case ChangeFigure mark -> mark.line().map(line -> ofLine(item.timestampFrom(), mark.title() + ".", "logged", line))
                .orElseGet(() -> inferred(item.timestampFrom(), mark.title()));
            case BreakFigure mark -> inferred(mark.event().time(), mark.title());
            case LeaderFigure bar when bar.period().leader().isPresent() && item.locator().offset() >= 0 -> led(bar, item);
            case LeaderFigure _, StateFigure _, CheckFigure _, IncidentFigure _, SpanFigure _ -> null;
        });
    }

    private static Happening led(LeaderFigure bar, Item item) {
        return ofRecord(item.timestampFrom(),
            "Controller " + bar.period().leader().getAsInt() + " led the quorum in epoch " + bar.period().epoch() + ".",
                item.locator());
    }

    private static Happening inferred(long time, String title) {
        return new Happening(time, title + ".", "inferred", Optional.empty(), Optional.empty(), "");
    }

    private static Happening ofRecord(long time, String what, Locator record) {
        return new Happening(time, what, "proven", Optional.of(record), Optional.empty(), "offset " + record.offset());
    }

    private static Happening ofLine(long time, String what, String basis, LogLine line) {
        return new Happening(time, what, basis, Optional.empty(), Optional.of(line), line.toString());
    }
}
