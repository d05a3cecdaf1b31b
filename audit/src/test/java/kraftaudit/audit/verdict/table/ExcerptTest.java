package kraftaudit.audit.verdict.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kraftaudit.audit.facts.voters.Standing;
import org.junit.jupiter.api.Test;

class ExcerptTest {
    /** The time of each line is its index. */
    private static Excerpt of(int room, Standing... outcomes) {
        return Excerpt.of(IntStream.range(0, outcomes.length)
            .mapToObj(i -> new QuorumLine(i, Optional.empty(), Optional.empty(), "", "", outcomes[i], "", "", ""))
            .toList(), room);
    }

    private static List<Long> shown(Excerpt excerpt) {
        return excerpt.shown().stream().map(QuorumLine::from).toList();
    }

    @Test
    void lostAndUndecidedChangesComeBeforeRecentOnes() {
        assertEquals(List.of(0L, 1L, 3L), shown(of(3, Standing.UNDECIDED, Standing.LOST, Standing.COMMITTED, Standing.ABORTED)));
    }

    @Test
    void lostChangesThatDoNotFitAreCounted() {
        Excerpt excerpt = of(1, Standing.LOST, Standing.LOST, Standing.LOST, Standing.COMMITTED);
        assertEquals(List.of(2L), shown(excerpt));
        assertEquals(Optional.of("These are 1 of 4 rows. 2 of the others also show a lost change or a failed check."),
            excerpt.omission());
    }

    @Test
    void aTableThatFitsNeedsNoRemark() {
        assertEquals(Optional.empty(), of(2, Standing.LOST, Standing.COMMITTED).omission());
    }
}
