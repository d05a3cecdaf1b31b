package kraftaudit.audit.views.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.views.changes.Outage.Problem;
import kraftaudit.replay.state.Origin;
import org.junit.jupiter.api.Test;

/** The sentence about partitions without a leader. */
class OutageTextTest {
    private static Origin at(String time) {
        return new Origin(0, 1, Instant.parse(time).toEpochMilli(), false);
    }

    private static Spell ended(String from, String to, int partitions) {
        return ended(from, to, partitions, at(to).timestamp() - at(from).timestamp());
    }

    private static Spell ended(String from, String to, int partitions, long longest) {
        return new Spell(Problem.NO_LEADER, at(from), Optional.of(at(to)), partitions, 0, 0, longest);
    }

    private static List<String> clauses(Spell... spells) {
        return OutageText.clauses(List.of(spells), "at the end");
    }

    @Test
    void whatLastsComesFirstAndADateOnlyOnce() {
        Spell night = ended("2026-12-01T02:00:00Z", "2026-12-01T02:04:12Z", 37);
        Spell lasts = new Spell(Problem.NO_LEADER, at("2026-12-01T03:00:00Z"), Optional.empty(), 2, 1, 0, 0);
        assertEquals(List.of("1 partition has no leader at the end, since 2026-12-01 03:00:00Z",
            "earlier, 37 partitions had no leader for up to 4 min 12 s from 02:00:00Z on"), clauses(night, lasts));
        Spell before = ended("2026-11-30T23:00:00Z", "2026-11-30T23:00:05Z", 1);
        assertEquals("earlier, 1 partition had no leader for 5 s from 2026-11-30 23:00:00Z", clauses(before, lasts).get(1),
            "on another day");
        assertEquals(List.of("37 partitions had no leader for up to 4 min 12 s from 2026-12-01 02:00:00Z on; 1 shorter outage "
            + "hit 1 partition"), clauses(before, night));
    }

    @Test
    void aLongTimeOfShortOutagesHasItsEndToo() {
        assertEquals(List.of("4 partitions had no leader between 2026-12-01 02:00:00Z and 02:04:12Z, each for up to 30 s"),
            clauses(ended("2026-12-01T02:00:00Z", "2026-12-01T02:04:12Z", 4, 30_000)));
    }

    @Test
    void anOutageInRecordsThatNothingProvesIsNoFact() {
        Origin from = at("2026-12-01T03:00:00Z");
        String told = "3 partitions have no leader at the end, the first since 2026-12-01 03:00:00Z, ";
        assertEquals(List.of(told + "if the last records were committed"),
            clauses(new Spell(Problem.NO_LEADER, from, Optional.empty(), 3, 3, 3, 0)));
        assertEquals(List.of(told + "2 of them only if the last records were committed"),
            clauses(new Spell(Problem.NO_LEADER, from, Optional.empty(), 3, 3, 2, 0)));
    }

    /** Three partitions lost their leader, and two got one after half a minute. */
    @Test
    void partitionsThatRecoverWhileOthersDoNotAreNotAnEarlierOutage() {
        Spell lasts = new Spell(Problem.NO_LEADER, at("2026-12-01T03:00:00Z"), Optional.empty(), 3, 1, 0, 30_000);
        assertEquals(List.of("1 partition has no leader at the end, since 2026-12-01 03:00:00Z",
            "others were without one for up to 30 s"), clauses(lasts));
    }

    @Test
    void otherProblemsAreNotMeant() {
        Spell under = new Spell(Problem.BELOW_MIN_ISR, at("2026-12-01T03:00:00Z"), Optional.empty(), 3, 3, 0, 0);
        assertEquals(List.of("the metadata log shows no partition without a leader"), clauses(under));
    }
}
