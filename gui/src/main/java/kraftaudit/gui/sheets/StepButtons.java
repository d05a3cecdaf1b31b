package kraftaudit.gui.sheets;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.verdict.compliance.NextStep;
import kraftaudit.gui.explore.Gap;
import kraftaudit.gui.explore.PeriodVerdict;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.lineage.Break;

/** The buttons that carry out the next steps of a verdict. Afterwards, the new verdict is shown. */
record StepButtons(SheetHost.Window window, SheetHost.Tab tab, SheetHost.View view, Label problem) {
    private static final String REASON = "Your reason, such as a ticket";

    /** One row for a step. */
    Node of(NextStep step) {
        FlowPane row = new FlowPane(8, 4);
        List<String> options = step.options();
        if (options.contains("--accept")) {
            lostChange(step).ifPresent(id -> row.getChildren().add(acceptance(id)));
        } else if (options.contains("--profile")) {
            row.getChildren().add(Controls.button("This Kafka does not implement KIP-1262",
                () -> reload(tab.services().withProfile(Profiles.none()))));
            row.getChildren().add(numbers());
        } else if (options.contains(WindowServices.STOPPED)) {
            row.getChildren().add(Controls.button("All nodes were stopped", () -> reload(tab.services().nodes(options))));
        } else if (!options.isEmpty()) {
            row.getChildren().add(Controls.button("Use this period", () -> ask(within(options))));
        }
        step.ways().forEach(way -> row.getChildren().add(of(way)));
        return row;
    }

    /** The text of a step, with its buttons in the place of the options of the command line. */
    static String text(NextStep step) {
        String text = step.options().isEmpty() ? step.text().replace("begin with --since ", "begin at ")
            : step.text().replaceAll("with( --[a-z-]+( [^ ]*[^ .,])?)+(?=[.,]|$)", "below").replaceAll("--(since|until) ", "$1 ");
        return withoutCommands(text);
    }

    /** The window is the audit, and has buttons for the options. */
    static String withoutCommands(String text) {
        return text.replaceAll("(^|\\. )`kraft-audit audit`", "$1The audit").replace("`kraft-audit audit`", "the audit")
            .replace(" (--profile none)", "");
    }

    /** A row for what the user has stated about KIP-1262, if anything. */
    Optional<Node> ofProfile() {
        Profile profile = tab.services().settings().profile();
        String claim = profile.name().equals(Profiles.none().name()) ? "does not implement KIP-1262"
            : "implements KIP-1262 with the key " + profile.apiKey() + " from level " + profile.firstLevel() + " on";
        return Optional.of(profile).filter(Profile::chosen).map(_ -> Controls.row(8,
            Controls.button("Withdraw", () -> reload(tab.services().withoutProfile())),
            Paragraphs.whole("You stated that this Kafka " + claim + ".", "plain")));
    }

    private Node numbers() {
        return field("profile-numbers", "key=KEY,level=LEVEL", "It does, with these numbers", typed -> {
            try {
                reload(tab.services().withProfile(Profiles.find(typed.replace(" ", ""))));
            } catch (Profiles.BadProfile _) {
                problem.setText("Give the numbers like this: key=29,level=31");
            }
        });
    }

    /** Whether the rows of the gaps say the same. */
    boolean isAboutGaps(NextStep step) {
        return step.options().contains("--accept") && lostChange(step).isEmpty();
    }

    /** The id of the change that a step offers to give up. Moments without a witness have a form of their own. */
    private Optional<String> lostChange(NextStep step) {
        String id = valueOf("--accept", step.options()).split("=")[0];
        boolean isMoment = verdict().decision().moments().stream().anyMatch(one -> one.moment().id().equals(id));
        return verdict().ids().contains(id) && !isMoment ? Optional.of(id) : Optional.empty();
    }

    /** A form for one claim. The reason is stored under the id of each of these moments, and so covers no other. */
    Node statement(List<Gap.Unwitnessed> moments) {
        Gap.Unwitnessed first = moments.getFirst();
        String all = moments.size() == 1 ? "" : " in all " + moments.size() + " of them";
        return field("reason-" + (all.isEmpty() ? first.id() : first.moments().getFirst().control().id()), REASON,
            "State that " + first.claim() + all,
            typed -> state(reasons -> moments.forEach(moment -> reasons.put(moment.id(), typed))));
    }

    /** Empty if the statement is the one about all moments, which has its own button. */
    Optional<Node> withdrawalOf(Gap.Unwitnessed moment) {
        return Optional.of(moment.id()).filter(request().accepted()::containsKey).map(this::withdrawal);
    }

    Node addFiles() {
        return of(NextStep.Way.CHANGE_FILES);
    }

