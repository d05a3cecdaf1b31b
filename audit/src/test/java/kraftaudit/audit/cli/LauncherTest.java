package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kraftaudit.audit.report.Product;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the launcher in a project that has only the files it looks at. Scripts stand in for Java and Maven and print how they were
 * called: the real ones would build this project inside its own build.
 */
class LauncherTest {
    private static final Path LAUNCHER = Path.of("..", "kraft-audit");
    /** The launcher of an installed package, which that one runs once all is built. */
    private static final Path INSTALLED = Path.of("..", "gui", "src", "package", "bin", "kraft-audit");
    /** What the launcher may use besides Java and Maven; flock is left out where its absence is under test. */
    private static final List<String> TOOLS =
            List.of("bash", "cat", "cksum", "env", "find", "grep", "mkdir", "mv", "nice", "readlink", "rm", "sed", "sleep",
            "sort", "tail", "touch", "tr", "uname", "wc");

    @TempDir
    Path folder;
    private Path project;
    private Path tools;

    @BeforeEach
    void project() throws IOException, InterruptedException {
        project = Files.createDirectories(folder.resolve("a project"));
        tools = Files.createDirectories(folder.resolve("tools"));
        for (String tool : TOOLS) {
            wrap(tool);
        }
        wrap("flock");
        script(project.resolve("kraft-audit"), Files.readString(LAUNCHER));
        script(project.resolve("gui/src/package/bin/kraft-audit"), Files.readString(INSTALLED));
        for (String file : List.of("audit/pom.xml", "audit/src/main/java/A.java", "gui/pom.xml",
            "gui/src/main/java/B.java")) {
            write(project.resolve(file), "");
        }
        write(project.resolve("pom.xml"), "  <revision>1.2.3</revision>\n");
        script(folder.resolve("jdk/bin/java"), """
                #!/usr/bin/env bash
                case ${JDK_JAVA_OPTIONS:-} in
                    -Xmx4gb) echo "Invalid maximum heap size" >&2; exit 1 ;;
                esac
                printf 'locale %s\\n' "${LC_ALL:-}"
                printf 'name %s\\n' "$KRAFT_AUDIT_NAME"
                for argument in "$@"; do
                    case $argument in
                        -Xshare:dump) dump=1 ;;
                        -XX:AOTCacheOutput=*) printf trained >"${argument#*=}"; exit 0 ;;
                        -XX:DumpLoadedClassList=*) cat "${FAKE_LIST:-/dev/null}" <(printf rehearsed) >"${argument#*=}"; exit 0 ;;
                        -XX:SharedArchiveFile=*) if [ -n "$dump" ]; then cat >"${argument#*=}"; exit 0; fi ;;
                    esac
                    [ -n "$dump" ] || printf '[%s]\\n' "$argument"
                done
                printf 'in %s\\n' "$PWD"
                exit ${FAKE_EXIT:-0}
                """);
        write(folder.resolve("jdk/release"), "IMPLEMENTOR=\"Nobody\"\nJAVA_VERSION=\"17.0.15\"\n");
        script(tools.resolve("mvn"), """
                #!/usr/bin/env bash
                printf 'called %s\\n' "$*" >>"$FAKE_CALLS"
                if [ -p "$FAKE_GATE" ]; then cat "$FAKE_GATE"; fi
                echo "words of Maven"
                if [ -n "$FAKE_FAIL" ]; then exit 1; fi
                cd "${4%/*}" && mkdir -p audit/target/lib gui/target/lib
                touch audit/target/lib audit/target/audit-1.2.3.jar gui/target/gui-1.2.3.jar
                """);
    }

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

