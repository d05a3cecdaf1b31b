package kraftaudit.audit.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.table.GenerationPeriod;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.exports.TimelineCsv;
import kraftaudit.audit.views.timeline.exports.TimelineDocuments;
import kraftaudit.audit.views.timeline.exports.TimelineSvg;
import kraftaudit.audit.views.timeline.exports.TimelineText;
import kraftaudit.audit.views.timeline.lanes.ClusterLanes;
import kraftaudit.replay.quorum.QuorumHistory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The history as lanes over the log. */
@Command(addMethodSubcommands = false, name = "timeline", header = "leaders, voters and events over time, as text or SVG",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit timeline [options] PATH...",
    description = {"", "Leaders, controllers, voter changes, copies and findings as lanes, as text, CSV, JSON or SVG.",
        "At high watermark h, what is shown at offset h - 1 is in force.",
        "--at 02:13 shows what happened then: elections, voters, brokers, partitions, topics and settings.", ""},
    footer = {"", "Examples:", "  kraft-audit timeline /captures/incident-42",
    "  kraft-audit timeline --at 02:13 /captures/incident-42",
        "  kraft-audit timeline --format svg node1 node2 node3 > timeline.svg"})
final class TimelineCommand extends CaptureCommand {
    private static final int LEAST_WIDTH = 400;
    private static final int MOST_WIDTH = 20_000;

    enum Format {
        TEXT, CSV, JSON, SVG;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum Over {
        OFFSET, TIME;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum Theme {
        LIGHT, DARK;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(names = "--format", paramLabel = "FORMAT", defaultValue = "text",
        description = "${COMPLETION-CANDIDATES} (default text)")
    private Format format;

    @Option(names = "--axis", paramLabel = "AXIS",
        description = "text and SVG: ${COMPLETION-CANDIDATES} (default offset for text, time for SVG)")
    private Over over;

    @Option(names = "--theme", paramLabel = "THEME", defaultValue = "light",
        description = "SVG: ${COMPLETION-CANDIDATES} (default light)")
    private Theme theme;

    @Option(names = "--width", paramLabel = "PIXELS", defaultValue = "1400", description = "SVG: 400 to 20000 (default 1400)")
    private int width;

    @Mixin
    private PeriodOptions period;

    @Override
    public Formats formats() {
        return new Formats(TimelineCsv.TABLE.header(), Map.of("timeline", TimelineDocuments.TimelineDocument.class),
            List.of("SVG: one picture without script, with titles for screen readers."));
    }

    @Override
    void check() throws WrongUsage {
        period.check();
        if (width < LEAST_WIDTH || width > MOST_WIDTH) {
            throw new WrongUsage("--width: expected " + LEAST_WIDTH + " to " + MOST_WIDTH + ", got " + width);
        }
    }

    @Override
    int answer(CaptureInput present) throws IOException {
        List<Analysis> shown = period.shares(present).stream().map(GenerationPeriod::generation).distinct().toList();
        CaptureInput capture = Generations.only(present, shown);
        List<ClusterReport> reports = Rules.check(capture).clusters();
        List<Timeline> whole = reports.stream().map(cluster -> ClusterLanes.of(capture, cluster)).toList();
        List<Period> parts = period.isGiven() ? period.of(capture.clusters()) : List.of();
        List<Timeline> timelines = new ArrayList<>(whole);
        for (int i = 0; i < parts.size(); i++) {
            timelines.set(i, whole.get(i).within(parts.get(i)));
        }
        Axis axis = over == Over.TIME || over == null && format == Format.SVG ? Axis.TIME : Axis.OFFSET;
        print(switch (format) {
            case TEXT -> reach(reports) + TimelineText.render(whole, parts, axis, output().style());
            case CSV -> TimelineCsv.render(timelines, csvForm());
            case JSON -> json(TimelineDocuments.of(timelines));
            case SVG -> TimelineSvg.svg(timelines, axis, width, theme == Theme.DARK ? Palette.DARK : Palette.LIGHT,
                isOfRedactedCopy());
        });
        return ExitCode.NOTHING;
    }

    /** The first lines, for the clusters whose copies cannot show the present. A period has its own end. */
    private String reach(List<ClusterReport> reports) {
        Page page = new Page(output().style());
        if (!period.isGiven()) {
            reports.forEach(report -> AnswerWords.reach(QuorumHistory.of(report.analysis().quorum()).present())
                .ifPresent(sentence -> page.line(0, 2, sentence)));
        }
        return page.toString();
    }
}
