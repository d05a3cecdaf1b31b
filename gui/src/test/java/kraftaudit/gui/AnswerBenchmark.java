package kraftaudit.gui;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.lanes.TopicOutages;
import kraftaudit.gui.explore.AnswerFields;
import kraftaudit.gui.explore.ChangeEntry;
import kraftaudit.gui.explore.ChosenPeriod;
import kraftaudit.gui.explore.Directory;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.PartitionEntry;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.explore.Stories;
import kraftaudit.gui.model.Unfolded;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Verdicts;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.RowTable;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;

/**
 * Measures how long the window takes to answer a selection, a search and a sort: {@code gui/benchmark answers [FOLDER]}. Each
 * time runs on the wall clock from the action until the answer has been laid out. The first time of each action counts too.
 */
public final class AnswerBenchmark {
    private static final double LIMIT_MS = 200;
    private static final double FIRST_SCREEN_AUDITS = 2;
    private static final double CHANGES_AUDITS = 5;
    private static final int ROUNDS = 5;
    private static final int MORE_PARTITIONS = 26;

    private final MainWindow window;
    private final CaptureView view;
    private final Map<String, List<Double>> times = new LinkedHashMap<>();
    /** The same in processor time, which other programs on the machine change less. */
    private final Map<String, List<Double>> work = new LinkedHashMap<>();

    private AnswerBenchmark(MainWindow window) {
        this.window = window;
        view = window.view().orElseThrow();
    }

    /** The arguments are the folder of a production week and the launcher, whose audit sets the limits for loading. */
    public static void main(String[] args) {
        int code = 1;
        try {
            double audit = secondsOfAudit(args[1], args[0]);
            Loaded loaded = opened(Path.of(args[0]));
            System.out.printf(Locale.ROOT, "audit %.1f s; first screen %.1f s (%.1f times); all changes %.1f s (%.1f times)%n",
                audit,
                loaded.firstScreen(), loaded.firstScreen() / audit, loaded.changes(), loaded.changes() / audit);
            boolean quick = loaded.firstScreen() <= FIRST_SCREEN_AUDITS * audit && loaded.changes() <= CHANGES_AUDITS * audit;
            code = new AnswerBenchmark(loaded.window()).measure() && quick ? 0 : 1;
        } catch (Exception failed) {
            failed.printStackTrace();
        }
        System.exit(code);
    }