    private Node of(NextStep.Way way) {
        return switch (way) {
            case CHANGE_FILES -> Controls.button("Add or replace files …",
                () -> new FilesSheet(window, tab, window::showVerdict).show());
            case ADD_JARS -> Controls.button("Add Kafka's libs folder …", () -> window.chooseFolder(this::addFolder));
            case CHOOSE_PERIOD -> Controls.button("Choose the period …",
                () -> new PeriodSheet(view.exploration(), window.sheets(), window::showVerdict).show());
            case BEGIN_AFTER_BREAK -> Controls.button("Begin the period after it", this::beginAfterBreak);
            case FOLLOW_PLAN -> Controls.button("Read the plan", view::plan);
            case GIVE_LOG_ZONE -> zone();
            case DROP_STATIC_VOTERS -> Controls.button("Leave it out", () -> reload(tab.services().withoutStaticVoters()));
            case EXPORT_AUDIT -> Controls.button("Export the whole audit …", () -> window.exportCase(CaseFolder.Content.AUDIT));
        };
    }

    /** A button that takes a statement back. */
    Node withdrawal(String id) {
        Button button = Controls.button("Withdraw", () -> state(reasons -> reasons.remove(id)));
        button.setId("withdraw-" + id);
        button.setMinWidth(Region.USE_PREF_SIZE);
        return button;
    }

    private Node acceptance(String id) {
        return field("reason-" + id, REASON, "Accept with this reason", reason -> state(reasons -> reasons.put(id, reason)));
    }

    private Node zone() {
        return field("log-zone", "Such as Europe/Berlin or +05:30", "Use this zone", typed -> {
            try {
                reload(tab.services().withLogZone(ZoneId.of(typed)));
            } catch (DateTimeException unknown) {
                problem.setText("That is not a time zone.");
            }
        });
    }

    /** Its button needs a text. What was typed stays while the sheet is rebuilt for a new verdict. */
    private Node field(String id, String prompt, String words, Consumer<String> action) {
        TextField field = new TextField(tab.drafts().getOrDefault(id, ""));
        field.textProperty().addListener((_, _, typed) -> tab.drafts().put(id, typed));
        field.setId(id);
        field.setPromptText(prompt);
        field.setAccessibleText(prompt);
        field.setPrefColumnCount(16);
        Button button = Controls.button(words, () -> action.accept(field.getText().strip()));
        button.disableProperty().bind(field.textProperty().map(String::isBlank));
        field.setOnAction(e -> button.fire());
        HBox both = new HBox(8, field, button);
        both.setMinWidth(Region.USE_PREF_SIZE);
        return both;
    }

    private static String valueOf(String option, List<String> options) {
        return options.get(options.indexOf(option) + 1);
    }

    private PeriodVerdict verdict() {
        return view.exploration().verdicts().shown().get();
    }

    private ComplianceRequest request() {
        return verdict().request();
    }

    /** A bound that the options do not name stays. */
    private ComplianceRequest within(List<String> options) {
        ComplianceRequest later = options.contains("--since") ? request().withSince(Moment.parse(valueOf("--since", options)))
            : request();
        return options.contains("--until") ? later.withUntil(Moment.parse(valueOf("--until", options))) : later;
    }

    private void beginAfterBreak() {
        verdict().history().stream().flatMap(period -> period.breaks().stream())
            .filter(event -> event.during().hasEnd()).map(Break::firstSecondAfter).max(Comparator.naturalOrder())
            .ifPresent(second -> ask(within(List.of("--since", Instant.ofEpochMilli(second).toString()))));
    }

    private void state(Consumer<Map<String, String>> change) {
        ComplianceRequest latest = view.exploration().verdicts().latest();
        Map<String, String> reasons = new HashMap<>(latest.accepted());
        change.accept(reasons);
        ask(latest.withAccepted(reasons));
    }

    private void ask(ComplianceRequest request) {
        boolean isOtherPeriod = !request.since().equals(request().since()) || !request.until().equals(request().until());
        view.exploration().verdicts().ask(request, () -> {
            if (isOtherPeriod) {
                view.exploration().showPeriod();
            }
            // The user may have gone on to something else in the meantime.
            if (problem.getScene() != null) {
                window.showVerdict();
            }
        }, problem::setText);
    }

    private void addFolder(Path folder) {
        window.sheets().close();
        tab.reload(Stream.concat(tab.paths().stream(), Stream.of(folder)).distinct().toList(), tab.services(),
            window::showVerdict);
    }

    private void reload(WindowServices reading) {
        window.sheets().close();
        tab.reload(tab.paths(), reading, window::showVerdict);
    }
}
