package kraftaudit.audit.cli;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.cli.shell.ArgumentFiles;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.cli.shell.StandardOutput;
import kraftaudit.audit.cli.shell.UnquotedValues;
import kraftaudit.audit.cli.shell.ZoneOption;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Zone;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command line, which can run inside any process. */
public final class CommandLineTool {
    private static final Map<String, Class<?>> COMMANDS = CommandGroup.all();

    private CommandLineTool() {
    }

    /** Creates a command only when it is needed: every answer takes as long as the start-up at least. */
    private static Object command(String name) {
        try {
            return COMMANDS.get(name).getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException defect) {
            throw new IllegalStateException(name, defect);
        }
    }

    @Command(addMethodSubcommands = false, name = "kraft-audit", mixinStandardHelpOptions = true, versionProvider = Version.class,
        synopsisHeading = "Usage: ", customSynopsis = "kraft-audit COMMAND [options] PATH...",
        description = {"", "Audits copies of Kafka's KRaft log directories, with no cluster running. It never writes to its "
            + "input.", ""},
        footer = {"", "kraft-audit COMMAND --help shows the examples and options of a command.", "",
            "A PATH is a log directory, a __cluster_metadata-0, a folder with several log directories at any",
            "depth, a single segment or checkpoint, or an archive of these.",
            "Times are UTC unless you give --zone. A time without a date, such as 02:13, means the last such",
            "time in the log.",
            "An argument @FILE stands for the arguments in that file; write a PATH that begins with @ as ./@x.", "",
            "Exit codes: 0 nothing serious enough to fail (see --fail-on), 1 findings, 2 wrong usage or Java",
            "does not start, 3 input unreadable, nothing found or output not written, 70 a bug in kraft-audit.", "",
            "Examples:",
            "  kraft-audit audit /captures/incident-42                   what is wrong, and what to do",
            "  kraft-audit voters /captures/incident-42                  the committed voters over time",
            "  kraft-audit logs /var/log/kafka                           why a node stopped"})
    private static final class Root {
    }

