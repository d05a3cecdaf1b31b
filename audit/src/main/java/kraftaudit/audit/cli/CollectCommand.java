package kraftaudit.audit.cli;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.cli.shell.StandardOutput;
import kraftaudit.audit.print.Bundled;
import kraftaudit.audit.remedy.Script;
import kraftaudit.audit.views.status.StatusDocument;
import kraftaudit.reader.collect.Installation;
import kraftaudit.reader.collect.LogFolders;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Shape;
import kraftaudit.reader.text.ShortLog;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Copies a node's files in the right order, or prints the script that does. */
@Command(addMethodSubcommands = false, name = "collect", header = "copies the files of a node, without its messages",
    synopsisHeading = "Usage: ", customSynopsis = {"kraft-audit collect [--into FOLDER [--follow]] [--logs FOLDER] [PATH...]",
        "       kraft-audit collect --into FOLDER --seal", "       kraft-audit collect --status FOLDER..."},
    description = {"", "Run it on a node. It changes none of Kafka's files and copies no message, but the metadata log holds "
        + "credentials, so keep the result private.", "",
        "It looks for the node's text logs in the PATHs and the usual places, and keeps their lines about the quorum, starts "
            + "and stops, which `check` needs. If Kafka is newer than this tool or a distribution of its own, it also takes "
            + "the two jars that define its records.", "",
        "With --into, it adds what is new in the metadata log to a folder that every command can read. It exits with 1 if it "
            + "found damage or missed records, and with 3 if it could not read or write.", "",
        "With --status, it reports on such folders, and exits with 1 if a collector has a problem or has stopped.", "",
        "Otherwise it writes a tar with the metadata log, the small files, and the verified end of each partition, which the "
            + "repair after a crash needs. Name each log directory or a folder above them, and the settings file, of which "
            + "only keys without secrets are copied. It exits with 1 if anything could not be copied.", "",
        "Without a PATH, it prints a shell script for nodes without Java. The script writes the same tar, but verifies no log.",
        ""},
    footer = {"", "Examples:",
        "  kraft-audit collect --into /srv/evidence --follow /var/lib/kafka",
        "  kraft-audit collect --status /srv/evidence",
        "  kraft-audit collect --logs /var/log/kafka /var/lib/kafka server.properties > broker2.tar",
        "  umask 077; kraft-audit collect | ssh node1 sh -s -- /var/lib/kafka > node1.tar",
        "  umask 077; kraft-audit collect | kubectl exec -i node2 -- sh -s -- /var/lib/kafka > node2.tar",
        "  kraft-audit audit node1.tar node2.tar node3.tar"})
