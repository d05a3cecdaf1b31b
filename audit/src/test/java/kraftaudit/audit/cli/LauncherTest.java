package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.print.Product;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the launcher builds the project and starts Java. */
class LauncherTest extends LauncherProject {
    @Test
    void passesArgumentsAndExitCodeThrough() throws Exception {
        Outcome outcome = run(project, Map.of("FAKE_EXIT", "3"), "./kraft-audit", "audit", "my logs/a*", "", "--at=1 \"x\"");
        assertEquals(3, outcome.code());
        assertTrue(outcome.out().endsWith("[kraftaudit.audit.cli.Main]\n[audit]\n[my logs/a*]\n[]\n[--at=1 \"x\"]\nin "
                + project.toRealPath() + "\n"), outcome.out());
        assertEquals(1, outcome.err().lines().count(), "one line of progress: " + outcome.err());
    }

    /** Advice has to work when it is pasted. */
    @Test
    void tellsTheNameByWhichItWasStarted() throws Exception {
        assertTrue(run(project, Map.of(), "./kraft-audit", "audit").out()
            .contains("name " + project.resolve("kraft-audit") + "\n"));
        assertTrue(run(project, Map.of(), "bash", "kraft-audit", "audit").out().contains("name ./kraft-audit\n"));
        Files.createSymbolicLink(tools.resolve("kraft-audit"), project.resolve("kraft-audit"));
        assertTrue(run(project, Map.of(), "kraft-audit", "audit").out().contains("name kraft-audit\n"));
    }

