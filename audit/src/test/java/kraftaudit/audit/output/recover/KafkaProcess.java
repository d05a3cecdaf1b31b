package kraftaudit.audit.output.recover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * One process with Kafka's own classes of one release, in which all nodes and tools of a cluster run: with a process for each,
 * most of the time goes into starting Java. Scripts talk to it through a pipe.
 */
public final class KafkaProcess implements AutoCloseable {
    private final Path pipe;
    private final Process process;

    /**
     * @param jars    of the release
     * @param tools   {@code samples/harness/Tools.java}
     * @param folder  for the pipe and the log
     */
    public KafkaProcess(Path jars, Path tools, Path folder) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        pipe = folder.toAbsolutePath().resolve("tools.pipe");
        new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
        // Opened for both directions, the pipe does not end with the first script that closes it.
        process = new ProcessBuilder(List.of("bash", "-c", "exec java -Xmx900m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "
            + "-Dorg.slf4j.simpleLogger.showDateTime=true -cp '" + jars + "/*' '" + tools + "' --status <>'" + pipe + "'"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("kafka.log").toFile())).start();
    }

    /** Lines of a script that run a tool here, print what it prints, and end with its exit status. */
    public String call(String tool) {
        return "answer=$(mktemp -u \"$CONFIG.XXXXXX\")\nmkfifo \"$answer\"\necho \"$answer\" " + tool + " >'" + pipe + "'\n"
            + "printed=$(cat \"$answer\")\nrm \"$answer\"\nsed '$d' <<<\"$printed\"\nexit \"$(tail -n 1 <<<\"$printed\")\"";
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        Files.deleteIfExists(pipe);
    }
}
