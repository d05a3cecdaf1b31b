package kraftaudit.gui.sheets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.print.Zone;
import org.junit.jupiter.api.Test;

class WindowAdviceTest {
    /** The window cannot plan a change of voters, so that advice is left out here. */
    @Test
    void noAdviceNamesACommandOrAnOption() {
        Advice[] withValues = {new Advice.AuditWithIdentity(List.of(2)), new Advice.BeginAt(Instant.ofEpochSecond(1_800_000_000)),
            new Advice.ShorterPeriod(Optional.of("26"), Optional.empty()), new Advice.AcceptLoss("add-4-at-54"),
            new Advice.StateMoments(List.of("election-at-26"), "nothing was restored")};
        assertEquals(List.of(), Stream.of(Advice.SeeAudit.values(), Advice.Input.values(), Advice.Collect.values(), withValues)
            .<Advice>flatMap(Stream::of)
            .map(advice -> WindowAdvice.text(Passage.of(advice))).filter(text -> text.contains("--") || text.contains("`"))
            .toList());
    }

    @Test
    void aPeriodIsWrittenLikeEveryOtherTime() {
        Zone.enter(ZoneOffset.UTC);
        assertEquals("A shorter period passes: 2026-12-30 08:15:08Z to offset 26.",
            WindowAdvice.text(Passage.of(new Advice.ShorterPeriod(Optional.of("2026-12-30T08:15:08Z"), Optional.of("26")))));
    }

    @Test
    void aReasonThatQuotesACommandIsShownAsItWasTyped() {
        String statement = "The operator stated: \"see `kraft-audit audit` (--profile none)\".";
        assertEquals(statement, WindowAdvice.text(Passage.of(statement)));
    }
}
