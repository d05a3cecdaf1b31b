package kraftaudit.gui;

import java.util.EnumSet;
import java.util.Optional;
import java.util.function.Supplier;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.gui.explore.QuorumMarks;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.widgets.Drawer;

/** Opens the table that has the most to say about the selection, unless the user is on another page. */
record TableChoice(Exploration exploration, Drawer drawer) {
    void followSelection() {
        exploration.story().addListener((_, _, now) -> open(() -> tableOf(now)));
        exploration.model().selected()
            .addListener((_, _, _) -> open(() -> Optional.of(Drawer.Section.VOTERS).filter(_ -> isChangeSelected())));
        exploration.excerpt().addListener((_, old, now) -> {
            if (!now.scope().isAll() && !now.scope().equals(old.scope())) {
                boolean troubled = !now.episodes().isEmpty() || !now.diagnoses().isEmpty() || !now.impacts().isEmpty();
                open(() -> Optional.of(troubled ? Drawer.Section.PARTITIONS : Drawer.Section.CHANGES));
            }
        });
    }

    private void open(Supplier<Optional<Drawer.Section>> table) {
        if (drawer.section().follows()) {
            table.get().ifPresent(drawer::open);
        }
    }

    private QuorumMarks marks() {
        return exploration.explorer().quorumMarks();
    }

    private boolean isChangeSelected() {
        return exploration.model().selected().get().flatMap(marks()::change).isPresent();
    }

    private Optional<Drawer.Section> tableOf(Story story) {
        if (story.account().isPresent() && marks().breakOf(story).isEmpty() && !isChangeSelected()) {
            return Optional.of(Drawer.Section.CHRONOLOGY);
        }
        return story.diagnosis().map(diagnosis -> tableOf(diagnosis, story));
    }

    private Drawer.Section tableOf(Diagnosis diagnosis, Story story) {
        if (marks().breakOf(story).isPresent()) {
            return Drawer.Section.VOTERS;
        } else if (!diagnosis.partitions().isEmpty()) {
            return Drawer.Section.PARTITIONS;
        } else if (diagnosis.findings().stream().limit(1).anyMatch(TableChoice::isAboutVoters)
            || marks().changeOf(diagnosis).isPresent() || isOnlyAboutControllers(story)) {
            return Drawer.Section.VOTERS;
        }
        return exploration.landmarks().linesOf(diagnosis).isEmpty() ? Drawer.Section.CHRONOLOGY : Drawer.Section.LOGS;
    }

    private boolean isOnlyAboutControllers(Story story) {
        return story.incident().filter(incident -> incident.brokers().isEmpty()).isPresent()
            && marks().outageOf(story).isPresent();
    }

    private static boolean isAboutVoters(Finding finding) {
        return EnumSet.of(Family.V, Family.M, Family.R).contains(finding.rule().family())
            || finding.rule().family() == Family.E && finding.severity() == Severity.VIOLATION;
    }
}
