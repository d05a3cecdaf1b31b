package kraftaudit.audit.remedy.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ends the repair program before each of its writes, as a kill or a full disk does, and runs the step again. */
@DisabledOnOs(OS.WINDOWS)
@Slow
class InterruptedFixTest {
    private static final String LOG = "__cluster_metadata-0/";

    @TempDir
    private Path folder;
    private int runs;

    /** The arguments of each call of the program for one node, in the order of the plan. */
    static List<List<String>> calls(Path script, String node) throws IOException {
        return Files.readString(script).replace("\\\n", "").replace("\"$FIX\"", script.getParent().toString()).lines()
            .map(String::strip).filter(line -> line.startsWith("program " + node + "-"))
            .map(line -> Stream.of(line.split(" +")).skip(1).map(word -> word.equals("''") ? "" : word).toList())
            .distinct().toList();
    }

    private static int run(Path machine, List<String> call, Writes.Hook hook) {
        return run("real", machine, call, hook);
    }

    static int run(String mode, Path machine, List<String> call, Writes.Hook hook) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        List<String> arguments = Stream.concat(Stream.of(mode, machine.resolve("data").toString(),
            machine.resolve("old").toString()), call.stream()).toList();
        return Fix.run(arguments, new Writes(hook), nowhere, nowhere);
    }

    /** The content of each file by its name. A file that is not finished has a name that Kafka ignores. */
    static Map<String, ByteBuffer> files(Path machine) throws IOException {
        Map<String, ByteBuffer> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(machine)) {
            for (Path file : files.filter(Files::isRegularFile).filter(path -> !path.toString().endsWith(".unfinished"))
                .toList()) {
                contents.put(machine.relativize(file).toString(), ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    private Path clone(Path machine) throws IOException {
        Path copy = folder.resolve("run" + ++runs);
        Samples.copy(machine, copy);
        return copy;
    }

    private static Map<String, ByteBuffer> metadataLog(Map<String, ByteBuffer> files) {
        Map<String, ByteBuffer> log = new TreeMap<>(files);
        log.keySet().removeIf(name -> !name.startsWith("data/" + LOG));
        return log;
    }

    /** Node 2 has replicas with holes or gaps. It is also given a torn end of the metadata log, which has to make way. */
    @ParameterizedTest
    @CsvSource({"two-half-replicas,save", "gap-before-last-segment,cut"})
    void afterAnyWriteTheNodeIsAsBeforeOrCannotStartAndASecondRunFinishes(String capture, String rescue) throws IOException {
        Captures.unpack(Path.of("src/test/crashes", capture + ".tar.xz"), folder.resolve("nodes"));
        Path machine = folder.resolve("nodes/node2");
        Files.write(machine.resolve("data/" + LOG + "00000000000000000000.log"), new byte[30], StandardOpenOption.APPEND);
        PrintWriter nowhere = new PrintWriter(new StringWriter());
        InProcess.run(new String[] {"plan", "--stopped", "--accept-loss=" + rescue.equals("cut"), "-o", folder + "/fix",
            folder + "/nodes"}, nowhere, nowhere);
        List<List<String>> calls = new ArrayList<>(calls(folder.resolve("fix/fix.sh"), "node2"));
        assertTrue(calls.removeIf(call -> call.get(4).equals("holds")));
        assertEquals(List.of("install", "rescue",  "release"), calls.stream().map(call -> call.get(4)).toList());
        assertTrue(calls.get(1).contains(rescue), calls::toString);
        keepOnly(machine, calls.get(1));
        Map<String, ByteBuffer> untouched = metadataLog(files(machine));
        for (List<String> call : calls.subList(0, 2)) {
            Path whole = clone(machine);
            AtomicInteger writes = new AtomicInteger();
            assertEquals(0, run(whole, call, writes::incrementAndGet));
            for (int failing = 1; failing <= writes.get(); failing++) {
                Path stopped = clone(machine);
                AtomicInteger left = new AtomicInteger(failing);
                assertEquals(1, run(stopped, call, () -> {
                    if (left.decrementAndGet() <= 0) {
                        throw new IOException("No space left on device");
                    }
                }));
                Map<String, ByteBuffer> log = metadataLog(files(stopped));
                assertTrue(log.equals(untouched) || log.containsKey("data/" + LOG + MetadataRepair.BLOCK), call.get(4) + failing);
                assertEquals(0, run(stopped, call, () -> { }), call.get(4) + failing);
                assertEquals(files(whole), files(stopped), call.get(4) + failing);
            }
            machine = whole;
        }
    }

    /** Each interruption works on a copy of the node, so it keeps only the folders that the step names. */
    private void keepOnly(Path machine, List<String> names) throws IOException {
        Files.createDirectory(folder.resolve("unused"));
        try (Stream<Path> entries = Stream.concat(Files.list(machine.resolve("data")), Files.list(machine))) {
            for (Path entry : entries.filter(Files::isDirectory).toList()) {
                String name = entry.getFileName().toString();
                if (!names.contains(name) && !name.equals("data") && !LOG.startsWith(name)) {
                    Files.move(entry, folder.resolve("unused").resolve(name));
                }
            }
        }
    }
}
