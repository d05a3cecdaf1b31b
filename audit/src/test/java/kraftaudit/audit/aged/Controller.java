package kraftaudit.audit.aged;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;

/** A real Kafka controller in a process of its own. The script {@code aged-campaign} prepares the JVM options of each release. */
final class Controller {
    static final String HOST = "127.0.0.1";

    final int id;
    final Path home;
    volatile int port;
    String release;
    Uuid disk = Uuid.randomUuid();
    private volatile Process process;

    Controller(int id, Path home, int port, String release) throws IOException {
        this.id = id;
        this.home = home;
        this.port = port;
        this.release = release;
        Files.createDirectories(home.resolve("logs"));
    }

    String address() {
        return HOST + ":" + port;
    }

    Path data() {
        return home.resolve("data");
    }

    void configure(List<String> shared) throws IOException {
        List<String> lines = new ArrayList<>(List.of("node.id=" + id, "process.roles=controller", "log.dirs=data",
            "listeners=CONTROLLER://" + address(), "controller.listener.names=CONTROLLER", "num.io.threads=2",
            "num.network.threads=1", "controller.quorum.fetch.timeout.ms=8000", "controller.quorum.election.timeout.ms=3000"));
        lines.addAll(shared);
        Files.write(home.resolve("server.properties"), lines);
    }

    /** Empties the log directory first. */
    void format(String clusterId, List<String> options) throws IOException, InterruptedException {
        Utils.delete(data().toFile());
        List<String> command = new ArrayList<>(List.of("kafka.tools.StorageTool", "format", "--cluster-id=" + clusterId,
            "--config", "server.properties"));
        command.addAll(options);
        if (!runTool(command)) {
            throw new IOException("could not format " + home);
        }
        disk = Uuid.fromString(Utils.loadProps(data().resolve("meta.properties").toString())
            .getProperty("directory.id", Uuid.ZERO_UUID.toString()));
    }

    boolean runTool(List<String> command) throws IOException, InterruptedException {
        return java("tools", command).waitFor() == 0;
    }

    void start() throws IOException {
        process = java("logs", List.of("kafka.Kafka", "server.properties"));
    }

    boolean runs() {
        return process != null && process.isAlive();
    }

    void stop() throws InterruptedException {
        process.destroy();
        process.waitFor(1, TimeUnit.MINUTES);
        kill();
    }

    void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    private Process java(String logs, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("java", "@" + Path.of(System.getProperty("releases"), release),
            "-Dlogs=" + logs));
        command.addAll(arguments);
        return new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(home.resolve("output.txt").toFile())).start();
    }
}
