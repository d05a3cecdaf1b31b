package kraftaudit.gui;

import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import kraftaudit.replay.ReplayOptions;

/** Says whether the nodes were running or stopped when they were copied, as the two flags do. It holds for one tab. */
final class StoppedSwitch extends HBox {
    private final ToggleButton running = button("running", "left-pill", WindowServices.RUNNING,
        "The cluster was running when you copied it. Differences between replicas then do not suggest a crash (--running).");
    private final ToggleButton stopped = button("stopped", "right-pill", WindowServices.STOPPED,
        "All nodes were stopped when you copied them. The plan treats them as down, and the audit can prove more (--stopped).");
    private Optional<CaptureTab> tab = Optional.empty();

    StoppedSwitch() {
        setAlignment(Pos.CENTER_LEFT);
        Label label = new Label("Copied while");
        label.getStyleClass().add("switch-label");
        getChildren().addAll(label, running, stopped);
    }

    private ToggleButton button(String text, String style, String flag, String meaning) {
        ToggleButton button = new ToggleButton(text);
        button.setId(flag.substring("--".length()));
        button.getStyleClass().add(style);
        button.setTooltip(new Tooltip(meaning));
        button.setAccessibleText(meaning);
        button.setOnAction(e -> {
            tab.ifPresent(its -> its.nodes(button.isSelected() ? List.of(flag) : List.of()));
            follow(tab);
        });
        return button;
    }

    /** Neither is selected until the user has said it of the whole cluster. */
    void follow(Optional<CaptureTab> selected) {
        tab = selected;
        setDisable(tab.isEmpty());
        ReplayOptions options = tab.map(its -> its.services().settings().options()).orElse(ReplayOptions.NONE);
        running.setSelected(options.running());
        stopped.setSelected(options.stopped());
    }
}
