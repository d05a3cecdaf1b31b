package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.print.Shell;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.LogDirectory;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the script that {@code collect} prints, over copies of a sample. */
@Slow
class CollectTest {
    @TempDir
    Path folder;
    private Path node;

    private record Ended(int code, byte[] out, String err) {
    }

    @BeforeEach
    void twoLogDirectories() throws IOException {
        node = folder.resolve("var lib/kafka.logs");
        for (String name : List.of("node1", "node2")) {
            Path sample = Samples.folder("lost-voter-change/" + name);
            try (Stream<Path> paths = Files.walk(sample)) {
                for (Path path : paths.filter(Files::isRegularFile).toList()) {
                    Path to = node.resolve(name).resolve(sample.relativize(path).toString());
                    Files.createDirectories(to.getParent());
                    Files.copy(path, to);
                }
            }
        }
        Files.createDirectories(node.resolve("node1/orders-0"));
        Files.writeString(node.resolve("node1/orders-0/00000000000000000000.log"), "data of a topic");
    }

    private Ended collect(List<String> shell, String... arguments) throws Exception {
        Path script = folder.resolve("collect.sh");
        Files.writeString(script, Ran.run("collect").out());
        List<String> command = new ArrayList<>(shell);
        command.addAll(List.of("-s", "--"));
        command.addAll(List.of(arguments));
        Path out = folder.resolve("out.tar");
        Path err = folder.resolve("err.txt");
        Process process = new ProcessBuilder(command).redirectInput(script.toFile()).redirectOutput(out.toFile())
            .redirectError(err.toFile()).start();
        return new Ended(process.waitFor(), Files.readAllBytes(out), Files.readString(err));
    }

    @ParameterizedTest
    @MethodSource("shells")
    void takesWholeTextLogsOnlyWhenAskedAndNeverTheRequestLog(List<String> command) throws Exception {
        Path logs = Files.createDirectories(node.resolve("logs"));
        String line = "[2026-12-01 02:13:07,120] ERROR [RaftManager id=1] %s (org.apache.kafka.raft.KafkaRaftClient)%n";
        Files.writeString(logs.resolve("server.log.2026-12-01-02"), line.formatted("Unexpected error A_B in FETCH response"));
        Files.writeString(logs.resolve("kafka-request.log"), line.formatted("CANARY"));
        assertFalse(new String(collect(command, node.toString()).out(), StandardCharsets.ISO_8859_1).contains("A_B"));
        Ended ended = collect(command, "--logs", logs.toString(), node.toString());
        assertEquals(0, ended.code(), ended.err());
        assertFalse(new String(ended.out(), StandardCharsets.ISO_8859_1).contains("CANARY"));
        assertTrue(Ran.run("logs", folder.resolve("out.tar").toString()).flat().contains("answered FETCH with A_B"));
        assertEquals(1, collect(command, "--logs", node.toString(), node.toString()).code(), "a folder without text logs");
    }

    @ParameterizedTest
    @MethodSource("shells")
    @EnabledOnOs(OS.LINUX)
    void notesWhichProcessHoldsTheLock(List<String> command) throws Exception {
        Path data = node.resolve("node1");
        String held = " lock held by process " + ProcessHandle.current().pid() + "\n";
        try (FileChannel lock = FileChannel.open(data.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            assertTrue(new String(collect(command, data.toString()).out(), StandardCharsets.ISO_8859_1).contains(held));
        }
        assertFalse(new String(collect(command, data.toString()).out(), StandardCharsets.ISO_8859_1).contains(" lock held"));
    }

    private static boolean has(String command) {
        return Stream.of(System.getenv("PATH").split(":")).anyMatch(bin -> Files.isExecutable(Path.of(bin, command)));
    }

    /** Those that this machine has. */
    static Stream<List<String>> shells() {
        return Stream.of(List.of("sh"), List.of("dash"), List.of("bash"), List.of("busybox", "sh"))
            .filter(shell -> has(shell.get(0)));
    }

    @ParameterizedTest
    @MethodSource("shells")
    void copiesTheLogAndNotesHow(List<String> command) throws Exception {
        Ended ended = collect(command, node.toString());
        assertEquals(List.of("node 1.", "node 2."), ended.err().lines()
            .map(line -> line.replaceFirst("kraft-audit collect: found no text log of (node .\\.) Without one.*", "$1"))
                    .toList());
        assertEquals(0, ended.code());
        Path tar = folder.resolve("out.tar");
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            List<LogDirectory> directories = CaptureFinder.findGiven(archives.given(List.of(tar))).directories();
            assertEquals(2, directories.size());
            for (LogDirectory directory : directories) {
                Path original = node.resolve(directory.label().substring(directory.label().lastIndexOf('/') + 1));
                List<String> copied = new ArrayList<>();
                for (CapturedFile file : directory.files()) {
                    String name = file.name().substring(directory.label().length() + 1);
                    if (file.kind() != FileKind.COPY_NOTES) {
                        copied.add(name);
                        assertArrayEquals(Files.readAllBytes(original.resolve(name)), Files.readAllBytes(file.path()), name);
                    }
                }
                assertEquals(expected(original), copied.stream().sorted().toList());
                CopyNotes notes = IdentityFiles.copyNotes(directory.one(FileKind.COPY_NOTES).orElseThrow()).value().orElseThrow();
                assertEquals(original.toRealPath().toString(), notes.folder());
                assertTrue(notes.logBeforeQuorumState());
                assertEquals(List.of(), notes.losses());
                assertEquals(notes.before(), notes.after());
                assertTrue(notes.kafka() != CopyNotes.Kafka.RUNNING);
            }
        }
    }