    /** The second run counts: the first one may have to build, and fills the cache of files. */
    private static double secondsOfAudit(String launcher, String capture) throws Exception {
        ProcessBuilder audit = new ProcessBuilder(launcher, "audit", "--fail-on", "never", capture)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.INHERIT);
        audit.start().waitFor();
        long start = System.nanoTime();
        if (audit.start().waitFor() != 0) {
            throw new IllegalStateException("the audit failed");
        }
        return (System.nanoTime() - start) / 1e9;
    }

    /** With the seconds after which the first screen and the table of changes were there. */
    record Loaded(MainWindow window, double firstScreen, double changes) {
    }

    static Loaded opened(Path capture) throws Exception {
        long start = System.nanoTime();
        Platform.startup(() -> { });
        MainWindow window = firstScreen(capture, Files.createTempDirectory("benchmark"));
        double firstScreen = (System.nanoTime() - start) / 1e9;
        await(() -> window.view().orElseThrow().exploration().excerpt().get().changes().isPresent(), 100);
        double changes = (System.nanoTime() - start) / 1e9;
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        System.out.println((runtime.totalMemory() - runtime.freeMemory() >> 20) + " MiB of memory in use");
        return new Loaded(window, firstScreen, changes);
    }

    /** @param scratch where the window keeps its state */
    static MainWindow firstScreen(Path capture, Path scratch) throws Exception {
        Path memory = scratch.resolve("window.json");
        AtomicReference<MainWindow> window = new AtomicReference<>();
        Screenshots.onWindow(() -> {
            window.set(new MainWindow(Pipe.Settings.defaults(), List.of(), ArchiveLimits.DEFAULT, Rules::check, memory));
            Stage stage = new Stage();
            stage.setScene(new Scene(window.get(), 1366, 736));
            stage.show();
            window.get().open(List.of(capture), Optional.empty(), Optional.empty());
        });
        await(() -> window.get().view().isPresent(), 100);
        return window.get();
    }

    static void await(BooleanSupplier condition, long pauseMs) throws Exception {
        AtomicBoolean met = new AtomicBoolean();
        while (!met.get()) {
            Thread.sleep(pauseMs);
            Screenshots.onWindow(() -> met.set(condition.getAsBoolean()));
        }
    }

    private boolean measure() throws Exception {
        Exploration exploration = view.exploration();
        Directory names = exploration.explorer().directory();
        RowTable<ChangeEntry> changes = view.tables().changes();
        RowTable<PartitionEntry> partitions = view.tables().partitions();
        Stories stories = exploration.explorer().stories();
        List<IncidentAccount> incidents = stories.incidents();
        System.out.println(exploration.excerpt().get().changes().orElseThrow().size() + " rows of changes");
        Scope widest = widestTopic();
        for (int round = 0; round < ROUNDS; round++) {
            int turn = round;
            time("select everything", exploration::showAll);
            time("select a diagnosis", () -> exploration.tell(stories.of(exploration.explorer().diagnoses().getFirst())));
            Timeline whole = view.model().whole();
            time("select a time", () -> view.model().goToTime(whole.timeTo() - (whole.timeTo() - whole.timeFrom()) * turn / ROUNDS
                - 1, Optional.empty()));
            time("sort partitions", () -> partitions.sortBy(turn));
            time("select an incident", () -> exploration.tell(stories.of(incidents.get(turn % incidents.size()))));
            String topic = TopicOutages.of(exploration.explorer().analysis()).topics().get(round);
            time("select everything", exploration::showAll);
            time("open a topic", () -> view.model().unfolded()
                .set(new Unfolded(ROUNDS, Map.of(topic, Unfolded.FIRST_PARTITIONS))));
            time("choose widest topic", () -> exploration.choose(widest));
            time("open more of it", () -> view.model().unfolded().set(Unfolded.NONE.with(widest.name(), MORE_PARTITIONS)));
            time("drop the filter", () -> exploration.choose(Scope.ALL));
            for (String text : List.of("e", "events.j", "clickstream-" + round, "broker 10", "no such words")) {
                time("search", () -> window.tools().searchField().setText(text));
            }
            for (String text : List.of("topic events", "partition clickstream-0-", "broker 1", "principal user")) {
                Scope scope = names.find(text).get(round);
                time("filter by " + text.split(" ")[0], () -> {
                    exploration.choose(scope);
                    view.drawer().open(Drawer.Section.CHANGES);
                });
                // A filter that finds problems brings the table of partitions to the front.
                time("open the changes", () -> view.drawer().open(Drawer.Section.CHANGES));
            }
            time("drop the filter", () -> exploration.choose(Scope.ALL));
            time("open the changes", () -> view.drawer().open(Drawer.Section.CHANGES));
            time("sort changes", () -> changes.sortBy(3 - turn % 4));
            time("select a row", () -> changes.table().getSelectionModel().clearAndSelect(1000 * turn));
            TextField filter = (TextField) changes.bar().lookup("#changes-filter");
            time("filter rows by text", () -> filter.setText("fenced"));
            time("filter rows by text", filter::clear);
        }
        choosePeriods();
        times.forEach((what, all) -> System.out.printf(Locale.ROOT, "%-22s %s; processor time %s%n", what, figures(all),
            work.containsKey(what) ? figures(work.get(what)) : "not measured"));
        return times.values().stream().flatMap(List::stream).allMatch(time -> time < LIMIT_MS);
    }

    /** Of those that had an outage. */
    private Scope widestTopic() {
        Explorer explorer = view.exploration().explorer();
        ClusterState end = explorer.analysis().end().orElseThrow();
        Entity topic = TopicOutages.of(explorer.analysis()).topics().stream().flatMap(name -> end.topic(name).stream())
            .max(Comparator.comparingInt(Entity::partitionCount)).orElseThrow();
        System.out.println("the widest topic, " + topic.name() + ", has " + topic.partitionCount() + " partitions");
        return explorer.directory().find("topic " + topic.name()).getFirst();
    }

    /** The verdict may take longer than the limit, so this measures the longest time for which the window does not react. */
    private void choosePeriods() throws Exception {
        Verdicts verdicts = view.exploration().verdicts();
        Timeline whole = view.model().whole();
        for (ChosenPeriod period : ChosenPeriod.presets(whole, ZoneOffset.UTC).values()) {
            ComplianceRequest request = period.in(ComplianceRequest.DEFAULT, ZoneOffset.UTC, Explorer.latestDate(whole));
            AtomicBoolean isShown = new AtomicBoolean();
            long start = System.nanoTime();
            Platform.runLater(() -> verdicts.ask(request, () -> isShown.set(true), refused -> isShown.set(true)));
            double longest = 0;
            do {
                long asked = System.nanoTime();
                Benchmark.pulse(view);
                longest = Math.max(longest, (System.nanoTime() - asked) / 1e6);
            } while (!isShown.get());
            System.out.printf(Locale.ROOT, "the verdict for %s took %.0f ms%n", period.words(),
                (System.nanoTime() - start) / 1e6);
            times.computeIfAbsent("choose a period", any -> new ArrayList<>()).add(longest);
        }
    }

    private static String figures(List<Double> all) {
        return String.format(Locale.ROOT, "median %4.0f ms, worst %4.0f ms", all.stream().sorted().toList().get(all.size() / 2),
            Collections.max(all));
    }

    /** Processor time of the window's thread and of the threads for queries, in nanoseconds. */
    private static long processorTime() {
        return Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().matches("query|JavaFX Application.*|ForkJoinPool.commonPool.*"))
            .mapToLong(thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId())).sum();
    }

    private void time(String what, Runnable action) throws Exception {
        // As between two clicks: what the last action began, such as drawing, has ended.
        Thread.sleep(400);
        long before = processorTime();
        long start = System.nanoTime();
        Screenshots.onWindow(action);
        CountDownLatch queried = new CountDownLatch(1);
        view.services().queries().execute(queried::countDown);
        queried.await();
        await(this::hasAnswered, 2);
        Benchmark.pulse(view);
        times.computeIfAbsent(what, any -> new ArrayList<>()).add((System.nanoTime() - start) / 1e6);
        work.computeIfAbsent(what, any -> new ArrayList<>()).add((processorTime() - before) / 1e6);
    }

    private boolean hasAnswered() {
        Exploration exploration = view.exploration();
        return !exploration.awaitsExcerpt() && window.tools().searchField().isCurrent()
            && !AnswerFields.of(exploration.answer().get()).isEmpty()
            && Stream.of(view.tables().partitions(), view.tables().changes())
            .allMatch(table -> !table.isVisible() || table.isCurrent());
    }
}
