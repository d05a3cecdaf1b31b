package kraftaudit.gui;

import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import kraftaudit.audit.timeline.Palette;
import kraftaudit.audit.timeline.QuorumView;
import kraftaudit.gui.model.ClusterViewModel;

/** Explains the symbols of the lanes. The help sheet has those for which there is no room. */
final class Legend extends FlowPane {
    private final ClusterViewModel model;
    private Palette palette = Palette.LIGHT;

    Legend(ClusterViewModel model) {
        super(12, 0);
        setMinHeight(USE_PREF_SIZE);
        this.model = model;
        getStyleClass().add("legend");
        setId("legend");
        model.layout().addListener((of, old, now) -> fill());
        fill();
    }

    void theme(Palette next) {
        palette = next;
        fill();
    }

    private void fill() {
        getChildren().clear();
        QuorumView.symbols(model.timeline().get(), model.layout().get())
            .forEach(symbol -> add(Icons.sign(symbol, palette), symbol.words()));
        QuorumView.looks(model.timeline().get(), model.layout().get(), model.planned())
            .forEach((look, words) -> add(Icons.sign(look, palette), words));
    }

    private void add(Node picture, String meaning) {
        getChildren().add(Controls.row(4, picture, FactGrid.text(meaning, "small")));
    }
}
