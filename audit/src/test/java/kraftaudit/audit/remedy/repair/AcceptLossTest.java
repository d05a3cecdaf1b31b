package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 2's ledger-0 has offsets 0 to 55 and 64 to 79. The other replicas have 0 to 77. Kafka could elect any of them. */
@Slow
class AcceptLossTest {
    private static final String COPIES = "src/test/crashes/gap-before-last-segment.tar.xz";
    private static final String CUT = "cut ledger-0 56";

    @TempDir
    private Path folder;

    private Ran write(String command) {
        return Ran.run(Stream.concat(Stream.of(command.split(" ")), Stream.of(COPIES, "--output", folder.toString()))
            .toArray(String[]::new));
    }

    private List<String> savedOfLedger() throws IOException {
        return Files.readAllLines(folder.resolve("offsets.csv")).stream().filter(row -> row.contains(",ledger-0,SAVED,"))
            .map(row -> row.replaceFirst(".*SAVED,[0-9]+,", "")).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan", "plan --accept-loss=false", "recover --plan --voters 1,2,3 --accept-loss"})
    void byDefaultTheNewestMessagesStayAndTheOthersAreSaved(String command) throws IOException {
        String said = write(command).flat();
        assertTrue(said.contains("this plan only saves ledger-0 offsets 56 to 63"), said);
        assertFalse(said.contains("Kafka would discard"), said);
        assertEquals(List.of("56,63"), savedOfLedger());
        assertFalse(Files.readString(folder.resolve("fix.sh")).contains(CUT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan --accept-loss", "plan --accept-loss=ledger-0",
        "recover --plan --voters 1,2,3 --accept-loss --accept-loss=ledger-0"})
    void theOtherWayIsShownAndTakenOnRequest(String command) throws IOException {
        String said = write(command).flat();
        assertTrue(said.matches(".*keeps offsets 56 to 63 from broker [13].*keeps offsets 78 to 79 from broker 2.*"), said);
        assertFalse(said.contains("Kafka would discard"), said);
        assertEquals(List.of("78,79"), savedOfLedger());
        assertTrue(Files.readString(folder.resolve("fix.sh")).contains(CUT));
    }

    @Test
    void theCommandThatWritesTheScriptRepeatsTheChoice() {
        String said = Ran.run("plan", "--accept-loss", COPIES).flat();
        assertTrue(said.contains("--accept-loss=ledger-0,ledger-1 --output fix"), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan --accept-loss=ledger-2", "plan --accept-loss=ledger", "recover --voters 1 --accept-loss=x-1"})
    void aPartitionWithoutAChoiceIsRefused(String command) {
        assertEquals(ExitCode.USAGE, write(command).code());
        assertFalse(Files.exists(folder.resolve("fix.sh")));
    }

    @Test
    void aLossThatLooksLikeCompactionOrRetentionIsSaved() throws IOException {
        Ran.run("plan", "--stopped", "src/test/crashes/loss-that-looks-like-cleaning.tar.xz", "--output", folder.toString());
        String table = Files.readString(folder.resolve("offsets.csv"));
        assertTrue(table.contains("policy-1,SAVED,1,60,69"), table);
        assertTrue(table.contains("ledger-2,SAVED,2,0,59"), table);
    }

    /** Retention had moved the start of policy-2 to 50 on the nodes in sync. The stale node, which leads, ends at 45. */
    @Test
    void whatRetentionHasDeletedIsNotCalledLost() {
        String said = Ran.run("audit", "--stopped", "--details", "src/test/crashes/loss-that-looks-like-cleaning.tar.xz").flat();
        assertTrue(said.contains("policy-2 offsets 50 to 94"), said);
    }
}