    @Test
    void buildsOnceAndAgainOnlyWhenSourcesChange() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        assertEquals(1, builds());
        Outcome second = run(project, Map.of(), "./kraft-audit");
        assertEquals(1, builds());
        assertEquals("", second.err());
        Path source = project.resolve("audit/src/main/java/A.java");
        Files.writeString(source, "changed");
        Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));
        run(project, Map.of(), "./kraft-audit");
        assertEquals(2, builds());
        Files.delete(source);
        Files.setLastModifiedTime(source.getParent(), FileTime.from(Instant.now().plusSeconds(60)));
        run(project, Map.of(), "./kraft-audit");
        assertEquals(3, builds());
    }

    @Test
    void runsFromAnyFolderAndThroughSymbolicLinks() throws Exception {
        Path elsewhere = Files.createDirectories(folder.resolve("else where"));
        Path direct = Files.createSymbolicLink(tools.resolve("kraft-audit"), project.resolve("kraft-audit"));
        Path relative = Files.createSymbolicLink(elsewhere.resolve("ka"), elsewhere.relativize(direct));
        for (List<String> command : List.of(List.of(project.resolve("kraft-audit").toString(), "voters", "x"),
                List.of(direct.toString(), "voters", "x"), List.of(relative.toString(), "voters", "x"),
                List.of("kraft-audit", "voters", "x"), List.of("bash", "ka", "voters", "x"))) {
            Outcome outcome = run(elsewhere, Map.of(), command.toArray(String[]::new));
            assertEquals(0, outcome.code(), command + outcome.err());
            assertTrue(outcome.out().contains("[" + project.toRealPath() + "/audit/target/audit-1.2.3.jar:"), outcome.out());
            assertTrue(outcome.out().endsWith("[voters]\n[x]\nin " + elsewhere.toRealPath() + "\n"), outcome.out());
        }
        assertEquals(1, builds());
    }

    /** A copy has new times and another place: the jars stay, the archive of classes is made again. */
    @Test
    void aCopiedCheckoutIsNotBuiltAgain() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Path copy = folder.resolve("a copy");
        try (Stream<Path> files = Files.walk(project)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(project.relativize(file).toString()));
            }
        }
        try (Stream<Path> files = Files.walk(copy.resolve("audit/src"))) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(60)));
            }
        }
        Outcome outcome = run(copy, Map.of(), "./kraft-audit", "rules");
        assertEquals("", outcome.err());
        assertTrue(outcome.out().contains("[rules]"), outcome.out());
        assertEquals(1, builds());
    }

    /** Names of files outside of ASCII are found whatever the locale, also one that is not UTF-8 or not installed. */
    @Test
    void makesJavaKnowNamesOfFiles() throws Exception {
        for (Map<String, String> none : List.of(Map.<String, String>of(), Map.of("LANG", "C"),
            Map.of("LC_ALL", "POSIX", "LANG", "C.UTF-8"), Map.of("LANG", "xx_XX.UTF-8"), Map.of("LC_ALL", "xx_XX.ISO-8859-1"))) {
            assertTrue(run(project, none, "./kraft-audit", "audit", "\u00e9").out().startsWith("locale C.UTF-8\n"),
                none::toString);
        }
        assertTrue(run(project, Map.of("LANG", "C.UTF-8"), "./kraft-audit").out().startsWith("locale \n"));
    }

    /** Java does not look at the variable itself, and would warn if the folder did not exist. */
    @Test
    void archivesAreUnpackedWhereTheSystemSays() throws Exception {
        assertTrue(run(project, Map.of("TMPDIR", folder.toString()), "./kraft-audit").out()
            .contains("[-Djava.io.tmpdir=" + folder + "]"));
        for (Map<String, String> none : List.of(Map.<String, String>of(), Map.of("TMPDIR", ""),
            Map.of("TMPDIR", folder + "/nothere"))) {
            assertFalse(run(project, none, "./kraft-audit").out().contains("java.io.tmpdir"), none::toString);
        }
    }

    /** Pipes and files are no terminals: no colours, no progress, no width. */
    @Test
    void tellsWhichStreamsAreTerminals() throws Exception {
        String out = run(project, Map.of("COLUMNS", "77"), "./kraft-audit").out();
        assertTrue(out.contains("[-Dkraftaudit.terminal=]\n") && !out.contains("kraftaudit.columns"), out);
    }

    @Test
    void choosesOptionsByCommand() throws Exception {
        String oneCompiler = "[-XX:TieredStopAtLevel=1]";
        assertTrue(run(project, Map.of(), "./kraft-audit", "voters", "x").out().contains(oneCompiler));
        assertFalse(run(project, Map.of(), "./kraft-audit", "logs", "x").out().contains(oneCompiler));
    }

    @Test
    void largeTextLogsGetTheSecondCompilerButLargeSegmentsDoNot(@TempDir Path capture) throws Exception {
        Path logs = Files.createDirectories(capture.resolve("node 1/logs"));
        Path file = logs.resolve("00000000000000000000.log");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(256 << 20);
        }
        assertTrue(run(project, Map.of(), "./kraft-audit", "voters", capture.toString()).out().contains("TieredStop"));
        Files.move(file, logs.resolve("server.log.1"));
        assertFalse(run(project, Map.of(), "./kraft-audit", "voters", capture.toString()).out().contains("TieredStop"));
    }

    @Test
    void theUsersOptionsWin() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Map<String, String> replaced = Map.of("-XX:+UseG1GC", "GC]", "-XX:TieredStopAtLevel=4", "Tiered", "-Xmn1g", "-Xmn",
            "-Xshare:off", "AOTCache", "-Xlog:gc", "-Xlog");
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            String usual = run(project, Map.of(variable, "-Xmx1g"), "./kraft-audit", "audit").out();
            for (Map.Entry<String, String> option : replaced.entrySet()) {
                String out = run(project, Map.of(variable, option.getKey()), "./kraft-audit", "audit").out();
                assertTrue(usual.contains(option.getValue()), usual);
                assertTrue(out.contains("[audit]") && !out.contains(option.getValue()), out);
            }
        }
    }

    /** Java does not start if the young generation leaves no room for the old one. */
    @Test
    void aHeapThatMayBeSmallGetsNoYoungGenerationOfOurs() throws Exception {
        for (String small : List.of("-Xmx32m", "-Xmx4g -Xmx128m", "-Xmx30000k", "-XX:MaxRAM=64m", "-XX:MaxRAMPercentage=1")) {
            for (String command : List.of("check", "gui")) {
                assertFalse(run(project, Map.of("JDK_JAVA_OPTIONS", small), "./kraft-audit", command).out().contains("-Xmn"));
            }
        }
        assertFalse(run(project, Map.of(), "./kraft-audit", "redact").out().contains("-Xmn"));
    }

    @Test
    void anOptionThatJavaRefusesIsNoFinding() throws Exception {
        Outcome outcome = run(project, Map.of("JDK_JAVA_OPTIONS", "-Xmx4gb"), "./kraft-audit", "audit");
        assertEquals(2, outcome.code());
        assertTrue(outcome.err().contains("Invalid maximum heap size\n"), outcome.err());
        assertTrue(outcome.err().endsWith("options in your environment are: -Xmx4gb\n"), outcome.err());
    }

    /** The keys are the exit codes of Java. */
    @Test
    void onlyKraftAuditItselfGivesAVerdict() throws Exception {
        for (Map.Entry<Integer, Integer> codes : Map.of(100, 0, 101, 1, 0, 2, 1, 2, 2, 2, 70, 70, 126, 2, 134, 70, 137, 137)
            .entrySet()) {
            Outcome outcome = run(project, Map.of("FAKE_EXIT", codes.getKey().toString()), "./kraft-audit", "check");
            assertEquals(codes.getValue(), outcome.code(), codes::toString);
        }
    }

    @Test
    void aCollectorThatFollowsReplacesTheLauncherIfJavaStarts() throws Exception {
        String[] command = {"./kraft-audit", "collect", "--into", "a", "--follow", "b"};
        Outcome started = run(project, Map.of(), command);
        assertEquals(0, started.code());
        assertFalse(started.out().contains("kraftaudit.launched"), started.out());
        assertEquals(2, run(project, Map.of("FAKE_EXIT", "1"), command).code());
    }

    @Test
    void javaGetsTheStandardInputIfThereIsOne() throws Exception {
        Map<String, String> reads = Map.of("FAKE_READS_INPUT", "1");
        assertTrue(run(project, reads, "bash", "-c", "echo a tar stream | ./kraft-audit audit -").out().endsWith("stream\n"));
        assertEquals(0, run(project, Map.of(), "bash", "-c", "./kraft-audit audit x <&-").code());
    }

    @Test
    @SuppressWarnings("try") // The open pipe holds Java.
    void aSignalReachesJavaAndTheLauncherWaitsForIt() throws Exception {
        Path hold = folder.resolve("hold");
        assertEquals(0, new ProcessBuilder("mkfifo", hold.toString()).start().waitFor());
        Process launcher = start(project, Map.of("FAKE_HOLD", hold.toString()), "./kraft-audit", "audit");
        try (OutputStream held = Files.newOutputStream(hold)) {
            launcher.toHandle().destroy();
            assertEquals(143, ended(launcher));
            assertEquals("cleaned up\n", Files.readString(folder.resolve("hold.ended")));
        }
    }

    @Test
    void takesAnAotCache() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        String out = run(project, Map.of(), "./kraft-audit", "audit").out();
        assertTrue(out.contains("[-XX:AOTCache=") && !out.contains("SharedArchiveFile"), out);
    }

    @Test
    void opensTheWindowWithItsModule() throws Exception {
        run(project, Map.of(), "./kraft-audit", "gui");
        Outcome outcome = run(project, Map.of(), "./kraft-audit", "gui", "logs");
        assertTrue(outcome.out().contains("/gui/target/gui-1.2.3.jar:"), outcome.out());
        assertTrue(outcome.out().contains("[--add-modules]\n[kraftaudit.gui]\n"), outcome.out());
        assertTrue(outcome.out().contains("[gui]\n[logs]\n"), outcome.out());
        assertTrue(outcome.out().contains(".window]\n"), "an archive of its own: " + outcome.out());
    }

    @Test
    void buildsTheWindowOnlyWhenItIsOpened() throws Exception {
        run(project, Map.of(), "./kraft-audit", "check");
        assertEquals(0, builds("gui"));
        run(project, Map.of(), "./kraft-audit", "gui");
        run(project, Map.of(), "./kraft-audit", "gui");
        assertEquals(1, builds("gui"));
    }

    @Test
    void buildingTheWindowBuildsTheCommandLineToo() throws Exception {
        run(project, Map.of(), "./kraft-audit", "gui");
        run(project, Map.of(), "./kraft-audit", "check");
        assertEquals(0, builds("audit"));
    }

    @Test
    void aCollectorGetsASmallHeapAndAReportTheSecondCompiler() throws Exception {
        assertTrue(run(project, Map.of(), "./kraft-audit", "collect", "--into", "a", "b").out().contains("[-Xmx64m]"));
        assertFalse(run(project, Map.of("JDK_JAVA_OPTIONS", "-Xmx1g"), "./kraft-audit", "collect", "--into=a", "b").out()
            .contains("-Xmx64m"));
        assertFalse(run(project, Map.of(), "./kraft-audit", "check", "--output", "a", "b").out().contains("TieredStop"));
        assertFalse(run(project, Map.of(), "./kraft-audit", "check", "b", "-o", "a").out().contains("TieredStop"));
        assertTrue(run(project, Map.of(), "./kraft-audit", "audit", "-o", "a", "b").out().contains("sun.security.provider.*"));
    }

    @Test
    void showsWhatMavenSaidWhenTheBuildFails() throws Exception {
        Outcome outcome = run(project, Map.of("FAKE_FAIL", "1"), "./kraft-audit", "audit", "x");
        assertEquals(70, outcome.code());
        assertTrue(outcome.err().contains("words of Maven\nkraft-audit: the build failed"), outcome.err());
        assertEquals("", outcome.out());
        assertEquals(0, run(project, Map.of(), "./kraft-audit").code());
        assertEquals(2, builds());
    }

    @Test
    void twoAtOnceBuildOnce() throws Exception {
        Path gate = folder.resolve("gate");
        assertEquals(0, new ProcessBuilder("mkfifo", gate.toString()).start().waitFor());
        Process first = start(project, Map.of(), "./kraft-audit");
        try (BufferedReader firstErrors = first.errorReader()) {
            assertTrue(firstErrors.readLine().contains("building"));
            Process second = start(project, Map.of(), "./kraft-audit");
            try (BufferedReader secondErrors = second.errorReader()) {
                assertEquals("kraft-audit: waiting for another kraft-audit that is building ...", secondErrors.readLine());
                Files.writeString(gate, "go");
                assertEquals(0, ended(first));
                assertEquals(0, ended(second));
            }
        }
        assertEquals(1, builds());
    }

    @Test
    void buildsWithoutFlockAndPastTheLockOfADeadProcess() throws Exception {
        Files.delete(tools.resolve("flock"));
        Process dead = new ProcessBuilder("true").start();
        assertEquals(0, dead.waitFor());
        Path lock = project.resolve("audit/target/launcher.lock");
        write(lock.resolve("pid"), dead.pid() + "\n");
        assertEquals(0, run(project, Map.of(), "./kraft-audit").code());
        assertEquals(1, builds());
        assertFalse(Files.exists(lock));
    }

    @Test
    void saysInOneLineWhatIsMissing() throws Exception {
        Path jdk = folder.resolve("jdk");
        assertMissing("JAVA_HOME is " + folder + "/no, which has no bin/java", Map.of("JAVA_HOME", folder + "/no"));
        assertMissing("no java on the PATH and no JAVA_HOME", Map.of("JAVA_HOME", ""));
        write(jdk.resolve("release"), "JAVA_VERSION=\"21.0.9\"\n");
        assertMissing(jdk + "/bin/java is Java 21.0.9; install Java 25 or newer, or use the archive", Map.of());
        write(jdk.resolve("release"), "JAVA_VERSION=\"1.8.0_292\"\n");
        assertMissing("is Java 1.8.0_292", Map.of());
        write(jdk.resolve("release"), "JAVA_VERSION=\"26\"\n");
        Files.delete(tools.resolve("mvn"));
        assertMissing("there is no Maven (mvn) on the PATH", Map.of());
    }

    @Test
    void takesJavaFromThePathWhenThereIsNoJavaHome() throws Exception {
        Files.createSymbolicLink(tools.resolve("java"), folder.resolve("jdk/bin/java"));
        assertEquals(0, run(project, Map.of("JAVA_HOME", ""), "./kraft-audit").code());
    }

    @Test
    void knowsTheVersionOfTheBuild() throws Exception {
        write(project.resolve("pom.xml"), Files.readString(Path.of("..", "pom.xml")));
        String started = run(project, Map.of(), "./kraft-audit").out();
        assertTrue(started.contains("/audit-" + Product.THIS.version() + ".jar:"), started);
    }

    private void assertMissing(String message, Map<String, String> environment) throws Exception {
        Outcome outcome = run(project, environment, "./kraft-audit", "audit");
        assertEquals(2, outcome.code());
        assertEquals(1, outcome.err().lines().count(), outcome.err());
        assertTrue(outcome.err().startsWith("kraft-audit: ") && outcome.err().contains(message), outcome.err());
        assertEquals("", outcome.out());
    }
}
