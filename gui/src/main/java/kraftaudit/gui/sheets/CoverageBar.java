package kraftaudit.gui.sheets;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.gui.explore.Gap;
import kraftaudit.gui.widgets.Controls;

/** The period of a verdict as a bar, with each gap in its place and under its number. */
final class CoverageBar extends Region {
    private static final double HEIGHT = 20;
    private static final double LEAST_WIDTH = 20;

    private final Region covered = new Region();
    private final Map<Label, Gap> marks = new LinkedHashMap<>();
    private final long from;
    private final long until;

    private CoverageBar(HistoryCoverage coverage, List<Gap> gaps) {
        from = coverage.from();
        until = Math.max(from + 1, coverage.until());
        covered.getStyleClass().add("covered");
        getChildren().add(covered);
        for (int i = 0; i < gaps.size(); i++) {
            marks.put(GapRows.number(i, gaps.get(i)), gaps.get(i));
        }
        getChildren().addAll(marks.keySet());
        setMinHeight(HEIGHT);
        setPrefHeight(HEIGHT);
    }

    /** With the bounds and the covered share below it. Empty if the times of the period are unknown. */
    static Optional<Node> of(HistoryCoverage coverage, List<Gap> gaps) {
        if (!Times.isTime(coverage.from()) || !Times.isTime(coverage.until())) {
            return Optional.empty();
        }
        BorderPane below = new BorderPane(Controls.label("The copies cover "
            + (coverage.isComplete() ? "all" : CoverageSentences.share(coverage)) + " of the period", "small"));
        below.setLeft(Controls.label(Times.second(coverage.from()), "small"));
        below.setRight(Controls.label(Times.second(coverage.inclusive(coverage.until())), "small"));
        VBox both = new VBox(2, new CoverageBar(coverage, gaps), below);
        both.setId("coverage");
        return Optional.of(both);
    }

    private double x(long time) {
        return Math.clamp((time - from) / (double) (until - from), 0, 1) * getWidth();
    }

    /** A mark that would cover the one before it moves to the right, as long as there is room. */
    @Override
    protected void layoutChildren() {
        covered.resizeRelocate(0, 0, getWidth(), HEIGHT);
        double free = 0;
        int following = marks.size();
        for (Map.Entry<Label, Gap> mark : marks.entrySet()) {
            double own = x(mark.getValue().from());
            double last = Math.max(own - LEAST_WIDTH * 2, getWidth() - LEAST_WIDTH * following--);
            double left = Math.min(Math.clamp(free, own, own + 2 * LEAST_WIDTH), Math.min(last, getWidth() - LEAST_WIDTH));
            double right = mark.getValue().until() < 0 ? getWidth() : x(mark.getValue().until());
            mark.getKey().resizeRelocate(left, 0, Math.max(LEAST_WIDTH, right - left), HEIGHT);
            free = left + LEAST_WIDTH;
        }
    }
}
