package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Verdicts;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testfx.api.FxToolkit;

/** The window's model has the times, offsets and outcomes that the commands print, on every packed capture. */
class SameAsCommandsTest {
    private static final String STALL = "STALLED_VOTER_CHANGE";
    /** The last number in the first sentence about the high watermark is its upper bound. */
    private static final Pattern AT_MOST = Pattern.compile("high watermark was (?:at most |between \\S+ and )?([0-9,]*[0-9])");

    /** The model needs the window's thread, but no stage for each case. */
    @BeforeAll
    static void startToolkit() throws TimeoutException {
        FxToolkit.registerPrimaryStage();
    }

    static Stream<String> captures() throws IOException {
        return Sweep.share(Stream.concat(Stream.of("samples/lost-voter-change"), Captures.archives()))
            .filter(Sweep.quarter(SameAsCommandsTest.class)).map(name -> "../" + name)
            .filter(path -> path.matches(System.getProperty("capture", ".*")));
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("captures")
    void marksBandsAndCursorAgree(String given) throws Exception {
        String path = given.endsWith(".tar.xz") ? Captures.unpacked(Path.of(given)).toString() : given;
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            List<Explorer> clusters = load(archives, path, false);
            boolean hasPast = clusters.stream().anyMatch(cluster -> cluster.analysis().generations().size() > 1);
            List<Explorer> all = (hasPast ? load(archives, path, true) : clusters).stream()
                .filter(cluster -> !SecondLogs.repeatsEarlier(cluster.analysis())).toList();
            // The window shows a common past in each history that has it, and the commands list it once.
            Function<Stream<String>, List<String>> listed = marks -> (hasPast ? marks.distinct() : marks).sorted().toList();
            assertEquals(rows("voters", "--changes", "--format", "csv", path)
                    .map(row -> String.join(" ", row[5], millis(row[1]), row[2], outcome(row))).sorted().toList(),
                listed.apply(withoutRepeats(lanes(all, "voter changes")
                    .flatMap(lane -> lane.items().stream().map(mark -> change(lane, mark))).toList())));
            List<String[]> incidents = rows("incidents", "--format", "csv", path).toList();
            // A stall is drawn at the mark of its change.
            incidents.stream().filter(row -> row[2].equals(STALL)).forEach(row -> assertTrue(lanes(all, "voter changes")
                .anyMatch(lane -> lane.items().stream().anyMatch(mark -> Long.toString(mark.offsetFrom()).equals(row[6])
                    && ((ChangeFigure) lane.figure(mark).orElseThrow()).stall().isPresent())), String.join(",", row)));
            if (all.stream().noneMatch(cluster -> cluster.timeline().clock().isEmpty())) {
                // A restore and an entry of the metadata log's own list have a heading too, but no chronology and no band.
                assertEquals(Stream.of(run("incidents", "--format", "markdown", path).split("\n## ([0-9]+\\.|With it:) "))
                    .skip(1).filter(section -> section.contains("\n### Chronology\n"))
                    .map(page -> page.lines().findFirst().orElseThrow()).collect(Collectors.toSet()),
                    lanes(all, "incidents").flatMap(lane -> lane.figures().stream())
                        .map(band -> Quote.markdown(((IncidentFigure) band).headline())).collect(Collectors.toSet()));
            }
            List<String[]> breaks = incidents.stream()
                .filter(row -> row[3].equals("false") && !Set.of("UNRECORDED", "LATE_COMMITS", "DISCARDED_WRITES", STALL)
                        .contains(row[2]))
                // The column is unrecorded_nodes. A break between the copies of two brokers names no controller.
                .filter(row -> !row[row.length - 7].isEmpty() || row[2].equals("SPLIT") && row[6].equals(row[7])).toList();
            for (String[] row : breaks) {
                assertTrue(lanes(all, "breaks").flatMap(lane -> lane.items().stream())
                    .anyMatch(mark -> String.join(",", row).contains(mark.label().substring(1))), String.join(",", row));
            }
            assertEquals(rows("check", "--format", "csv", path).map(row -> row[1] + " " + row[3]).toList(), clusters.stream()
                .flatMap(cluster -> cluster.verdict().decision().compliance().controls().stream())
                .map(control -> control.id() + " " + control.result()).toList());
            if (clusters.size() == 1 && !clusters.get(0).report().cluster().conflict()) {
                cursorAgrees(clusters.get(0), path);
            }
        }
    }

