package kraftaudit.gui.sheets;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.gui.explore.Gap;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.EntryWords;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.replay.cluster.TextLogs;

/** A row for each gap of a verdict: what is missing, the file to add, and its own statement if one can close it. */
record GapRows(StepButtons steps, TextLogs logs) {
    /** A quarter without text logs can have hundreds of elections. The next ones follow when these are closed. */
    private static final int MOST_OPEN = 50;

    static Label number(int index, Gap gap) {
        boolean isStated = gap instanceof Gap.Unwitnessed moment && moment.statement().isPresent();
        return Controls.label(Integer.toString(index + 1), "gap-mark", isStated ? "stated" : "open");
    }

    Node of(List<Gap> gaps) {
        VBox rows = new VBox(8);
        rows.setId("gaps");
        int open = 0;
        for (int i = 0; i < gaps.size(); i++) {
            boolean isOpen = gaps.get(i) instanceof Gap.Unwitnessed moment && moment.statement().isEmpty();
            if (!isOpen || open++ < MOST_OPEN) {
                rows.getChildren().add(row(i, gaps.get(i)));
            }
        }
        if (open > MOST_OPEN) {
            rows.getChildren().add(FactGrid.text(Names.count(open - MOST_OPEN, "more gap") + " will follow these.", "small"));
        }
        gaps.stream().filter(Gap.Unwitnessed.class::isInstance).map(Gap.Unwitnessed.class::cast)
            .filter(moment -> moment.statement().isEmpty()).limit(MOST_OPEN)
            .collect(Collectors.groupingBy(Gap.Unwitnessed::claim, TreeMap::new, Collectors.toList())).values().stream()
            .filter(alike -> alike.size() > 2).forEach(alike -> rows.getChildren().add(steps.statement(alike)));
        return rows;
    }

    private Node row(int index, Gap gap) {
        Paragraphs words = new Paragraphs();
        words.setMinWidth(0);
        HBox.setHgrow(words, Priority.ALWAYS);
        HBox row = new HBox(10, number(index, gap), words);
        switch (gap) {
            case Gap.Uncopied(long from, long until) -> {
                words.text("No copy has the log for " + CoverageSentences.times(from, until) + ".", "strong");
                words.text("Add a copy that has those records, or check another period.", "small");
            }
            case Gap.Unwitnessed moment when moment.statement().isPresent() -> {
                words.text(EntryWords.capital(moment.name()), "strong");
                words.text("You stated that " + moment.claim() + ": " + moment.statement().get());
                steps.withdrawalOf(moment).ifPresent(row.getChildren()::add);
            }
            case Gap.Unwitnessed moment -> {
                words.text("No file is a witness of " + moment.name() + ".", "strong");
                Passage advice = moment.moments().getFirst().advice(logs);
                words.add(Paragraphs.coded(WindowAdvice.text(advice), "small"));
                steps.of(advice).ifPresent(words::add);
                row.getChildren().add(steps.statement(List.of(moment)));
            }
        }
        return row;
    }
}
