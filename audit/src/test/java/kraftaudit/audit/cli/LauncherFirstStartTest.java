package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The first start of an unpacked package answers first, and builds its archive of classes afterwards. A named pipe holds the
 * stand-in for Java in the middle of that build for as long as a test needs.
 */
@SuppressWarnings("try") // An open pipe holds a process, and nothing is written to it.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LauncherFirstStartTest extends LauncherProject {
    private static final String PACKAGE = "./gui/src/package/bin/kraft-audit";
    private static final String USES_ARCHIVE = "[-XX:AOTCache=";

    private final Map<String, String> environment = new HashMap<>();
    private Path cache;

    @BeforeEach
    void unpack() throws IOException {
        write(project.resolve("gui/src/package/lib/launcher.classes"), "listed");
        cache = folder.resolve("cache/kraft-audit");
        environment.putAll(Map.of("XDG_CACHE_HOME", cache.getParent().toString(), "KRAFT_AUDIT_WAIT_FOR_CACHE", ""));
        // The launcher polls once a second. Here it only pauses for a test that has made a pipe for that.
        script(tools.resolve("sleep"), "#!/bin/sh\n[ ! -p \"$FAKE_PAUSE\" ] || read -r line <\"$FAKE_PAUSE\"\nexit 0\n");
    }

    @AfterEach
    void killBackground() throws InterruptedException {
        background().forEach(ProcessHandle::destroyForcibly);
        awaitBackground();
    }

    @Test
    void theFirstStartAnswersWithoutAnArchiveAndTheNextOneHasIt() throws Exception {
        Path gate = pipe("FAKE_DUMP_GATE");
        Outcome first = audit();
        assertEquals(new Outcome(0, first.out(), ""), first);
        assertFalse(first.out().contains(USES_ARCHIVE));
        Files.writeString(gate, "");
        assertOneArchiveAfter(1);
    }

    @Test
    void noPipeWaitsForTheBuild() throws Exception {
        Path gate = pipe("FAKE_DUMP_GATE");
        String launcher = project.resolve(PACKAGE).toString();
        assertEquals(0, run(project, environment, "bash", "-c", "answer=$(\"$0\" audit 2>&1 3>&1 | cat)", launcher).code());
        Files.writeString(gate, "");
        assertOneArchiveAfter(1);
    }

    /** A container kills all of its processes when the command ends. */
    @Test
    void nothingIsWrittenWhileTheCommandRuns() throws Exception {
        Path pause = pipe("FAKE_PAUSE");
        environment.put("FAKE_READS_INPUT", "1");
        Process command = start(project, environment, PACKAGE, "audit");
        try (OutputStream first = Files.newOutputStream(pause)) {
            // The second pause gets its own pipe, so that it cannot be mistaken for the first.
            Files.delete(pause);
            pipe("FAKE_PAUSE");
        }
        // The launcher has seen that the command still runs. It is held until the files have been listed.
        try (OutputStream second = Files.newOutputStream(pause)) {
            command.getOutputStream().close();
            assertEquals(0, ended(command));
            assertEquals(List.of(), cached());
        }
        awaitBackground();
    }

    @Test
    void startsAtTheSameTimeBuildOnce() throws Exception {
        List<Process> starts = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            starts.add(start(project, environment, PACKAGE, "audit"));
        }
        for (Process start : starts) {
            assertEquals(0, ended(start));
        }
        assertOneArchiveAfter(1);
    }

    /** On a busy machine, a build at low priority can take minutes. */
    @Test
    void aSlowBuildIsNotStartedAgain() throws Exception {
        try (OutputStream held = holdBuild()) {
            age(".lock", Duration.ofMinutes(10));
            List<ProcessHandle> building = background();
            assertEquals(0, audit().code());
            while (!building.containsAll(background())) {
                Thread.sleep(10);
            }
        }
        assertEquals(1, dumps());
    }

    /** The second start sees no archive, and only gets to the lock when the first has finished. */
    @Test
    void aStartThatWasOvertakenDoesNotBuildAgain() throws Exception {
        Path pause = pipe("FAKE_PAUSE");
        audit();
        try (OutputStream held = Files.newOutputStream(pause)) {
            Files.delete(pause);
            environment.put("KRAFT_AUDIT_WAIT_FOR_CACHE", "1");
            audit();
        }
        awaitBackground();
        assertEquals(2, dumps(), "one for each archive of the command line");
        assertEquals(Set.of(cached(".aot"), cached(".quorum")), Set.copyOf(cached()));
    }

    @Test
    void theNextStartCleansUpAfterAKilledBuild() throws Exception {
        try (OutputStream held = holdBuild()) {
            killBuild();
        }
        assertFalse(audit().out().contains(USES_ARCHIVE));
        assertOneArchiveAfter(2);
    }

    /** In the next container, another process can have the id of the one that was killed. */
    @Test
    void anOldLockExpiresEvenIfItsProcessIdIsInUse() throws Exception {
        try (OutputStream held = holdBuild()) {
            killBuild();
        }
        Files.writeString(cached(".lock"), ProcessHandle.current().pid() + "\n");
        age(".lock", Duration.ofHours(1));
        audit();
        assertOneArchiveAfter(2);
    }

    @Test
    void aJavaThatWasKilledIsTriedAgainAtOnce() throws Exception {
        environment.put("FAKE_DUMP_EXIT", "137");
        audit();
        awaitBackground();
        assertEquals(List.of(), cached());
        environment.remove("FAKE_DUMP_EXIT");
        audit();
        assertOneArchiveAfter(2);
    }

    @Test
    void aJavaThatFailedIsTriedAgainTheNextDay() throws Exception {
        environment.put("FAKE_DUMP_EXIT", "1");
        audit();
        awaitBackground();
        environment.remove("FAKE_DUMP_EXIT");
        assertFalse(audit().out().contains(USES_ARCHIVE));
        awaitBackground();
        assertEquals(1, dumps());
        Files.setLastModifiedTime(project.resolve("gui/src/package/lib/launcher.classes"), FileTime.fromMillis(0));
        age(".aot", Duration.ofDays(2));
        audit();
        assertOneArchiveAfter(2);
    }

    /** Permissions do not stop root, so a file is in the way instead. */
    @Test
    void aHomeThatCannotBeWrittenOnlyMakesTheStartSlower() throws Exception {
        write(cache.getParent(), "");
        for (String wait : List.of("", "1")) {
            environment.put("KRAFT_AUDIT_WAIT_FOR_CACHE", wait);
            Outcome outcome = audit();
            assertEquals(new Outcome(0, outcome.out(), ""), outcome);
            assertEquals(List.of(), background());
        }
        assertEquals(0, dumps());
    }

    @Test
    void aCollectorStartsNoBuild() throws Exception {
        assertEquals(0, run(project, environment, PACKAGE, "collect", "--into", "a", "b").code());
        awaitBackground();
        assertEquals(0, dumps());
    }

    private Outcome audit() throws Exception {
        return run(project, environment, PACKAGE, "audit");
    }

    private Path pipe(String variable) throws Exception {
        Path pipe = folder.resolve(variable);
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        environment.put(variable, pipe.toString());
        return pipe;
    }

    /** Returns once a first start's build has written a part of the archive. That build goes on when the stream is closed. */
    private OutputStream holdBuild() throws Exception {
        Path gate = pipe("FAKE_DUMP_GATE");
        audit();
        environment.remove("FAKE_DUMP_GATE");
        return Files.newOutputStream(gate);
    }

    /** The shell is killed first, so that it cannot clean up. */
    private void killBuild() throws Exception {
        long builder = Long.parseLong(Files.readString(cached(".lock")).strip());
        ProcessHandle.of(builder).orElseThrow().destroyForcibly();
        while (ProcessHandle.of(builder).isPresent()) {
            Thread.sleep(10);
        }
        killBackground();
    }

    private void assertOneArchiveAfter(int builds) throws Exception {
        awaitBackground();
        assertEquals(builds, dumps());
        assertEquals(List.of(cached(".aot")), cached());
        assertEquals("trained\n", Files.readString(cached(".aot")));
        assertTrue(audit().out().contains(USES_ARCHIVE + cached(".aot") + "]"));
    }

    private int dumps() throws IOException {
        Path dumps = folder.resolve("dumps");
        return Files.exists(dumps) ? Files.readAllLines(dumps).size() : 0;
    }

    private void age(String suffix, Duration age) throws IOException {
        Files.setLastModifiedTime(cached(suffix), FileTime.from(Instant.now().minus(age)));
    }

    private Path cached(String suffix) throws IOException {
        return cached().stream().filter(file -> file.toString().endsWith(suffix)).findFirst().orElseThrow();
    }

    private List<Path> cached() throws IOException {
        try (Stream<Path> files = Files.list(cache)) {
            return files.toList();
        }
    }
}
