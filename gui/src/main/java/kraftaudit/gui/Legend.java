package kraftaudit.gui;

import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import kraftaudit.audit.figures.Symbol;
import kraftaudit.audit.timeline.Look;
import kraftaudit.audit.timeline.Palette;
import kraftaudit.audit.timeline.QuorumView;
import kraftaudit.gui.model.ClusterViewModel;

/** Explains the symbols of the lanes. The help sheet has those for which there is no room. */
final class Legend extends FlowPane {
    private final ClusterViewModel model;
    private Palette palette = Palette.LIGHT;
    private Content shown = new Content(List.of(), List.of(), palette);

    /** Most new layouts have the same legend, and building its controls again takes a whole frame. */
    private record Content(List<Symbol> symbols, List<Map.Entry<Look, String>> looks, Palette palette) {
    }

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
        Content wanted = new Content(List.copyOf(QuorumView.symbols(model.timeline().get(), model.layout().get())),
            List.copyOf(QuorumView.looks(model.timeline().get(), model.layout().get(), model.planned()).entrySet()), palette);
        if (wanted.equals(shown)) {
            return;
        }
        shown = wanted;
        getChildren().clear();
        wanted.symbols().forEach(symbol -> add(Icons.sign(symbol, palette), symbol.words()));
        wanted.looks().forEach(look -> add(Icons.sign(look.getKey(), palette), look.getValue()));
    }

    private void add(Node picture, String meaning) {
        getChildren().add(Controls.row(4, picture, FactGrid.text(meaning, "small")));
    }
}
