package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** Real nodes on this machine. Each has its settings, its data and its text logs in a folder of its own. */
record LocalNodes(Installation kafka, Path folder) {
    LocalNodes(String version, String classPath, Path folder) throws IOException {
        this(Installation.of(version, classPath, folder.resolve("kafka")), folder);
    }

    /** @param settings all but the node's id, its log directory and the name of the controllers' listener */
    void format(int node, List<String> settings) throws Exception {
        Files.createDirectories(folderOf(node));
        Files.write(settingsOf(node), Stream.concat(Stream.of("node.id=" + node, "controller.listener.names=CONTROLLER",
            "log.dirs=" + folderOf(node).resolve("data")), settings.stream()).toList());
        run(kafka.home() + "/bin/kafka-storage.sh", "format", "-t", new Uuid(1, 1).toString(), "-c", settingsOf(node).toString());
    }

    void start(int node) throws Exception {
        run(kafka.home() + "/bin/kafka-server-start.sh", "-daemon", settingsOf(node).toString());
    }

    void signal(String name, List<Integer> nodes) throws Exception {
        for (int node : nodes) {
            Path process = Path.of(folderOf(node) + ".pid");
            if (Files.exists(process)) {
                run("sh", "-c", "kill -" + name + " " + Files.readString(process).strip());
            }
        }
    }

    /** Some files or folders of each node. An empty name stands for all of them. */
    List<Path> paths(List<Integer> nodes, String... parts) {
        return nodes.stream().flatMap(node -> Stream.of(parts).map(folderOf(node)::resolve)).toList();
    }

    private static void run(String... command) throws Exception {
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
    }

    private Path folderOf(int node) {
        return folder.resolve("node" + node);
    }

    private Path settingsOf(int node) {
        return folderOf(node).resolve("server.properties");
    }
}
