package kraftaudit.gui.panes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.application.Platform;
import javafx.scene.control.Hyperlink;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.verdict.answers.RecoverFrom;
import kraftaudit.audit.views.audit.VoterChangesText;
import kraftaudit.audit.views.compare.BranchContent;
import kraftaudit.audit.views.compare.Compare;
import kraftaudit.audit.views.compare.CompareText;
import kraftaudit.audit.views.compare.Comparison;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.Column;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.RowTable;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.gui.widgets.WindowServices;

/** The page that shows the ranking of {@code compare}, with what the branch of each copy holds after the fork. */
public final class CopiesTable {
    /** @param branch empty if the copies have one history */
    record Copy(int rank, Recovery.Ranked ranked, Optional<BranchContent> branch) {
        /** Such as {@code offsets 52 to 57, lost: 5 NO_OP, 1 KRAFT_VOTERS}. */
        String holds() {
            return branch.map(its -> "offsets " + its.from() + " to " + (its.to() - 1) + ", "
                + Names.status(its.status()) + ": " + its.counts().entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey()).collect(Collectors.joining(", "))).orElse("no fork");
        }
    }

    private CopiesTable() {
    }

    public static RowTable<Copy> of(Exploration exploration, RecoverFrom answer, WindowServices services) {
        Explorer explorer = exploration.explorer();
        RowTable<Copy> table = new RowTable<>("copies", "copy", List.of(
            Column.number("Rank", Copy::rank),
            Column.text("Copy", copy -> copy.ranked().copy()),
            Column.text("Role", copy -> copy.ranked().role().name().toLowerCase(Locale.ROOT).replace('_', ' ')),
            Column.number("Last epoch", copy -> copy.ranked().lastEpoch()),
            Column.number("End offset", copy -> copy.ranked().endOffset()),
            Column.<Copy>text("Lacks final", CopiesTable::lacks)
                .orderedBy(Comparator.comparingLong(copy -> copy.ranked().lacksProven())),
            Column.text("Records after the fork", Copy::holds)), services.background(), services);
        Consumer<Copy> describe = copy -> exploration.inspect(new Focus.OfText("Copy " + copy.ranked().copy(), sentences(copy)));
        table.onRow(describe, describe, copy -> !copy.ranked().holdsProven());
        Hyperlink whole = Controls.link("Full comparison", () -> services.background().execute(() -> {
            Page page = new Page(Style.PLAIN);
            CompareText.render(page, List.of(compare(explorer)), List.of());
            String text = page.toString();
            Platform.runLater(() -> services.sheets().show("compare", "compare", Sheets.text("comparison", text), null));
        }), "small");
        table.add(whole);
        table.show(() -> new RowTable.Rows<>(copies(compare(explorer)), "in order. " + answer.question() + ": " + answer.answer()
            + (answer.reason().isEmpty() ? "" : " (" + answer.reason() + ")")));
        return table;
    }

    private static Comparison compare(Explorer explorer) {
        CaptureInput capture = explorer.capture();
        return Compare.compare(explorer.report(), capture.schemas().with(capture.profile()));
    }

    private static List<Copy> copies(Comparison comparison) {
        List<Copy> copies = new ArrayList<>();
        for (Recovery.Ranked ranked : comparison.recovery().ranking()) {
            copies.add(new Copy(copies.size() + 1, ranked, comparison.branches().stream()
                .filter(content -> content.branch().copies().contains(ranked.copy())).findFirst()));
        }
        return copies;
    }

    private static String lacks(Copy copy) {
        Recovery.Ranked ranked = copy.ranked();
        if (ranked.missingStart().isPresent()) {
            return "its start";
        }
        return ranked.lacksProven() == 0 ? "none" : (ranked.atLeast() ? "≥ " : "") + Names.count(ranked.lacksProven(), "record");
    }

    private static List<String> sentences(Copy copy) {
        List<String> sentences = new ArrayList<>(List.of("Final records that it lacks: " + lacks(copy) + "."));
        copy.ranked().brokenAt().ifPresent(offset -> sentences.add("Its log is broken at offset " + offset + "."));
        copy.branch().ifPresent(content -> {
            sentences.add("After the fork, the " + VoterChangesText.named(content.branch()) + " holds " + copy.holds() + ".");
            content.notable().forEach(record -> sentences.add("Offset " + record.at().offset() + ": " + record.type()));
            if (content.left() > 0) {
                sentences.add("The table of changes also has the other " + Names.count(content.left(), "record") + ".");
            }
        });
        return sentences;
    }
}
