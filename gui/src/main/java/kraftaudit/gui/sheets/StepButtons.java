package kraftaudit.gui.sheets;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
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
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.compliance.NextStep;
import kraftaudit.gui.explore.Gap;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.text.NodeIds;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.reader.record.Profile;

/** The buttons that carry out the next steps of a verdict. Afterwards, the new verdict is shown. */
record StepButtons(SheetHost.Window window, SheetHost.Tab tab, SheetHost.View view, Label problem) {
    private static final String REASON = "Your reason, such as a ticket";

    /** One row for a step. Evidence is better than a statement, so its buttons come first. */
    Node of(NextStep step) {
        return row(Stream.concat(step.ways().stream().map(this::of), step.advice().sentences().stream().flatMap(this::controls)));
    }

    /** Empty if the advice needs no button. */
    Optional<Node> of(Passage advice) {
        return Optional.of(row(advice.sentences().stream().flatMap(this::controls))).filter(row -> !row.getChildren().isEmpty())
            .map(Node.class::cast);
    }

    private static FlowPane row(Stream<Node> controls) {
        return new FlowPane(8, 4, controls.toArray(Node[]::new));
    }

    private Stream<Node> controls(Advice advice) {
        return switch (advice) {
            case Advice.Input input -> controls(input);
            case Advice.AcceptLoss(String id) -> Stream.of(acceptance(id));
            case Advice.BeginAt begin -> Stream.of(Controls.button("Begin the period after it",
                () -> ask(request().withSince(Moment.parse(begin.time().toString())))));
            case Advice.ShorterPeriod period -> Stream.of(Controls.button("Use this period", () -> ask(within(period))));
            case Advice.SeeAudit.REPORT_BUG -> Stream.of(Controls.button("Export the whole audit …",
                () -> window.exportCase(CaseFolder.Content.AUDIT)));
            case Advice.Plain _, Advice.SeeAudit _, Advice.Collect _, Advice.AuditWithIdentity _, Advice.PlanVoters _,
                Advice.StateMoments _ -> Stream.empty();
        };
    }

    private Stream<Node> controls(Advice.Input input) {
        return switch (input) {
            case GIVE_LOG_ZONE -> Stream.of(zone());
            case STATE_STOPPED -> Stream.of(Controls.button("All nodes were stopped",
                () -> reload(tab.services().nodes(List.of(WindowServices.STOPPED)))));
            case STATE_STATIC_VOTERS, CORRECT_STATIC_VOTERS -> Stream.of(staticVoters());
            case STATE_NO_RECORD, STATE_RECORD_NUMBERS -> Stream.of(Controls.button("This Kafka does not implement KIP-1262",
                () -> reload(tab.services().withProfile(Profiles.none()))), numbers());
            case STATE_OTHER_KEY -> Stream.of(numbers());
            case END_LATER, NO_RECORD_AS_STATED -> Stream.empty();
        };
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

    /** The same for the voters of a static quorum. */
    Optional<Node> ofStaticVoters() {
        return Optional.of(tab.services().settings().options().staticVoters()).filter(voters -> !voters.isEmpty())
            .map(voters -> Controls.row(8, Controls.button("Withdraw", () -> reload(tab.services().withStaticVoters(List.of()))),
                Paragraphs.whole("You stated that controller.quorum.voters had " + Names.controllers(voters) + ".", "plain")));
    }

    private Node staticVoters() {
        return field("static-voters", "such as 1,2,3", "State these voters", typed -> NodeIds.read(typed).ifPresentOrElse(
            voters -> reload(tab.services().withStaticVoters(voters)), () -> problem.setText(NodeIds.EXPECTED)));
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
    static boolean isAboutGaps(NextStep step) {
        return step.advice().sentences().stream().anyMatch(Advice.StateMoments.class::isInstance);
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
            case FOLLOW_PLAN -> Controls.button("Read the plan", view::plan);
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

    private ComplianceRequest request() {
        return view.exploration().verdicts().shown().get().request();
    }

    private ComplianceRequest within(Advice.ShorterPeriod period) {
        ComplianceRequest later = period.since().map(Moment::parse).map(request()::withSince).orElse(request());
        return period.until().map(Moment::parse).map(later::withUntil).orElse(later);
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