final class CollectCommand implements Callable<Integer>, Formats.Has {
    private static final Path STANDARD_OUTPUT = Path.of("/proc/self/fd/1");

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "help: -h on one screen, --help in full")
    private boolean help;

    @Option(names = "--logs", paramLabel = "FOLDER", description = "copy these text logs whole, except the request log")
    private Optional<String> logs = Optional.empty();

    @Option(names = "--into", paramLabel = "FOLDER", description = "add what is new since the last run to this folder")
    private Optional<Path> into = Optional.empty();

    @Option(names = "--follow", description = "with --into: keep collecting every 2 seconds")
    private boolean follow;

    @Option(names = "--seal", description = "with --into: seal the last month of a dead or retired node")
    private boolean seal;

    @Option(names = "--keep-free", paramLabel = "N[K|M|G|T]", converter = ReserveConverter.class,
        description = "with --into: the space to leave free; by default a quarter of a file system that Kafka also uses, "
            + "up to 5G, and a twentieth of any other, up to 1G")
    private Optional<Long> keepFree = Optional.empty();

    @Mixin
    private StatusOptions status = new StatusOptions();

    @Option(names = "--kubernetes", description = "print a script that stops pods, and collects and repairs their volumes")
    private boolean kubernetes;

    @Parameters(paramLabel = "PATH", arity = "0..*", description = "the log directories and the settings of this node")
    private List<String> given = List.of();

    @Spec
    private CommandSpec spec;
    private OutputStream out = OutputStream.nullOutputStream();

    static final class ReserveConverter implements ITypeConverter<Long> {
        @Override
        public Long convert(String value) {
            return value.equals("0") ? 0 : new ArchiveOptions.BytesConverter().convert(value);
        }
    }

    @Override
    public Formats formats() {
        return new Formats(List.of(), Map.of("collect", StatusDocument.class),
            List.of("Prometheus: gauges whose names begin with kraft_audit_collector_, with the labels folder and node_id."));
    }

    void writeTo(OutputStream stream) {
        out = stream;
    }

    @Override
    public Integer call() throws IOException, WrongUsage, InterruptedException {
        if (seal) {
            return seal();
        }
        if (status.isWanted()) {
            if (given.isEmpty() || into.isPresent() || logs.isPresent() || keepFree.isPresent() || follow || kubernetes) {
                throw new WrongUsage("--status takes only the collectors' folders: kraft-audit collect --status /srv/evidence");
            }
            return status.print(given.stream().map(Path::of).toList(), spec.commandLine().getOut());
        }
        if (keepFree.isPresent() && into.isEmpty()) {
            throw new WrongUsage("--keep-free needs a folder: kraft-audit collect --into FOLDER --keep-free 10G /var/lib/kafka");
        }
        if (follow && into.isEmpty()) {
            throw new WrongUsage("--follow needs a folder: kraft-audit collect --into FOLDER --follow /var/lib/kafka");
        }
        if (given.isEmpty() && logs.isEmpty() && into.isEmpty()) {
            spec.commandLine().getOut().print(kubernetes ? Script.forPods() : script());
            return ExitCode.NOTHING;
        }
        if (kubernetes) {
            throw new WrongUsage("--kubernetes only prints a script: kraft-audit collect --kubernetes > " + Script.PODS);
        }
        if (into.isPresent()) {
            return new CollectInto(spec.commandLine().getOut(), spec.commandLine().getErr())
                .run(into.get(), given.stream().map(Path::of).toList(), logs.map(Path::of), keepFree, follow);
        }
        boolean toTerminal = out instanceof StandardOutput && Terminal.isStandardOutput();
        if (given.isEmpty() || toTerminal) {
            throw new WrongUsage("collect writes an archive: kraft-audit collect /var/lib/kafka > NODE.tar");
        }
        if (given.stream().noneMatch(path -> path.contains("/") || new File(path).exists())) {
            throw new WrongUsage("'" + given.get(0) + "' is not a folder on this machine; to copy another node: "
                + "umask 077; kraft-audit collect | ssh NODE sh -s -- /var/lib/kafka > NODE.tar");
        }
        if (out instanceof StandardOutput && Files.isRegularFile(STANDARD_OUTPUT)) {
            closeToOthers();
        }
        List<String> arguments = Stream.concat(logs.stream().flatMap(folder -> Stream.of("--logs", folder)), given.stream())
            .toList();
        return new NodeArchive(spec.commandLine().getErr()).write(script(), arguments, out);
    }

    private int seal() throws WrongUsage {
        boolean hasOthers = !given.isEmpty() || logs.isPresent() || keepFree.isPresent() || follow || kubernetes;
        if (into.isEmpty() || hasOthers || status.isWanted()) {
            throw new WrongUsage("--seal takes only a collector's folder: kraft-audit collect --into /srv/evidence --seal");
        }
        return new CollectInto(spec.commandLine().getOut(), spec.commandLine().getErr()).seal(into.get());
    }

    /** The metadata log holds credentials. */
    private void closeToOthers() {
        try {
            Files.setPosixFilePermissions(STANDARD_OUTPUT, PosixFilePermissions.fromString("rw-------"));
        } catch (IOException notOurs) {
            Failures.problem(spec.commandLine().getErr(),
                "the archive holds credentials, and others may be able to read it");
        }
    }

    private static String script() {
        return ShortLog.fillIn(Bundled.text(CollectCommand.class, "collect.sh"))
            .replace("@USUAL@", String.join(" ", LogFolders.USUAL)).replace("@ADVICE@", LogFolders.ADVICE)
            .replace("@EARLIER@", Long.toString(LogFolders.EARLIER.toSeconds()))
            .replace("@LIBS@", String.join(" ", Installation.USUAL)).replace("@KNOWN@", Installation.KNOWN)
            .replace("@SHAPES@", Shape.forShell(ServerSettings.KEYS));
    }
}
