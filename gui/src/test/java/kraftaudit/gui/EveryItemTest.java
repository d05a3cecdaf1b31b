package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.canvas.Canvas;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Picture;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.lanes.TimelinePane;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.replay.Status;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/**
 * Clicks on every item in the real scene, and hovers over it. Whatever text then names the committed voters or a high watermark
 * has to agree with what the command {@code voters --at} prints for the moment that the window names.
 */
@Slow
@ExtendWith(ApplicationExtension.class)
class EveryItemTest {
    private static final Pattern STALLS_SPLITS_AND_RESTORES = Pattern.compile(".*(stall|restore|clone|wipe|lost).*\\.tar\\.xz");
    private static final Pattern MOMENT = Pattern.compile(
        "high watermark ([0-9,]*[0-9])|(?:([0-9-]{10}) )?([0-9]{2}:[0-9:.]+Z)|(the end)");
    private static final Pattern PRINTED = Pattern.compile("Committed voters[^:]*: ([^(]+) \\(([^;)]*)");
    private static final Pattern IN_SENTENCE = Pattern.compile(
        "(?:committed voters.*? were|\n(?:On|In) the [^:\n]*:) ([^(\n]+) \\(([^;)]*)");
    private static final Pattern IN_FIELD = Pattern.compile("Committed voters:?\\s+([^(\\n]+) \\(([^;)]*)");
    private static final Pattern RANGE = Pattern.compile(
        "(?:the high watermark was|High watermark:?)\\s+((?:between [0-9,]+ and |at most )?[0-9,]*[0-9])");
    private static final Pattern SPAN = Pattern.compile("high watermarks [0-9,]+ to ([0-9,]*[0-9])");

    private static final List<Double> ENDS_AND_MIDDLE = List.of(0.02, 0.5, 0.98);

