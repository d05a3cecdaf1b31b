package kraftaudit.audit.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Runs the usual commands on samples, so that Java can record what they load. The launcher's class caches are made from this. */
final class Rehearsal {
    /** The last word of each is a sample. */
    private static final List<String> OF_QUORUM = List.of("voters reconfiguration", "voters lost-voter-change",
        "voters --format csv short-retention", "voters voter-changes.tar.xz", "describe reconfiguration");
    private static final List<String> OTHERS = List.of("audit reconfiguration", "audit lost-voter-change",
        "audit --color never short-retention", "check short-retention", "check --format csv lost-voter-change",
        "check --output FOLDER short-retention", "check night-of-trouble", "incidents night-of-trouble",
        "incidents --details night-of-trouble", "audit night-of-trouble", "compare reconfiguration",
        "timeline reconfiguration", "dump reconfiguration", "logs emergencies/full-disk.tar.xz",
        "plan emergencies/power-loss.tar.xz");

    private Rehearsal() {
    }

    /** Takes the folder of the samples, and then {@code quorum} to run only the questions about it. Prints only the version. */
    public static void main(String[] args) throws IOException {
        Path samples = Path.of(args[0]);
        Path output = Files.createTempDirectory("kraft-audit-rehearsal");
        try {
            OF_QUORUM.forEach(command -> run(command, samples, output));
            if (!List.of(args).contains("quorum")) {
                OTHERS.forEach(command -> run(command, samples, output));
            }
        } finally {
            delete(output);
        }
        WaitingLauncher.parent();
        Main.main(new String[] {"--version"});
    }

    private static void run(String command, Path samples, Path output) {
        String[] words = Stream.of(command.split(" ")).map(word -> word.equals("FOLDER") ? output.resolve("report").toString()
            : word).toArray(String[]::new);
        words[words.length - 1] = samples.resolve(words[words.length - 1]).toString();
        Preloader.startIfUseful(words);
        CommandLineTool.run(words, OutputStream.nullOutputStream(), new PrintWriter(Writer.nullWriter()), Terminal.NONE);
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
