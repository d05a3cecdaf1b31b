package kraftaudit.gui;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.OtherLogs;
import kraftaudit.gui.model.Search;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.replay.textlog.LogLine;

/**
 * A result of the search field.
 *
 * @param show goes there
 */
record Hit(String text, Consumer<CaptureView> show) {
    /** This many names come before the events. The others follow them. */
    private static final int FIRST_NAMES = 30;
    /** The search of the text logs comes after this many results at most. */
    private static final int BEFORE_TEXT_LOGS = 5;
    private static final Pattern LINE = Pattern.compile("(.+):([1-9][0-9]{0,17})");

    /** Offsets, times and locators first, then topics, partitions, brokers and principals, then what happened. */
    static List<Hit> of(Explorer explorer, Viewport onScreen, String text, BooleanSupplier stop) {
        List<Search.Result> results = Search.of(explorer.timeline(), text, stop);
        List<Hit> names = explorer.directory().find(text).stream()
            .map(scope -> new Hit("Show only " + scope.words(), view -> view.exploration().choose(scope))).toList();
        int first = Math.min(FIRST_NAMES, names.size());
        List<Hit> hits = new ArrayList<>();
        explorer.references().named(text).forEach(entry -> hits.add(new Hit(entry.row().line() + ": " + entry.row().summary(),
            view -> view.exploration().inspect(new Focus.OfLog(entry)))));
        hits.addAll(otherLines(explorer, text.strip()));
        OptionalLong time = time(explorer.timeline(), onScreen, text);
        List<Hit> inEachLog = inEachLog(explorer, text);
        hits.addAll(inEachLog);
        results.stream().filter(result -> result.item().isEmpty() && (inEachLog.isEmpty() || result.place().isPresent()))
            .map(result -> time.isEmpty() ? of(result)
            : new Hit("go to " + Times.shown(time.getAsLong()).replace(".000", ""),
                view -> view.model().goToTime(lastMillisecond(explorer.timeline(), time.getAsLong(), text), Optional.empty())))
                        .forEach(hits::add);
        hits.addAll(names.subList(0, first));
        results.stream().filter(result -> result.item().isPresent()).map(Hit::of).forEach(hits::add);
        hits.addAll(names.subList(first, names.size()));
        if (!explorer.lines().sources().isEmpty()) {
            hits.add(Math.min(BEFORE_TEXT_LOGS, hits.size()), new Hit("Find \"" + text.strip() + "\" in the text logs", view -> {
                view.lines().page().find(text.strip());
                view.drawer().open(Drawer.Section.LINES);
            }));
        }
        return hits;
    }

    /** As {@code voters --at} does, it answers for each log that had a high watermark. Empty if the cluster has only one. */
    private static List<Hit> inEachLog(Explorer explorer, String text) {
        OtherLogs logs = new OtherLogs(explorer.analysis());
        return Search.highWatermarkIn(text).stream().filter(_ -> explorer.analysis().generations().size() > 1).boxed()
            .flatMap(value -> logs.reaching(value).stream())
            .filter(moment -> !moment.generation().isEmpty() || moment.value() <= explorer.timeline().offsetTo())
            .map(moment -> new Hit("go to high watermark " + moment.value()
                + (logs.isCommonPast(moment.value()) ? "" : BreakWords.which(logs.logOf(moment).orElseThrow())),
                view -> view.model().select(moment, Optional.empty()))).toList();
    }

    /** As for {@code --at}, a time that is given to the second includes that whole second, as far as the log has it. */
    private static long lastMillisecond(Timeline timeline, long time, String text) {
        Moment moment = Moment.parse(text.strip(), Zone.current(), Explorer.latestDate(timeline));
        if (moment instanceof Moment.Before || !moment.unit().equals(Duration.ofSeconds(1))) {
            return time;
        }
        return time <= timeline.clock().last() ? Math.min(time + 999, timeline.clock().last()) : time + 999;
    }

    /** A time of day is on the day that is on screen, if only one is. Otherwise it means the same as for {@code --at}. */
    private static OptionalLong time(Timeline timeline, Viewport onScreen, String text) {
        OptionalLong time = Search.timeIn(timeline, text);
        if (time.isEmpty() || !(Moment.parse(text, Zone.current()) instanceof Moment.Clock clock)) {
            return time;
        }
        Viewport times = onScreen.on(Axis.TIME, timeline);
        LocalDate first = LocalDate.ofInstant(Instant.ofEpochMilli((long) times.from()), clock.zone());
        // A day that is shown whole ends at the next midnight.
        LocalDate last = LocalDate.ofInstant(Instant.ofEpochMilli((long) times.to() - 1), clock.zone());
        return first.equals(last) ? OptionalLong.of(first.atTime(clock.clock()).atZone(clock.zone()).toInstant().toEpochMilli())
            : time;
    }

    /** For a text such as {@code server.log:574}, the lines at which the audit has no event. */
    private static List<Hit> otherLines(Explorer explorer, String text) {
        Matcher typed = LINE.matcher(text);
        if (!typed.matches()) {
            return List.of();
        }
        List<LogLine> ofEvents = explorer.references().named(text).stream().map(entry -> entry.row().line()).toList();
        return explorer.lines().filesNamed(typed.group(1)).stream().map(file -> new LogLine(file, Long.parseLong(typed.group(2))))
            .filter(line -> !ofEvents.contains(line)).map(line -> new Hit("Open " + line, view -> {
                view.lines().open(line);
                view.drawer().open(Drawer.Section.LINES);
            })).toList();
    }

    private static Hit of(Search.Result result) {
        return new Hit(result.text(), view -> {
            // A place names a copy. For an offset alone the view chooses the copy.
            if (result.place().isPresent()) {
                view.show(result.place().get());
            } else {
                result.item().ifPresentOrElse(view::show, () -> result.highWatermark().ifPresent(view.model()::go));
            }
        });
    }
}
