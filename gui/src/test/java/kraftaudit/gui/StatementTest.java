package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import kraftaudit.audit.verdict.compliance.Acceptable;
import kraftaudit.gui.model.Statement;
import org.junit.jupiter.api.Test;

class StatementTest {
    private static final Acceptable ELECTION = new Acceptable("election-at-26", 1_000_000);
    private static final Acceptable AFTER_RESTORE = new Acceptable("election-at-26", 2_000_000);
    private static final Map<String, String> REASONS = Map.of("election-at-26", "no ticket");
    private static final List<Statement> MADE = Statement.updated(List.of(), REASONS, List.of(ELECTION));

    @Test
    void itStillAppliesBesideLaterGaps() {
        assertEquals(REASONS, Statement.applied(MADE, Map.of(), List.of(ELECTION, new Acceptable("blackout-at-26", 2_000_000))));
    }

    @Test
    void itNeverCoversAnotherMomentWithTheSameId() {
        assertEquals(Map.of(), Statement.applied(MADE, REASONS, List.of(ELECTION, AFTER_RESTORE)));
    }

    @Test
    void itIsKeptWhileItDoesNotApplyButNotOnceItIsWithdrawn() {
        assertEquals(MADE, Statement.updated(MADE, Map.of(), List.of(AFTER_RESTORE)));
        assertEquals(List.of(), Statement.updated(MADE, Map.of(), List.of(ELECTION)));
    }

    @Test
    void theStatementAboutEveryMomentIsNotKept() {
        assertEquals(List.of(), Statement.updated(List.of(), Map.of("unwitnessed", "no ticket"), List.of(ELECTION)));
    }

    @Test
    void aStatementAboutAnUndatedChangeIsListedButNotAppliedAfterAnotherLoad() {
        List<Acceptable> undated = List.of(new Acceptable(ELECTION.id(), -1));
        List<Statement> made = Statement.updated(List.of(), REASONS, undated).stream().map(Statement::forOtherCopies).toList();
        assertEquals(Map.of(), Statement.applied(made, REASONS, undated));
        List<Statement> kept = Statement.updated(made, Map.of(), undated);
        assertEquals(List.copyOf(REASONS.values()), kept.stream().map(Statement::reason).toList());
    }
}
