package kraftaudit.gui.lanes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.drawing.QuorumView;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.Icons;

/** Explains the symbols of the lanes. The help sheet has those for which there is no room. */
public final class Legend extends FlowPane {
    private final ClusterViewModel model;
    private Palette palette = Palette.LIGHT;
    /** By their symbol or look. Most stay in a new layout, and building them again takes a frame. */
    private final Map<Object, Node> entries = new HashMap<>();

    public Legend(ClusterViewModel model) {
        super(12, 0);
        setMinHeight(USE_PREF_SIZE);
        this.model = model;
        getStyleClass().add("legend");
        setId("legend");
        model.layout().addListener((of, old, now) -> fill());
        fill();
    }

    public void theme(Palette next) {
        palette = next;
        entries.clear();
        fill();
    }

    private void fill() {
        List<Node> wanted = new ArrayList<>();
        for (Symbol symbol : QuorumView.symbols(model.timeline().get(), model.layout().get())) {
            wanted.add(entries.computeIfAbsent(symbol, absent -> entry(Icons.sign(symbol, palette), symbol.words())));
        }
        QuorumView.looks(model.timeline().get(), model.layout().get()).forEach(look ->
            wanted.add(entries.computeIfAbsent(look, absent -> entry(Icons.sign(look, palette), look.words()))));
        // Both lists have a fixed order, so the entries that stay need not move.
        getChildren().retainAll(wanted);
        for (int i = 0; i < wanted.size(); i++) {
            if (wanted.get(i).getParent() == null) {
                getChildren().add(i, wanted.get(i));
            }
        }
    }

    private static Node entry(Node picture, String meaning) {
        return Controls.row(4, picture, FactGrid.text(meaning, "small"));
    }
}
