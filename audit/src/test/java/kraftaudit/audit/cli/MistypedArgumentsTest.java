package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A path, an order of arguments or a time that is nearly right gets a hint or an answer. */
class MistypedArgumentsTest {
    private static final String SAMPLE = Samples.all().resolve("voter-changes.tar.xz").toString();

    @ParameterizedTest
    @CsvSource({"incident-24/node1, incident-42/node1", "incident-42/nod1, incident-42/node1", "broker2, broker2.tar"})
    void aMistypedPathNamesTheOneThatExists(String typed, String meant, @TempDir Path folder) throws Exception {
        Files.createDirectories(folder.resolve("incident-42/node1"));
        Files.createFile(folder.resolve("broker2.tar"));

        Ran ran = Ran.run("audit", folder.resolve(typed).toString());

        assertEquals(new Ran(3, "", "kraft-audit: " + folder.resolve(typed) + ": no such file or folder; did you mean "
            + folder.resolve(meant) + "?\n"), ran);
    }

    @Test
    void verifyNoticesSwappedArguments(@TempDir Path folder) throws Exception {
        Files.createFile(folder.resolve("manifest.json"));

        Ran ran = Ran.run("verify", SAMPLE, folder.toString());

        assertEquals(3, ran.code());
        assertTrue(ran.err().endsWith("the case folder comes first, as in: verify " + folder + " " + SAMPLE + "\n"), ran.err());
    }

    /** The log of the sample begins at 09:44:04. */
    @ParameterizedTest
    @ValueSource(strings = {"voters", "describe", "state"})
    void theMinuteInWhichTheLogBeginsMeansItsFirstSecond(String command) {
        Ran minute = Ran.onLoaded(command, "--at", "09:44", "--format", "json", SAMPLE);

        assertEquals(Ran.onLoaded(command, "--at", "09:44:04", "--format", "json", SAMPLE).out(), minute.out());
        assertEquals("kraft-audit: The log begins within that minute, so this answer is for 2026-12-30 09:44:04Z.",
            minute.err().lines().findFirst().orElseThrow());
    }
}