    private static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {Product.THIS.versionAndCommit()};
        }
    }

    /**
     * Runs a command. The output is UTF-8.
     *
     * @param terminal what stdout and stderr are connected to
     * @return the exit code
     */
    public static int run(String[] args, OutputStream out, PrintWriter err, Terminal terminal) {
        OutputStream buffered = new BufferedOutputStream(out, 1 << 16);
        return run(args, new PrintWriter(new OutputStreamWriter(buffered, StandardCharsets.UTF_8), false), out, err, terminal,
            Loader.FROM_FILES);
    }

    /** @param bytes the stream below {@code out} */
    static int run(String[] given, PrintWriter out, OutputStream bytes, PrintWriter err, Terminal terminal,
        Loader loader) {
        int code;
        try {
            String[] args = UnquotedValues.joined(withoutHelpCommand(ArgumentFiles.expand(given)));
            code = Zone.within(ZoneOption.given(args), () -> execute(args, out, bytes, err, terminal, loader));
        } catch (IOException argumentFile) {
            code = Failures.usage(err, argumentFile.getMessage());
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError fault) {
            code = Failures.fault(err, fault, List.of(given).contains("--verbose"));
        }
        err.flush();
        out.flush();
        boolean readerIsGone = bytes instanceof StandardOutput stdout && stdout.isFine();
        if (out.checkError() && code != ExitCode.FAULT && !readerIsGone) {
            Failures.problem(err, Failures.OUTPUT_FAILED + (bytes instanceof StandardOutput stdout
                ? stdout.failure().map(e -> ": " + e.getMessage()).orElse("") : ""));
            code = ExitCode.INPUT;
        }
        err.flush();
        return code;
    }

    private static int execute(String[] args, PrintWriter out, OutputStream bytes, PrintWriter err, Terminal terminal,
        Loader loader) {
        if (!isUsual(args)) {
            return commandLine(List.of(args), out, bytes, err, terminal).execute(args);
        }
        String[] rest = Arrays.copyOfRange(args, 1, args.length);
        List<Path> paths = List.of("audit", "voters", "check", "describe", "incidents", "compare").contains(args[0])
            ? onlyPaths(rest) : List.of();
        if (paths.isEmpty()) {
            CommandLine line = alone(args[0], out, bytes, err, terminal);
            if (line.getCommand() instanceof CaptureCommand command) {
                command.loadWith(loader);
            }
            return line.execute(rest);
        }
        CaptureCommand command = switch (args[0]) {
            case "voters" -> new VotersCommand();
            case "check" -> new CheckCommand();
            case "describe" -> new DescribeCommand();
            case "incidents" -> new IncidentsCommand();
            case "compare" -> new CompareCommand();
            default -> new AuditCommand();
        };
        command.output().on(terminal);
        command.loadWith(loader);
        try {
            return command.withoutOptions(paths, out, err);
        } catch (Exception thrown) {
            return Failures.thrown(err, thrown, false);
        }
    }

    /** Empty if an argument may be something else. */
    private static List<Path> onlyPaths(String[] args) {
        try {
            return Stream.of(args).anyMatch(arg -> arg.startsWith("-")) ? List.of() : Stream.of(args).map(Path::of).toList();
        } catch (InvalidPathException leftToPicocli) {
            return List.of();
        }
    }

    private static CommandLine commandLine(List<String> args, PrintWriter out, OutputStream bytes, PrintWriter err,
        Terminal terminal) {
        CommandLine root = new CommandLine(new Root());
        String wanted = args.stream().filter(COMMANDS::containsKey).findFirst().orElse("");
        // Only the help lists every command. It can also be asked for as -Vh or --help=true.
        boolean help = args.stream().takeWhile(arg -> !COMMANDS.containsKey(arg))
            .anyMatch(arg -> arg.startsWith("-") && arg.contains("h"));
        for (String name : COMMANDS.keySet()) {
            if (help || wanted.equals(name)) {
                root.addSubcommand(name, command(name));
            }
        }
        if (args.contains("--help")) {
            root.getSubcommands().forEach(CommandLineTool::tellFormats);
            HelpLayout.applyTo(root);
        } else if (args.contains("-h")) {
            HelpLayout.applyShortTo(root);
        }
        root.getSubcommands().values().forEach(command -> connect(command, bytes, terminal));
        return answering(root, out, err);
    }

    /** A command line with only one command, for usual arguments. Building all commands takes a fifth of the start-up time. */
    private static CommandLine alone(String name, PrintWriter out, OutputStream bytes, PrintWriter err, Terminal terminal) {
        CommandLine line = new CommandLine(command(name));
        connect(line, bytes, terminal);
        return answering(line, out, err);
    }

    private static boolean isUsual(String[] args) {
        return args.length > 0 && COMMANDS.containsKey(args[0]) && Collections.disjoint(List.of(args), List.of("--help", "-h"));
    }

    private static void connect(CommandLine command, OutputStream bytes, Terminal terminal) {
        if (command.getCommand() instanceof OutputOptions.Has has) {
            has.output().on(terminal);
        }
        if (command.getCommand() instanceof DumpCommand dump) {
            dump.writeTo(bytes);
        }
        if (command.getCommand() instanceof CollectCommand collect) {
            collect.writeTo(bytes);
        }
    }

    private static CommandLine answering(CommandLine line, PrintWriter out, PrintWriter err) {
        Handlers handlers = new Handlers(err);
        return line.setOut(out).setErr(err).setUsageHelpWidth(Style.WIDTH).setCaseInsensitiveEnumValuesAllowed(true)
            .setExpandAtFiles(false).setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
            .setParameterExceptionHandler(handlers).setExecutionExceptionHandler(handlers).setExecutionStrategy(handlers);
    }

    /** No lambdas: Java leaves a class of picocli out of the launcher's archive if a lambda names it. */
    private record Handlers(PrintWriter err) implements CommandLine.IExecutionStrategy, CommandLine.IParameterExceptionHandler,
        CommandLine.IExecutionExceptionHandler {
        @Override
        public int execute(CommandLine.ParseResult parsed) {
            if (isRoot(parsed.commandSpec().commandLine()) && !parsed.hasSubcommand() && !parsed.isUsageHelpRequested()
                && !parsed.isVersionHelpRequested()) {
                return Failures.usage(err, "a command is missing, such as " + String.join(", ", CommandGroup.START.commands())
                    + " (--help lists all of them)");
            }
            return Zone.within(ZoneOption.shown(parsed), () -> new CommandLine.RunLast().execute(parsed));
        }

        @Override
        public int handleParseException(CommandLine.ParameterException wrong, String[] given) {
            return Failures.usage(err, Slips.message(wrong, isRoot(wrong.getCommandLine()), COMMANDS.keySet()));
        }

        @Override
        public int handleExecutionException(Exception thrown, CommandLine command, CommandLine.ParseResult parsed) {
            boolean verbose = command.getCommand() instanceof OutputOptions.Has has && has.output().verbose();
            return Failures.thrown(err, thrown, verbose);
        }
    }

    private static boolean isRoot(CommandLine line) {
        return line.getCommand() instanceof Root;
    }

    /** Adds the formats of a command to its help, above the examples. */
    private static void tellFormats(String name, CommandLine command) {
        if (command.getCommand() instanceof Formats.Has has) {
            CommandLine.Model.UsageMessageSpec usage = command.getCommandSpec().usageMessage();
            usage.footer(Stream.of(Stream.of("", "Formats:"), has.formats().help(name).stream(), Stream.of(usage.footer()))
                .flatMap(lines -> lines).toArray(String[]::new));
        }
    }

    /** What every JSON document is written from, by the name of its schema. */
    static SortedMap<String, Class<?>> documents() {
        SortedMap<String, Class<?>> documents = new TreeMap<>();
        for (String name : COMMANDS.keySet()) {
            if (command(name) instanceof Formats.Has has) {
                documents.putAll(has.formats().documents());
            }
        }
        return documents;
    }

    /** Turns {@code help audit} into {@code audit --help}: people know both from other tools. */
    private static String[] withoutHelpCommand(String[] args) {
        boolean help = args.length > 0 && args[0].equals("help");
        return help ? Stream.concat(Stream.of(args).skip(1), Stream.of("--help")).toArray(String[]::new) : args;
    }

    /** A command line with every command, for the man page and for completion. */
    static CommandLine whole() {
        CommandLine root = new CommandLine(new Root());
        COMMANDS.keySet().forEach(name -> root.addSubcommand(name, command(name)));
        root.getSubcommands().forEach(CommandLineTool::tellFormats);
        return root;
    }
}
