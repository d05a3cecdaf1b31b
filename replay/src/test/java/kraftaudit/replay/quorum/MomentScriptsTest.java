package kraftaudit.replay.quorum;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each file in {@code src/test/moments} has a history and its answers, which were derived from the KIPs and from Kafka's rules.
 */
class MomentScriptsTest {
    static List<String> scripts() throws IOException {
        return MomentScript.names(false);
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void theAnswersAreThoseOfTheFile(String name, @TempDir Path folder) throws Exception {
        MomentScript.verify(name, folder, MomentScript.Reports.NONE);
    }
}