    @Test
    void takesTheArchiveOfClassesOnlyWhereItCouldBeMade() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Path archive = archive();
        Outcome outcome = run(project, Map.of(), "./kraft-audit");
        assertTrue(outcome.out().contains("[-XX:SharedArchiveFile=" + archive + "]"), outcome.out());
        Files.writeString(archive, "");
        assertFalse(run(project, Map.of(), "./kraft-audit").out().contains("SharedArchiveFile"));
    }

    /** Java ignores an archive of other jars, so that without a new one every later start would be slow. */
    @Test
    void anUpgradeInTheSamePlaceHasAnArchiveOfItsOwn() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Path before = archive();
        Files.writeString(project.resolve("audit/target/launcher.version"), "the next version\n");
        String after = run(project, Map.of(), "./kraft-audit").out();
        assertTrue(after.contains("[-XX:SharedArchiveFile=") && !after.contains(before.toString()), after);
    }

    @Test
    void archivesThatNoBuildUsesAreRemoved() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Path replaced = archive();
        Path recent = Files.writeString(replaced.resolveSibling("launcher.1-1.jsa"), "");
        Path old = Files.writeString(replaced.resolveSibling("launcher.2-2.jsa"), "");
        Files.setLastModifiedTime(old, FileTime.fromMillis(0));
        Files.writeString(replaced.resolveSibling("launcher.version"), "the next version\n");
        run(project, Map.of(), "./kraft-audit");
        assertEquals(List.of(recent), Stream.of(replaced, recent, old).filter(Files::exists).toList());
    }

    @Test
    void aJarThatWasWrittenAgainGetsANewArchive() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Files.setLastModifiedTime(Files.writeString(archive(), "of the old jar"), FileTime.from(Instant.now().minusSeconds(60)));
        run(project, Map.of(), "./kraft-audit");
        assertEquals("rehearsed", Files.readString(archive()));
        assertEquals(1, builds());
    }

    @Test
    void aPackageArchivesTheClassesOfItsOwnList() throws Exception {
        write(project.resolve("gui/src/package/lib/launcher.classes"), "listed");
        run(project, Map.of("XDG_CACHE_HOME", folder.toString()), "./gui/src/package/bin/kraft-audit", "audit");
        try (Stream<Path> cached = Files.list(folder.resolve("kraft-audit"))) {
            assertEquals("listed", Files.readString(cached.findFirst().orElseThrow()));
        }
    }

    @Test
    void noCommandWaitsForTheArchiveAfterABuild() throws Exception {
        Path list = folder.resolve("list");
        assertEquals(0, new ProcessBuilder("mkfifo", list.toString()).start().waitFor());
        assertEquals(0, ended(start(project, Map.of("FAKE_LIST", list.toString()), "bash", "-c", "./kraft-audit 2>&1 | cat")));
        assertEquals(0, ended(start(project, Map.of("FAKE_LIST", list.toString()), "./kraft-audit")));
        Files.writeString(list, "later ");
        awaitArchive();
        assertEquals("later rehearsed", Files.readString(archive()));
    }

    @Test
    void askingForTheVersionGetsTheArchiveReady() throws Exception {
        assertTrue(run(project, Map.of(), "./kraft-audit", "--version").out().contains("[-XX:SharedArchiveFile="));
    }

    @Test
    void anArchiveThatWasInterruptedIsMadeByALaterStart() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Path begun = Files.move(archive(), Path.of(archive() + ".1.begun"));
        Files.setLastModifiedTime(begun, FileTime.from(Instant.now().minusSeconds(300)));
        Files.setLastModifiedTime(begun.resolveSibling("lib"), FileTime.from(Instant.now().minusSeconds(310)));
        assertEquals(0, ended(start(project, Map.of(), "./kraft-audit")));
        assertEquals("rehearsed", Files.readString(archive()));
    }

    /** After a build, the archive is made in the background. */
    private void awaitArchive() throws InterruptedException {
        File target = project.resolve("audit/target").toFile();
        Instant deadline = Instant.now().plusSeconds(60);
        while (target.exists() && target.list((parent, name) -> name.endsWith(".begun")).length > 0) {
            assertTrue(Instant.now().isBefore(deadline), "the archive is still being made");
            Thread.sleep(10);
        }
    }

    /** The one archive in the build's folder; its name tells the Java and the place that it is for. */
    private Path archive() throws IOException {
        try (Stream<Path> files = Files.list(project.toRealPath().resolve("audit/target"))) {
            List<Path> archives = files.filter(file -> file.toString().endsWith(".jsa")).toList();
            assertEquals(1, archives.size(), archives::toString);
            return archives.get(0);
        }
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
    void theUsersOptionsWin() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Map<String, String> replaced = Map.of("-XX:+UseG1GC", "GC]", "-XX:TieredStopAtLevel=4", "Tiered", "-Xmn1g", "-Xmn",
            "-Xshare:off", "SharedArchiveFile", "-Xlog:gc", "-Xlog");
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            String usual = run(project, Map.of(variable, "-Xmx1g"), "./kraft-audit", "audit").out();
            for (Map.Entry<String, String> option : replaced.entrySet()) {
                String out = run(project, Map.of(variable, option.getKey()), "./kraft-audit", "audit").out();
                assertTrue(usual.contains(option.getValue()), usual);
                assertTrue(out.contains("[audit]") && !out.contains(option.getValue()), out);
            }
        }
    }

    @Test
    void anOptionThatJavaRefusesIsNoFinding() throws Exception {
        Outcome outcome = run(project, Map.of("JDK_JAVA_OPTIONS", "-Xmx4gb"), "./kraft-audit", "audit");
        assertEquals(2, outcome.code());
        assertTrue(outcome.err().endsWith("options in your environment: Invalid maximum heap size\n"), outcome.err());
    }

    @Test
    void takesTheAotCacheOfJava25() throws Exception {
        write(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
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
                awaitArchive();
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
        write(jdk.resolve("release"), "JAVA_VERSION=\"11.0.2\"\n");
        assertMissing(jdk + "/bin/java is Java 11.0.2", Map.of());
        write(jdk.resolve("release"), "JAVA_VERSION=\"1.8.0_292\"\n");
        assertMissing("is Java 1.8.0_292", Map.of());
        write(jdk.resolve("release"), "JAVA_VERSION=\"21\"\n");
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
        assertEquals(70, outcome.code());
        assertEquals(1, outcome.err().lines().count(), outcome.err());
        assertTrue(outcome.err().startsWith("kraft-audit: ") && outcome.err().contains(message), outcome.err());
        assertEquals("", outcome.out());
    }

    private long builds() throws IOException {
        return builds("audit");
    }

    private long builds(String module) throws IOException {
        String call = "called -B -q -f " + project.toRealPath() + "/pom.xml -pl " + module
            + " -am -DskipTests -Dmaven.test.skip=true package";
        try (Stream<String> lines = Files.lines(folder.resolve("calls"))) {
            return lines.filter(call::equals).count();
        }
    }

    private record Outcome(int code, String out, String err) {
    }

    private Outcome run(Path in, Map<String, String> environment, String... command) throws Exception {
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        ProcessBuilder builder = builder(in, environment, command).redirectOutput(out.toFile()).redirectError(err.toFile());
        int code = ended(builder.start());
        awaitArchive();
        return new Outcome(code, Files.readString(out), Files.readString(err));
    }

    private Process start(Path in, Map<String, String> environment, String... command) throws IOException {
        return builder(in, environment, command).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    }

    private ProcessBuilder builder(Path in, Map<String, String> environment, String... command) {
        String first = command[0].contains("/") ? command[0] : tools.resolve(command[0]).toString();
        String[] whole = command.clone();
        whole[0] = first.startsWith("./") ? in.resolve(first.substring(2)).toString() : first;
        ProcessBuilder builder = new ProcessBuilder(whole).directory(in.toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", tools.toString(), "JAVA_HOME", folder.resolve("jdk").toString(),
                "FAKE_CALLS", folder.resolve("calls").toString(), "FAKE_GATE", folder.resolve("gate").toString(), "FAKE_FAIL",
                ""));
        builder.environment().putAll(environment);
        return builder;
    }

    /** A launcher that hangs fails the test and is ended. */
    private static int ended(Process process) throws InterruptedException {
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("still running");
        }
        return process.exitValue();
    }

    /** A script that calls the tool of this machine: JUnit warns of links that lead out of its folder. */
    private void wrap(String tool) throws IOException, InterruptedException {
        Process which = new ProcessBuilder("bash", "-c", "type -P \"$1\"", "-", tool).start();
        String path = new String(which.getInputStream().readAllBytes()).strip();
        assertEquals(0, which.waitFor(), tool);
        script(tools.resolve(tool), "#!/bin/sh\nexec '" + path + "' \"$@\"\n");
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static void script(Path file, String text) throws IOException {
        write(file, text);
        assertTrue(file.toFile().setExecutable(true));
    }
}
