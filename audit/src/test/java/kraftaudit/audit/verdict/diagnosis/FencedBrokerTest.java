package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.remedy.Action;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fenced broker counts as down, but its process may still run with the old settings. */
class FencedBrokerTest {
    @Test
    void aChangedSettingAsksForAStartOfThatBrokerAlone() {
        List<Action> edit = List.of(Action.of(Action.Type.CHANGE_SETTING, List.of(11, 12), "Set a value."));

        assertEquals(Optional.of(List.of(12)), StartsUnderWay.afterEdits(edit, List.of(12)).filter(Action::starts)
            .map(Action::nodes));
        assertEquals(Optional.empty(), StartsUnderWay.afterEdits(edit, List.of(13)));
    }

    @Slow
    @Test
    void theOldProcessIsStoppedFirst(@TempDir Path folder) throws IOException {
        Samples.copy(Captures.unpacked(Path.of("src/test/causes/idle-broker-killed.tar.xz")), folder);
        Files.writeString(folder.resolve("n12/server.properties"), "log.retention.hours=24h\n", StandardOpenOption.APPEND);

        Audits.assertInOrder(Ran.run("audit", folder.toString()).flat(),
            "Correct log.retention.hours > Start broker 12 > still running on broker 12, stop it first", "No problem");
    }
}
