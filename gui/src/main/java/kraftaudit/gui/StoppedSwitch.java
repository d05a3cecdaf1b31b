package kraftaudit.gui;

import java.util.List;
import java.util.Optional;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Tooltip;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.replay.branch.ReplayOptions;

/** Says whether the nodes were running or stopped when they were copied, as the two flags do. It holds for one tab. */
final class StoppedSwitch extends MenuButton {
    private Optional<CaptureTab> tab = Optional.empty();

    StoppedSwitch() {
        setId("nodes");
        setTooltip(new Tooltip("Say whether Kafka was running when the files were copied"));
        offer("Kafka was running when I copied the files, so replicas can differ", List.of(WindowServices.RUNNING));
        offer("All nodes were stopped when I copied the files, so the audit can prove more", List.of(WindowServices.STOPPED));
        offer("I do not know", List.of());
    }

    private void offer(String words, List<String> flags) {
        getItems().add(Controls.item(words, () -> {
            tab.ifPresent(its -> its.nodes(flags));
            follow(tab);
        }));
    }

    /** It names neither state until the user has said it of the whole cluster. */
    void follow(Optional<CaptureTab> selected) {
        tab = selected;
        setDisable(tab.isEmpty());
        ReplayOptions options = tab.map(its -> its.services().settings().options()).orElse(ReplayOptions.NONE);
        setText(options.running() ? "Nodes running" : options.stopped() ? "Nodes stopped" : "Nodes stopped?");
    }
}
