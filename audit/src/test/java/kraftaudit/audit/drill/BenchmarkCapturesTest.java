package kraftaudit.audit.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kraftaudit.audit.drill.Truth.Injected;
import kraftaudit.audit.faults.Heard;
import kraftaudit.audit.faults.Heard.Command;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Captures of {@link CauseBenchmark} with faults for which Kafka logs no error. Only the power loss has partition folders. */
@Slow
class BenchmarkCapturesTest {
    @TempDir
    private static Path unpacked;

    @BeforeAll
    static void unpack() throws IOException {
        Captures.unpack(Path.of("src/test/resources/benchmark-captures.tar.xz"), unpacked);
    }

    @ParameterizedTest
    @ValueSource(strings = {"probe-lasts", "probe-cured", "probe-in-two-phases", "restored-disk-down", "wrong-address-cured",
        "slow-voter-3.9-lasts", "slow-voter-3.9-cured", "slow-voter-4.4-lasts", "slow-voter-4.4-cured",
        "probe-with-quiet-starts", "wrong-voters-lasts", "slow-network-lasts", "slow-recovery-and-failed-disk",
        "power-loss-lasts", "cluster-killed-cured", "frozen-leader-and-cut-broker", "slow-voter-after-cut",
        "slow-voter-and-killed-voter"})
    void everyCommandTellsWhatWasInjected(String name) throws Exception {
        Truth truth = Truth.of(unpacked.resolve(name));
        Heard heard = Heard.of(unpacked.resolve(name).resolve("copies"));
        for (Command command : Command.values()) {
            FaultJudge judge = new FaultJudge(truth, command, heard.told().get(command));
            for (Injected fault : truth.faults()) {
                assertEquals(Set.of(), judge.mistakes(fault), command + " on " + fault + ": " + judge.told());
            }
            assertEquals(List.of(), judge.invented(), command.name());
        }
    }
}
