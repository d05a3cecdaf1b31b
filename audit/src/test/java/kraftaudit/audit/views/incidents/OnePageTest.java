package kraftaudit.audit.views.incidents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An event has one page, with the same number in every format. The note of each capture says what happened. */
@Slow
class OnePageTest {
    private static final String REPLACEMENT = "../samples/voter-changes.tar.xz";

    private static List<String> numbers(Ran ran, String heading) {
        return ran.out().lines().filter(line -> line.matches(heading)).map(line -> line.replaceFirst(heading, "$1")).toList();
    }

    /** The first has one outage, in which all four controllers were killed. The second has two, and the third a second log. */
    @ParameterizedTest
    @CsvSource({REPLACEMENT + ", 1", "src/test/voters/lost-upgrade-unnamed.tar.xz, 1 2",
        "src/test/resources/account/incident-listed-in-both-logs.tar.xz, 1 2"})
    void theTicketHasTheNumbersOfTheText(String capture, String first) {
        List<String> text = numbers(Ran.run("incidents", capture), "([0-9]+)  .*");
        assertEquals(List.of(first.split(" ")), text.stream().distinct().toList());
        assertEquals(text, numbers(Ran.run("incidents", "--format", "markdown", capture), "## ([0-9]+)\\. .*"));
    }

    @Test
    void aLostVoterChangeIsOnThePageOfItsOutage() {
        String page = Ran.run("incidents", "--details", REPLACEMENT).flat();
        assertTrue(page.contains("Lost The voter change to add controller 4 was lost."), page);
        assertTrue(page.contains("09:44:10Z The leader wrote the voter change to add controller 4, which was lost."), page);
    }

    /** Broker 11 only failed to fetch a new partition that broker 12 did not know. The topic orders kept its ISR. */
    @Test
    void partitionsThatKeptTheirIsrAreNotSaidToHaveWaited() {
        String page = Ran.run("incidents", "src/test/screens/broker-stuck-on-bootstrap.tar.xz").flat();
        assertTrue(page.contains("Partition invoices-1 took no writes"), page);
        assertFalse(page.contains("orders: 2 of 2 partitions took"), page);
    }
}
