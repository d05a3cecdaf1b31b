package kraftaudit.gui;

import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import kraftaudit.replay.ReplayOptions;

/** Says whether the nodes were running or stopped when they were copied, as {@code --stopped} does. It holds for one tab. */
final class StoppedSwitch extends HBox {
    private final ToggleButton running = button("Running", "left-pill", false,
        "The nodes may have been running when they were copied");
    private final ToggleButton stopped = button("Stopped", "right-pill", true,
        "Every node was stopped when it was copied, so the plan treats all as down and more can be proven (--stopped)");
    private Optional<CaptureTab> tab = Optional.empty();

    StoppedSwitch() {
        setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(new Label("Nodes  "), running, stopped);
    }

    private ToggleButton button(String text, String style, boolean all, String meaning) {
        ToggleButton button = new ToggleButton(text);
        button.setId(all ? "stopped" : "running");
        button.getStyleClass().add(style);
        button.setTooltip(new Tooltip(meaning));
        button.setAccessibleText(meaning);
        button.setOnAction(e -> {
            if (button.isSelected()) {
                tab.ifPresent(its -> its.stopped(all));
            }
            follow(tab);
        });
        return button;
    }

    /** Neither is selected if the command line named only some nodes as stopped. */
    void follow(Optional<CaptureTab> selected) {
        tab = selected;
        setDisable(tab.isEmpty());
        ReplayOptions options = tab.map(its -> its.services().settings().options()).orElse(ReplayOptions.NONE);
        running.setSelected(!options.stopped() && options.stoppedNodes().isEmpty());
        stopped.setSelected(options.stopped());
    }
}
