package kraftaudit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Examples of what can and cannot be lost. Logs are written as runs {@code epoch x count}. */
class PermanenceTest {
    @Test
    void majorityOfOneEpochIsPermanent() {
        assertEquals(12, permanent(3, "1x12", "1x12", "1x10"));
        assertEquals(10, permanent(3, "1x12", "1x10", "1x10"));
        assertEquals(12, permanent(1, "1x12"));
    }

    @Test
    void reReplicatedOldRecordIsNot() {
        // Figure 8 of the Raft paper: the record of epoch 1 at offset 10 is on two of three nodes, and the log with epoch 2
        // can still win.
        assertEquals(10, permanent(3, "1x11", "1x11", "1x10 2x1"));
        assertEquals(12, permanent(3, "1x11 3x1", "1x11 3x1", "1x10 2x1"));
    }

    /**
     * Everybody who can win the next election holds offset 10 of epoch 1: nodes 1, 2 and 3. But if 3 wins, 1 and 2 truncate
     * to offset 11. If 3 then stops, 4 wins with the votes of 1, 2 and 5, and offset 10 is lost.
     */
    @Test
    void secondElectionCanLoseWhatTheNextCannot() {
        String[] logs = {"0x10 1x1 4x1", "0x10 1x1 4x1", "0x10 1x1 3x1", "0x10 2x1", "0x10"};
        assertEquals(11, Permanence.ofNextElection(copies(5, logs)).orElseThrow().end());
        assertEquals(10, permanent(5, logs));

        Copies capture = new Copies(Copies.Kind.ALL_STOPPED, List.of(new Node(1, 1, true)));
        capture.nodes.get(0).take(0);
        capture.all = copies(5, logs);
        Judge judge = new Judge(new Simulation(1, false), capture);
        Claim canary = Unsound.NEXT_ELECTION_ONLY.claims(capture).get(0);
        assertTrue(judge.fault(canary).orElseThrow().contains("elections could still lose it"));
        assertTrue(judge.excuse(canary).isEmpty());
    }

    @Test
    void nobodyCanWinWithoutAMajority() {
        assertTrue(Permanence.of(copies(3, "1x5")).isEmpty());
    }

    private static long permanent(int voters, String... logs) {
        return Permanence.of(copies(voters, logs)).orElseThrow().end();
    }

    private static List<Permanence.CopyId> copies(int voters, String... logs) {
        Voters set = new Voters(IntStream.rangeClosed(1, voters).mapToObj(id -> new Voters.Member(id, 0, 0)).toList(), true);
        return IntStream.range(0, logs.length).mapToObj(i -> {
            Log log = new Log();
            for (String run : logs[i].split(" ")) {
                int epoch = Integer.parseInt(run.substring(0, run.indexOf('x')));
                int count = Integer.parseInt(run.substring(run.indexOf('x') + 1));
                for (int k = 0; k < count; k++) {
                    log.append(new Batch(log.end(), epoch + 1, 0, List.of(new Entry.NoOp())));
                }
            }
            return new Permanence.CopyId(i + 1, 1, log, set);
        }).toList();
    }
}
