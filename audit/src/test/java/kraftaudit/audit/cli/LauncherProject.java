package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the launcher in a project that has only the files it looks at. Scripts stand in for Java and Maven and print how they were
 * called: the real ones would build this project inside its own build.
 */
abstract class LauncherProject {
    private static final Path LAUNCHER = Path.of("..", "kraft-audit");
    /** The launcher of an installed package, which that one runs once all is built. */
    private static final Path INSTALLED = Path.of("..", "gui", "src", "package", "bin", "kraft-audit");
    /** What the launcher may use besides Java and Maven; flock is left out where its absence is under test. */
    private static final List<String> TOOLS =
            List.of("bash", "cat", "cksum", "env", "find", "grep", "mkdir", "mv", "nice", "readlink", "rm", "sed", "sleep",
            "sort", "sync", "tail", "touch", "tr", "uname", "wc");

    @TempDir
    Path folder;
    Path project;
    Path tools;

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
                dump() {
                    echo dump >>"$FAKE_DUMPS"
                    cat >"$1"
                    if [ -p "${FAKE_DUMP_GATE:-}" ]; then cat "$FAKE_DUMP_GATE" >/dev/null; fi
                    exit ${FAKE_DUMP_EXIT:-0}
                }
                profiles=" with profiles" code=" with machine code"
                for argument in "$@"; do
                    case $argument in
                        -Xshare:dump) dump=1 ;;
                        -Dkraftaudit.launched=true) launched=100 ;;
                        -XX:-AOTAdapterCaching) code= ;;
                        -XX:AOTCacheOutput=*) dump "${argument#*=}" <<<"trained$profiles$code" ;;
                        -XX:-AOTRecordTraining) profiles= ;;
                        -XX:DumpLoadedClassList=*) printf rehearsed >"${argument#*=}"; exit 0 ;;
                        -XX:SharedArchiveFile=*) if [ -n "$dump" ]; then dump "${argument#*=}"; fi ;;
                    esac
                    [ -n "$dump" ] || printf '[%s]\\n' "$argument"
                done
                printf 'in %s\\n' "$PWD"
                if [ -n "${FAKE_READS_INPUT:-}" ]; then cat; fi
                if [ -p "${FAKE_HOLD:-}" ]; then
                    trap 'echo cleaned up >"$FAKE_HOLD.ended"; exit 143' TERM
                    exec 5<"$FAKE_HOLD"
                    while read -r -t 0.05 <&5 || [ $? -gt 128 ]; do :; done
                fi
                exit ${FAKE_EXIT:-${launched:-0}}
                """);
        write(folder.resolve("jdk/release"), "IMPLEMENTOR=\"Nobody\"\nJAVA_VERSION=\"25.0.3\"\n");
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

    /** The processes that the launcher has left in the background. Each has the test's folder in its command line. */
    List<ProcessHandle> background() {
        return ProcessHandle.allProcesses()
            .filter(process -> process.info().commandLine().orElse("").contains(folder.getFileName().toString())).toList();
    }

    void awaitBackground() throws InterruptedException {
        Instant deadline = Instant.now().plusSeconds(60);
        while (!background().isEmpty()) {
            assertTrue(Instant.now().isBefore(deadline), "the archive is still being made");
            Thread.sleep(10);
        }
    }

    long builds() throws IOException {
        return builds("audit");
    }

    long builds(String module) throws IOException {
        String call = "called -B -q -f " + project.toRealPath() + "/pom.xml -pl " + module
            + " -am -DskipTests -Dmaven.test.skip=true package";
        try (Stream<String> lines = Files.lines(folder.resolve("calls"))) {
            return lines.filter(call::equals).count();
        }
    }

    record Outcome(int code, String out, String err) {
    }

    Outcome run(Path in, Map<String, String> environment, String... command) throws Exception {
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        ProcessBuilder builder = builder(in, environment, command).redirectOutput(out.toFile()).redirectError(err.toFile());
        int code = ended(builder.start());
        return new Outcome(code, Files.readString(out), Files.readString(err));
    }

    Process start(Path in, Map<String, String> environment, String... command) throws IOException {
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
                "", "KRAFT_AUDIT_WAIT_FOR_CACHE", "1", "FAKE_DUMPS", folder.resolve("dumps").toString()));
        builder.environment().putAll(environment);
        return builder;
    }

    /** A launcher that hangs fails the test and is ended. */
    static int ended(Process process) throws InterruptedException {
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

    static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    static void script(Path file, String text) throws IOException {
        write(file, text);
        assertTrue(file.toFile().setExecutable(true));
    }
}
