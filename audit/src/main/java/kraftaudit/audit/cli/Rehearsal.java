package kraftaudit.audit.cli;

import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs the usual commands on samples, so that Java can record what they load. The launcher's class archive is made from this
 * run, and so is the AOT cache of Java 25.
 */
final class Rehearsal {
    /** The last word of each is a sample. */
    private static final List<String> COMMANDS = List.of("audit reconfiguration", "audit lost-voter-change",
        "audit --color never short-retention", "voters reconfiguration", "voters lost-voter-change", "describe reconfiguration",
        "check short-retention", "check --format csv lost-voter-change",
        "compare reconfiguration", "timeline reconfiguration", "dump reconfiguration", "logs emergencies/full-disk.tar.xz",
        "plan emergencies/power-loss.tar.xz");

    private Rehearsal() {
    }

    /** Takes the folder of the samples, and prints only the version. */
    public static void main(String[] args) {
        for (String command : COMMANDS) {
            String[] words = command.split(" ");
            int sample = words.length - 1;
            words[sample] = Path.of(args[0], words[sample]).toString();
            Preloader.startIfUseful(words);
            CommandLineTool.run(words, OutputStream.nullOutputStream(), new PrintWriter(Writer.nullWriter()), Terminal.NONE);
        }
        Main.main(new String[] {"--version"});
    }
}
