package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** With or without its text logs, a copy has every urgency of its original, and fails every command that the original fails. */
@Slow
class NeverMoreReassuringTest {
    private static final List<String> COMMANDS = List.of("check", "incidents --fail-on irregular", "voters --fail-on irregular",
        "partitions --fail-on irregular", "logs --fail-on irregular", "disk --fail-on note");
    private static final String ONLY_IN_TEXT_LOGS = "src/test/screens/broker-password-wrong.tar.xz";

    @TempDir
    private Path folder;

    static Stream<String> captures() throws IOException {
        return Captures.archives().filter(Sweep.quarter(NeverMoreReassuringTest.class))
            .filter(name -> Sweep.isCampaign() || name.matches(".*/(packed/|screens/b).*"));
    }

    @ParameterizedTest
    @MethodSource("captures")
    void aCopyIsNeverMoreReassuring(String name) throws IOException {
        assertLaw(Captures.unpacked(Samples.all().resolveSibling(name)), folder, COMMANDS);
    }

    static void assertLaw(Path original, Path folder, List<String> commands) throws IOException {
        Run before = Run.of("audit", "--format", "json", original);
        List<String> controls = controls(original);
        Map<String, Integer> codes = new HashMap<>();
        commands.forEach(command -> codes.put(command, code(command, original)));
        for (String option : List.of("--quiet", "--without-text-logs")) {
            Path copy = folder.resolve(option.substring(2));
            boolean hadTextLogs = Run.redact(original, copy, option).words().contains("text log");
            Run after = Run.of("audit", "--format", "json", copy);

            assertEquals(before.code(), Math.min(before.code(), after.code()), option);
            assertTrue(after.code() < 70, after.err());
            assertTrue(urgencies(after).containsAll(urgencies(before)), option + urgencies(before) + urgencies(after));
            codes.forEach((command, code) -> assertTrue(code == 0 || code(command, copy) != 0, command + " " + option));
            assertTrue(controls(copy).containsAll(controls), option + controls + controls(copy));
            if (!hadTextLogs) {
                break;
            }
        }
    }

    private static int code(String command, Path capture) {
        return Run.of(Stream.concat(Stream.of(command.split(" ")), Stream.of(capture)).toArray()).code();
    }

    /** Those that do not pass. A FAIL is listed twice, because it is also no better than INCOMPLETE. */
    private static List<String> controls(Path capture) throws IOException {
        List<String> controls = new ArrayList<>();
        for (JsonNode document : Run.of("check", "--format", "json", capture).json()) {
            List<JsonNode> clusters = document.findValues("controls");
            for (JsonNode control : clusters.stream().flatMap(all -> all.findParents("result").stream()).toList()) {
                String result = control.get("result").asString();
                if (result.equals("FAIL") || result.equals("INCOMPLETE")) {
                    controls.add(control.get("control").asString());
                }
                if (result.equals("FAIL") && clusters.size() == 1) {
                    controls.add(control.get("control").asString() + " FAIL");
                }
            }
        }
        return controls;
    }

    private static List<String> urgencies(Run audit) throws IOException {
        List<String> urgencies = new ArrayList<>();
        for (JsonNode document : audit.json()) {
            document.path("diagnoses").forEach(diagnosis -> urgencies.add(diagnosis.get("urgency").asString()));
        }
        return urgencies;
    }

    @Test
    void aCommandOnlyFailsWhereItFailsForTheOriginal() throws IOException {
        Path original = Captures.unpacked(Path.of(ONLY_IN_TEXT_LOGS));
        Path copy = folder.resolve("copy");
        Run.redact(original, copy, "--without-text-logs");

        assertTrue(Files.exists(copy.resolve(RedactionMarks.ORIGINAL)));
        for (String name : List.of("incidents", "voters", "partitions", "disk")) {
            for (String command : List.of(name + " --fail-on irregular", name + " --fail-on note")) {
                assertEquals(code(command, original), code(command, copy), command);
            }
        }
    }

    @Test
    void aRecordedFailureIsPutOnItsOwnControl() throws IOException {
        Path copy = folder.resolve("copy");
        Run.redact(Captures.unpacked(Path.of(ONLY_IN_TEXT_LOGS)), copy);
        assertEquals(List.of(), controls(copy));
        Files.writeString(copy.resolve(RedactionMarks.SUMMARY),
            "Not shown by this copy: For the original, the control changes-completed was FAIL.\n", StandardOpenOption.APPEND);

        assertEquals(List.of("changes-completed", "changes-completed FAIL"), controls(copy));
        assertTrue(Run.of("check", "--format", "csv", copy).out().contains("left unfinished,FAIL,"));
        assertTrue(Run.of("check", "--since", "2020-01-01", copy).words().contains("the control changes-completed was FAIL"));
    }

    @Test
    void whatOnlyTextLogsShowIsRepeatedByEveryReport() throws IOException {
        Path original = Captures.unpacked(Path.of(ONLY_IN_TEXT_LOGS));
        Path copy = folder.resolve("copy");
        String summary = Run.of("audit", "--format", "json", original).json().get(0).at("/diagnoses/0/summary").asString();

        assertTrue(Run.redact(original, copy, "--without-text-logs").words().contains(summary));
        for (String command : List.of("audit", "plan", "voters", "incidents", "describe")) {
            assertTrue(Run.of(command, copy).words().contains(summary), command);
        }
        assertTrue(Run.of("voters", "--changes", "--format", "json", copy).json().get(0).get("redactionNotice").asString()
            .contains(summary));
        for (String format : List.of("csv", "json", "sarif")) {
            Run audit = Run.of("audit", "--format", format, copy);
            assertEquals(1, audit.code());
            assertTrue(audit.out().contains("in the original of this redacted copy"), format);
        }
        assertEquals(1, Run.of("audit", copy, "--output", folder.resolve("case")).code());

        Files.writeString(copy.resolve(RedactionMarks.ORIGINAL), "{");
        assertEquals(1, Run.of("audit", copy).code());
    }
}