    private static List<Explorer> load(Archives archives, String path, boolean withPast) throws Exception {
        try {
            CaptureInput present = CaptureLoader.load(CaptureFinder.findWithTextLogs(archives.given(List.of(Path.of(path)))),
                Pipe.Settings.defaults(), CaptureLoader.Progress.NONE);
            CaptureInput capture = withPast ? Generations.all(present) : present;
            AuditReport report = Rules.check(capture);
            Triage triage = Answers.of(report).triage();
            return report.clusters().stream().map(cluster -> new Explorer(capture, report, cluster, triage,
                ComplianceRequest.DEFAULT)).toList();
        } catch (NothingFound onlySettings) {
            return List.of();
        }
    }

    /** The CSV file has a stalled change as undecided, with true in its column stalled. */
    private static String outcome(String[] row) {
        boolean isStalled = row[9].equals("UNDECIDED") && row[row.length - 6].equals("true");
        return isStalled ? "STALLED" : row[9];
    }

    private static String change(Lane lane, Item mark) {
        String outcome = mark.label().replaceFirst(".*: (\\w+).*", "$1").toUpperCase(Locale.ROOT);
        return String.join(" ", lane.name().replaceAll("\\D", ""), Long.toString(mark.timestampFrom()),
            mark.offsetTo() > mark.offsetFrom() ? Long.toString(mark.offsetFrom()) : "", outcome);
    }

    /** Selects what has only a time: the changes from text logs, and one state of a controller. */
    private static void cursorAgrees(Explorer cluster, String path) throws Exception {
        ClusterViewModel model = new ClusterViewModel(cluster.report(), cluster.timeline());
        Exploration exploration = new Exploration(cluster, model, Runnable::run, new Verdicts(cluster, Runnable::run));
        for (Item item : Stream.concat(timed(cluster, "voter changes"), timed(cluster, "controller ").limit(1)).toList()) {
            Screenshots.onWindow(() -> model.goToTime(item.timestampFrom(), Optional.of(item)));
            Screenshots.onWindow(() -> { });
            String printed = run("voters", "--at", Instant.ofEpochMilli(item.timestampFrom()).toString(), path)
                .replaceAll("\\s+", " ");
            List<QuorumAnswer> answers = exploration.answer().get().answers().stream()
                .filter(answer -> answer.outside().isEmpty()).toList();
            Matcher bound = AT_MOST.matcher(printed);
            assertEquals(!answers.isEmpty(), bound.find(), printed);
            if (!answers.isEmpty()) {
                assertEquals(Long.parseLong(bound.group(1).replace(",", "")), answers.get(0).highWatermark().atMost(),
                    item.label());
                assertTrue(printed.contains(AnswerWords.withReason(answers.get(0))), printed);
            }
        }
    }

    private static Stream<Item> timed(Explorer cluster, String lanes) {
        return lanes(List.of(cluster), lanes).flatMap(lane -> lane.items().stream())
            .filter(item -> item.locator().isEmpty() && item.timestampFrom() > 0);
    }

    /** The timeline of the present repeats the marks of an earlier log, without the offsets of that log. */
    private static Stream<String> withoutRepeats(List<String> marks) {
        Set<String> repeats = marks.stream().filter(mark -> !mark.contains("  "))
            .map(mark -> mark.replaceFirst(" [0-9]+ ([A-Z]+)$", "  $1")).collect(Collectors.toSet());
        return marks.stream().filter(mark -> !mark.contains("  ") || !repeats.contains(mark));
    }

    private static Stream<Lane> lanes(List<Explorer> clusters, String name) {
        return clusters.stream().flatMap(cluster -> cluster.timeline().lanes().stream())
            .filter(lane -> lane.name().startsWith(name));
    }

    private static String millis(String time) {
        return Long.toString(time.isEmpty() ? -1 : Instant.parse(time).toEpochMilli());
    }

    /** The columns that are compared stand before or after those with commas in them. */
    private static Stream<String[]> rows(String... args) {
        return run(args).lines().skip(1).map(line -> line.split(",", -1));
    }

    private static String run(String... args) {
        return Ran.onLoaded(args).out();
    }
}
