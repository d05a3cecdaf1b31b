package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.cli.Main;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.compliance.Retimed;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scheduled audit does not pass for lack of evidence. */
class NightlyAuditTest {

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
        static-3.9 | --fail-on uncertain --strict --since -1s --max-age 9999w | 0 | ''
        static-3.9 | --fail-on uncertain --since 2030-01-01 | 1 | This period was not examined
        static-3.9 | --fail-on uncertain --until 2020-01-01 | 1 | This period was not examined
        static-3.9 | --since 2030-01-01 | 1 | This period was not examined
        static-3.9 | --strict --since 2030-01-01 | 1 | no record of the period
        static-3.9 | --max-age yesterday | 2 | expected a duration
        mv-4.5-without-cluster-id | --fail-on never --strict | 1 | the cluster id is undecided
        lost-voter-change/node1 | --fail-on never --strict | 1 | the voters is undecided
        pauses | --fail-on over | 1 | UNCERTAIN Partition clicks-2 may have lost
        pauses | --fail-on at-risk | 0 | UNCERTAIN Partition clicks-2 may have lost
        """)
    void exitsWith(String capture, String options, int code, String words) {
        Ran ran = Ran.run(Stream.concat(Stream.of("audit", Captures.folder(capture).toString()), Stream.of(options.split(" ")))
            .toArray(String[]::new));

        assertEquals(code, ran.code(), ran.out() + ran.err());
        Audits.assertHas(ran.flat() + ran.err(), words);
    }

    @Test
    void aGapFailsOnlyAStrictAuditOfItsPeriod() {
        WrittenCapture.node(WrittenLog.of("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 9"), 1, 1)
            .write(folder.resolve("node1"));
        WrittenCapture.node(WrittenLog.of("at 100 epoch 1; noop 5"), 2, 1).write(folder.resolve("node2"));
        Ran strict = Ran.run("audit", "--fail-on=never", "--strict", folder.toString());

        assertEquals(List.of(0, 1), List.of(Ran.run("audit", "--fail-on=never", folder.toString()).code(), strict.code()));
        Audits.assertHas(strict.err(), "no copy holds offsets 13 to 99");
        assertFalse(Ran.run("audit", "--strict", "--until=9", folder.toString()).err().contains("no copy holds offsets"));
    }

    @Slow
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theRecipeAlertsUnlessTheCapturesAreSoundAndFresh() throws Exception {
        Path program = Files.writeString(folder.resolve("kraft-audit"),
            "#!/bin/sh\nexec \"$JAVA\" -XX:TieredStopAtLevel=1 " + Main.class.getName() + " \"$@\"\n");
        assertTrue(program.toFile().setExecutable(true));
        Audits.assertHas(alert(), "Exit code 3");

        capture(Duration.ofHours(27));
        Audits.assertHas(alert(), "fails --max-age", "Exit code 1");

        capture(Duration.ofDays(-365));
        Audits.assertHas(alert(), "a clock is wrong", "Exit code 1");

        capture(Duration.ofHours(25));
        assertEquals("", alert());
    }

    private void capture(Duration age) {
        WrittenLog log = WrittenLog.of("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 20");
        long shift = Instant.now().minus(age).toEpochMilli() - WrittenLog.START;
        for (int id = 1; id <= 3; id++) {
            Retimed.of(WrittenCapture.node(log, id, 1), offset -> shift).write(folder.resolve("captures/today/node" + id));
        }
    }

    private String alert() throws Exception {
        ProcessBuilder script = new ProcessBuilder("sh", "../docs/examples/nightly.sh", folder.toString())
            .redirectErrorStream(true);
        script.environment().putAll(Map.of("ALERT", "cat", "PATH", folder + File.pathSeparator + System.getenv("PATH"),
            "JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "CLASSPATH", System.getProperty("java.class.path")));
        Process process = script.start();
        String alert = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(alert.isEmpty(), process.waitFor() == 0, alert);
        return alert;
    }
}