    /** Everything but indexes and the data of topics. */
    private static List<String> expected(Path original) throws IOException {
        try (Stream<Path> paths = Files.walk(original)) {
            return paths.filter(Files::isRegularFile).map(path -> original.relativize(path).toString())
                .filter(name -> !name.endsWith("index") && !name.startsWith("orders-0")).sorted().toList();
        }
    }

    @Test
    void anArchiveOnStandardInputIsReadLikeAFile() throws Exception {
        Ended ended = collect(List.of("sh"), node.toString());
        String ofFile = Ran.run("voters", "--format", "csv", folder.resolve("out.tar").toString()).out();
        InputStream before = System.in;
        try {
            System.setIn(new ByteArrayInputStream(ended.out()));
            assertEquals(ofFile, Ran.run("voters", "--format", "csv", "-").out());
        } finally {
            System.setIn(before);
        }
    }

    /** A shell with only the tools that the script asks for. Its head cannot read from a file with "unreadable" in it. */
    private List<String> bareShell() throws IOException {
        Path bin = Files.createDirectories(folder.resolve("bin"));
        for (String tool : List.of("sh", "cat", "date", "expr", "ls", "od", "tr", "uname", "wc")) {
            Files.createSymbolicLink(bin.resolve(tool), Shell.find(tool).orElseThrow());
        }
        Files.writeString(bin.resolve("head"), "#!/bin/sh\ncase $(ls -l /dev/fd/0) in *unreadable*) exit 1 ;; esac\nexec "
            + Shell.find("head").orElseThrow() + " \"$@\"\n").toFile().setExecutable(true);
        return List.of("env", "PATH=" + bin, "sh");
    }

    private List<String> unread(Path capture) throws Exception {
        return Ran.run("audit", "--format", "json", capture.toString()).json().findParents("subject").stream()
            .filter(finding -> finding.toString().contains("archive of collect")).map(finding -> finding.get("subject")
            .asString())
            .distinct().toList();
    }

    @Test
    void withoutTarWithALongPathAndADirectoryNamedTwice() throws Exception {
        Path deep = Files.move(node, Files.createDirectories(folder.resolve("a".repeat(174))).resolve("b\\n\n%s".repeat(30)));
        Ended ended = collect(bareShell(), deep.toString(), deep + "/node1", deep + "/node1/../node1");
        assertEquals(0, ended.code());
        assertEquals(List.of(true, true), ended.err().lines().map(line -> line.contains("this machine has no awk")).toList());
        assertTrue(Ran.run("compare", folder + "/out.tar").out().contains(": 2 copies"));
        assertEquals(List.of(), unread(folder.resolve("out.tar")));
    }

