package kraftaudit.audit.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Shape;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The script that copies a node's files in the right order. */
@Command(addMethodSubcommands = false, name = "collect", header = "a script that copies the files of a node",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit collect",
    description = {"", "Prints a shell script that copies the metadata log and the small files of a node's log directories",
        "and writes them as a tar. It runs on the node, needs no tar, and writes nothing there.",
        "It ends with 1 if anything could not be copied. The archive holds credentials: keep it private.",
        "Name each folder of log.dirs and metadata.log.dir, or one that holds them all.",
        "Name its server.properties too: only harmless keys are copied. Partition folders are listed,",
        "with their topic ids, leader epochs and the timestamps of segments. No message leaves the node.",
        "It also notes free space, owners and modes, and log directories that are empty.",
        "With --logs FOLDER as its first arguments, it also takes Kafka's text logs, except the request log.", ""},
    footer = {"", "Examples:", "  umask 077; set -C",
        "  kraft-audit collect | ssh controller1 sh -s -- /var/lib/kafka > controller1.tar",
        "  kraft-audit collect | kubectl exec -i controller1 -- sh -s -- /var/lib/kafka > controller1.tar",
        "  kraft-audit collect | ssh broker2 sh -s -- --logs /var/log/kafka /var/lib/kafka > broker2.tar",
        "  kraft-audit audit controller1.tar controller2.tar controller3.tar"})
final class CollectCommand implements Callable<Integer> {
    @Option(names = {"-h", "--help"}, usageHelp = true, description = "this help")
    private boolean help;
    @Parameters(hidden = true, arity = "0..*")
    private List<String> given = List.of();
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, WrongUsage {
        if (!given.isEmpty()) {
            throw new WrongUsage("collect only prints a script, which runs on the node: kraft-audit collect | ssh NODE sh -s -- "
                + "/var/lib/kafka > NODE.tar");
        }
        try (InputStream in = CollectCommand.class.getResourceAsStream("collect.sh")) {
            spec.commandLine().getOut().print(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                .replace("@SHAPES@", Shape.forShell(ServerSettings.KEYS)));
        }
        return ExitCode.NOTHING;
    }
}
