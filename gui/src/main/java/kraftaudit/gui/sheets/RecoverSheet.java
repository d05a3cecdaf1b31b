package kraftaudit.gui.sheets;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.output.recover.PlanText;
import kraftaudit.audit.output.recover.Planner;
import kraftaudit.audit.output.recover.RecoveryRefused;
import kraftaudit.audit.output.recover.Request;
import kraftaudit.audit.output.recover.WantedVoter;
import kraftaudit.audit.print.Quote;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Markdown;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;

/** Asks for the new voters and shows the plan that {@code recover --plan} prints. It writes nothing. */
final class RecoverSheet {
    private final WindowServices services;
    private final CaptureInput capture;
    private final CaptureHistory cluster;
    private final Optional<String> from;
    private final TextField voters = new TextField();
    private final ScrollPane plan = Sheets.page("plan", new Label());

    /** @param from name of the copy to recover from; empty for the best one */
    RecoverSheet(WindowServices services, CaptureInput capture, CaptureHistory cluster, Optional<String> from) {
        this.services = services;
        this.capture = capture;
        this.cluster = cluster;
        this.from = from;
    }

    void show() {
        voters.setId("new-voters");
        voters.setAccessibleText("New voters");
        voters.setText(cluster.series().current().stream().filter(copy -> copy.id().nodeId().isPresent())
            .map(copy -> copy.id().nodeId().getAsInt())
            .filter(this::isVoter).distinct().sorted().map(String::valueOf).collect(Collectors.joining(",")));
        Button make = Controls.button("Show the plan", this::fill);
        make.setDefaultButton(true);
        HBox ask = Controls.row(8, new Label("New voters, with new addresses, such as 1,2=host2:9093:"), voters, make);
        services.sheets().show("recover", "Bring the quorum back" + from.map(copy -> " from " + copy).orElse(""),
            new VBox(10, ask, plan), voters);
        fill();
    }

    private boolean isVoter(int id) {
        return cluster.main().flatMap(Branch::lastVoters).map(set -> set.ids().contains(id)).orElse(true);
    }

    private void fill() {
        String wanted = voters.getText();
        plan.setContent(new Label("Planning …"));
        services.background().execute(() -> {
            String made = plan(wanted);
            Platform.runLater(() -> plan.setContent(Markdown.rendered(made)));
        });
    }

    private String plan(String wanted) {
        try {
            List<WantedVoter> parsed = WantedVoter.parse(wanted);
            return PlanText.markdown(Planner.plan(capture, cluster,
                new Request(parsed, from, false, Request.USUAL_MARGIN, System.currentTimeMillis(), Request::randomId,
                        OptionalLong.empty(), List.of())));
        } catch (IllegalArgumentException | RecoveryRefused refused) {
            return Quote.markdown(refused.getMessage());
        }
    }
}