    @Test
    void aFailureIsLoudOnBothSides() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self")));
        Files.writeString(node.resolve("node1/unreadable-checkpoint"), "0");
        Files.move(node.resolve("node2/__cluster_metadata-0"), folder.resolve("unmounted"));
        Files.createSymbolicLink(node.resolve("node2/__cluster_metadata-0"), folder.resolve("nothing"));
        Ended ended = collect(bareShell(), node.toString());
        assertEquals(1, ended.code());
        assertEquals(2, ended.err().lines().filter(line -> line.contains("could not copy")).count(), ended.err());
        assertEquals(Set.of("unreadable-checkpoint", "__cluster_metadata-0"), Set.copyOf(unread(folder.resolve("out.tar"))));
    }

    @Test
    void theSettingsAreCollectedIfTheOnlyLogDirectoryIsGone() throws Exception {
        Path settings = Files.writeString(folder.resolve("server.properties"), "node.id=6\n");
        Ended ended = collect(List.of("sh"), folder.resolve("gone").toString(), settings.toString());
        assertEquals(1, ended.code(), ended.err());
        assertEquals(new Shell(0, ""), Shell.run("sh", folder, Map.of(), "tar -xOf out.tar | grep -q node.id=6"));
    }

    @Test
    void tarUnpacksItAndAFileThatGoesMissingIsAFinding() throws Exception {
        collect(List.of("sh"), node.toString());
        assertEquals(new Shell(0, ""), Shell.run("sh", folder, Map.of(), "mkdir x; tar -xmf out.tar -C x"));
        Files.delete(Path.of(folder + "/x" + node + "/node1/__cluster_metadata-0/leader-epoch-checkpoint"));
        assertEquals(List.of("leader-epoch-checkpoint"), unread(folder.resolve("x")));
    }

    @Test
    void aDirectoryThatIsGoneDoesNotKeepTheOthersFromBeingCopied() throws Exception {
        String gone = folder.resolve("gone").toString();
        Ended ended = collect(List.of("sh"), Samples.folder("snapshots").resolve("node1").toAbsolutePath().toString(), gone);

        assertEquals(1, ended.code());
        assertEquals(List.of("gone"), unread(folder.resolve("out.tar")));
        assertEquals(2, collect(List.of("sh"), gone).code());
    }

    @Test
    void wrongUseIsOneLineAndNoArchive() throws Exception {
        Ended none = collect(List.of("sh"));
        assertEquals(2, none.code());
        assertEquals("usage: umask 077; kraft-audit collect | ssh NODE sh -s -- [--logs FOLDER] LOG_DIRECTORY... >NODE.tar\n",
            none.err());
        Path empty = Files.createDirectories(folder.resolve("empty"));
        Ended nothing = collect(List.of("sh"), empty.toString());
        assertEquals(2, nothing.code());
        assertEquals("no Kafka log directory in " + empty.toRealPath(), nothing.err().lines().findFirst().orElseThrow());
        assertEquals(0, nothing.out().length);
    }

    @ParameterizedTest
    @MethodSource("shells")
    void listsPartitionFoldersAndTakesNoMessageOrSecret(List<String> shell) throws Exception {
        Path capture = Captures.folder("unclean-2-elected");
        Path settings = Files.writeString(folder.resolve("any.conf"), "log.dir=/a\\ \nx=CANARY\nbroker.id=13\ry=CANARY\n"
            + "node.id=13\r\nsasl.jaas.config=x \\\n  listeners=CANARY\n"
            + "# \\\nsuper.users = User:a;\\\n User:b\nlisteners_key=CANARY\nssl.key.password=CANARY");
        Ended ended = collect(shell, settings.toString(), capture.resolve("node13").toString());
        assertEquals("0", ended.err().replaceFirst(".*found no text log of node 13.*\n", "") + ended.code());
        String packed = new String(ended.out(), StandardCharsets.ISO_8859_1);
        assertTrue(packed.contains("node.id=13\nsuper.users = User:a;User:b\0"));
        assertFalse(packed.contains("CANARY") || packed.contains(Files.readString(
            capture.resolve("node13/data/clicks-0/00000000000000000000.log"), StandardCharsets.ISO_8859_1).substring(17, 70)));
        Ran ran = Ran.run("partitions", "--format=csv", folder.resolve("out.tar").toString(), capture.resolve("node1").toString(),
            capture.resolve("node11").toString());
        // Kafka cut this log, which ended at 61, at offset 8.
        assertTrue(ran.out().contains("clicks-0,0,47,47,false,TRUNCATED,8,0,,DIVERGED,false"), ran.out());
        assertTrue(ran.err().contains("lower bounds"));
    }
}
