package kraftaudit.audit.views.logs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;

/** Controllers 1 and 2 were restored from a backup, which only a text log shows. Controller 3 and broker 4 were not copied. */
@Slow
class RestoreInTextLogTest {
    private static final LoggedCapture RESTORED = LoggedCapture.of("logs/production/restore-only-in-text-log", "copies");

    @Test
    void thePlanForTheRestoredVotersDoesNotLeadBackToThePlainPlan() {
        String next = RESTORED.run("plan", "--voters", "1,2");

        assertTrue(RESTORED.run("plan").contains("--voters 1,2"));
        assertTrue(next.contains("On broker 4: Do not start Kafka before you have repeated the audit"), next);
        assertFalse(next.contains("kraft-audit plan"), next);
    }
}