    @TempDir
    Path folder;
    private Opened opened;
    private Path copies;
    private CaptureView view;
    private final Map<String, String> printed = new HashMap<>();
    /** Times that the command does not take, because the copies are of several clusters. */
    private final Set<String> refused = new HashSet<>();
    private final Map<String, String> contradictions = new TreeMap<>();
    private final Map<String, Integer> compared = new TreeMap<>();

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"));
    }

    static Stream<Path> captures() throws IOException {
        List<Path> all = new ArrayList<>(Samples.names().stream().map(Samples::folder).toList());
        for (String place : List.of("histories", "voters")) {
            try (Stream<Path> files = Files.list(Path.of("../audit/src/test", place))) {
                files.filter(file -> STALLS_SPLITS_AND_RESTORES.matcher(file.getFileName().toString()).matches()).sorted()
                    .forEach(all::add);
            }
        }
        return all.stream().filter(Sweep.quarter(EveryItemTest.class))
            .filter(path -> path.toString().matches(System.getProperty("capture", ".*")));
    }

    @ParameterizedTest
    @MethodSource("captures")
    void agreesWithTheCommand(Path capture) throws Exception {
        copies = Files.isDirectory(capture) ? capture : Captures.unpacked(capture);
        view = opened.open(List.of(copies)).view();
        opened.run(() -> view.model().choice().set(new Layout.Choice(List.of(), List.of(), Set.of(), Set.of())));
        // Painting and laying out the panes after each of thousands of clicks took most of the time, and changes no text.
        opened.section(Drawer.Section.WHY).until(() -> view.exploration().excerpt().get().changes().isPresent());
        opened.run(opened.stage()::hide);
        for (Axis axis : view.model().whole().hasTimes() ? List.of(Axis.TIME, Axis.OFFSET) : List.of(Axis.OFFSET)) {
            opened.run(() -> view.model().axis(axis));
            for (Lane lane : opened.get(() -> view.model().timeline().get().lanes())) {
                // The other lanes select the same high watermarks as those of the voters.
                if (axis == Axis.TIME || lane.group() == Group.VOTERS) {
                    for (Item item : lane.items()) {
                        // The answer changes at the ends of a bar of voters.
                        for (double share : lane.subject().is(Subject.Type.VOTER_SETS) ? ENDS_AND_MIDDLE : List.of(0.5)) {
                            visit(lane, item, share);
                        }
                    }
                }
            }
        }
        assertEquals(Map.of(), contradictions);
        assertTrue(compared.keySet().containsAll(List.of("answer", "card", "details", "lane")), compared::toString);
    }

    private void visit(Lane lane, Item item, double share) throws Exception {
        Optional<Point2D> place = opened.get(() -> placeOf(lane, item, share));
        if (place.isEmpty()) {
            return;
        }
        String what = lane.name() + ", " + item.label() + ": ";
        opened.get(() -> fire(place.get(), MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED, MouseEvent.MOUSE_MOVED));
        awaitAnswers();
        String answer = opened.words("cursor");
        List<String> moments = momentsIn(answer);
        expect("answer", moments.size() == 1, what + "not one moment in " + answer);
        for (String moment : moments) {
            compare("answer", IN_SENTENCE, answer, moment, what);
            String details = opened.words("summary").split("Part of\n")[0];
            if (opened.get(() -> view.exploration().focus().get() instanceof Focus.OfMark)
                    && details.contains("Committed voters")) {
                compare("details", IN_FIELD, details, moment, what);
            }
            reached("details", details, what);
            compareLane(lane, item, moment, what);
        }
        if (opened.get(() -> view.lookup("#card").isVisible())) {
            String card = opened.words("card");
            if (card.contains("Committed voters")) {
                compare("card", IN_FIELD, card, momentsIn(card).get(0), what);
            }
            reached("card", card, what);
        }
    }

    /** Brings an item into view, with room of its own. It is empty if the item is not drawn. */
    private Optional<Point2D> placeOf(Lane lane, Item item, double share) {
        ClusterViewModel model = view.model();
        model.fit();
        model.show(item);
        view.gestures().fillWithSelection();
        view.timeline().layout();
        Picture picture = view.timeline().picture();
        Viewport shown = picture.viewport();
        return picture.layout().lines().stream().filter(line -> line.row().filter(row -> row.lanes().contains(lane)).isPresent())
            .map(line -> {
                double middle = lane.from(item, shown.axis()) * (1 - share) + lane.to(item, shown.axis()) * share;
                double x = picture.ending().place(line.row().get(), item).filter(any -> !item.isPlaced())
                    .map(end -> shown.width() + end[0] + end[1] / 2)
                            .orElse(Math.max(0, Math.min(shown.width(), shown.x(middle))));
                return new Point2D(TimelinePane.GUTTER + x, TimelinePane.RULER + line.y() + line.height() - 8);
            }).findFirst();
    }

    @SafeVarargs
    private boolean fire(Point2D place, EventType<MouseEvent>... types) {
        Canvas canvas = view.timeline().canvas();
        Point2D inScene = canvas.localToScene(place);
        for (EventType<MouseEvent> type : types) {
            canvas.fireEvent(new MouseEvent(type, inScene.getX(), inScene.getY(), 0, 0, MouseButton.PRIMARY, 1, false, false,
                false, false, false, false, false, false, false, true, null));
        }
        return true;
    }

    /** The answers are read in order on one thread, and the panes follow them in the next turn of the window's thread. */
    private void awaitAnswers() throws Exception {
        CountDownLatch read = new CountDownLatch(1);
        opened.get(() -> {
            view.services().queries().execute(read::countDown);
            return true;
        });
        read.await();
        for (int turn = 0; turn < 3; turn++) {
            opened.get(() -> true);
        }
    }

    /** The values for {@code --at} that the heading of a text names. */
    private List<String> momentsIn(String text) {
        String heading = text.lines().filter(line -> line.startsWith("At ")).findFirst().orElse("")
            .split(", the |, there ")[0];
        String day = LocalDate.ofInstant(Instant.ofEpochMilli(view.model().whole().timeFrom()), ZoneOffset.UTC).toString();
        return MOMENT.matcher(heading).results().map(found -> found.group(1) != null ? found.group(1).replace(",", "")
            : found.group(4) != null ? "" : Objects.requireNonNullElse(found.group(2), day) + "T" + found.group(3)).toList();
    }

    /** The answers that the command prints, without its table. For a high watermark, those of the present log come last. */
    private String voters(String moment) throws Exception {
        if (!printed.containsKey(moment)) {
            Ran ran = moment.isEmpty() ? Ran.onLoaded("voters", copies.toString())
                : Ran.onLoaded("voters", "--at", moment, copies.toString());
            printed.put(moment, ran.flat());
            if (ran.err().contains("each has its own clock")) {
                refused.add(moment);
            }
        }
        return printed.get(moment);
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> IntStream.rangeClosed(1, match.groupCount()).mapToObj(match::group)
            .collect(Collectors.joining(" | "))).map(words -> words.startsWith("unknown") ? "unknown" : words).toList();
    }

    private void compare(String pane, Pattern form, String text, String moment, String what) throws Exception {
        String command = voters(moment);
        if (refused.contains(moment)) {
            return;
        }
        List<String> shown = found(form, text);
        List<String> expected = found(PRINTED, command);
        // A narrow place has the provisos in a sentence of their own, so the reason is compared up to the first of them.
        expect(pane, expected.containsAll(shown) && (!shown.isEmpty() || text.contains("has no high watermark")
            || expected.isEmpty()), what + shown + " against " + expected + " for '" + moment + "' in " + text);
        if (moment.contains("T")) {
            expect(pane, found(RANGE, command).containsAll(found(RANGE, text)), what + text + " against " + command);
        }
    }

    /** No text gives a span of high watermarks that the quorum is not shown to have reached, unless the command does. */
    private void reached(String pane, String text, String what) throws Exception {
        for (MatchResult span : SPAN.matcher(text).results().toList()) {
            String command = voters(span.group(1).replace(",", ""));
            boolean isReached = !command.contains("not reached") && !command.contains("that the high watermark reached");
            expect(pane, isReached || command.contains(span.group()), what + text + " against " + command);
        }
    }

    /** A bar of the committed voters names those of the answer, or the change that is taking effect. */
    private void compareLane(Lane lane, Item bar, String moment, String what) throws Exception {
        boolean isHit = opened.get(() -> view.model().selected().get().equals(Optional.of(bar)));
        boolean isLost = bar.status().equals(Optional.of(Status.LOST));
        if (!isHit || isLost || refused.contains(moment) || !lane.subject().is(Subject.Type.VOTER_SETS)
                || !moment.contains("T")) {
            compared.putIfAbsent("lane", 0);
            return;
        }
        List<String> answers = PRINTED.matcher(voters(moment)).results().map(match -> match.group(1)).toList();
        Matcher drawn = Pattern.compile("^(changing to )?\\{?([0-9, ]*[0-9])").matcher(bar.label());
        boolean agrees = !drawn.find() ? answers.stream().noneMatch(voters -> voters.matches("[0-9].*"))
            : answers.stream().anyMatch(voters -> drawn.group(1) != null
                    ? voters.matches("changing.* to " + drawn.group(2) + "( to .*)?")
                : voters.equals(drawn.group(2)) || voters.startsWith("either") && voters.contains(drawn.group(2)));
        expect("lane", agrees, what + answers + " at " + moment);
    }

    private void expect(String pane, boolean holds, String otherwise) {
        compared.merge(pane, 1, Integer::sum);
        if (!holds) {
            contradictions.putIfAbsent(pane + ", " + otherwise.split("[,:]")[0], otherwise.replace('\n', ' ') + "\n");
        }
    }
}
