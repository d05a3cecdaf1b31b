package kraftaudit.audit.cli;

import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import kraftaudit.audit.cli.shell.StandardOutput;

/** Entry point of the command line: the only place that knows the process's streams and ends it. */
public final class Main {
    private Main() {
    }

    /** Runs one command and exits with its code. */
    public static void main(String[] args) {
        // No option needs picocli's converters for these types, or a generated class for reflection. Both slow the start.
        System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
        System.setProperty("sun.reflect.inflationThreshold", "1000");
        WaitingLauncher.watch();
        Preloader.startIfUseful(args);
        PrintWriter err = new PrintWriter(new OutputStreamWriter(System.err, StandardCharsets.UTF_8), false);
        StandardOutput out = new StandardOutput();
        int code = CommandLineTool.run(args, out, err, Terminal.ofProcess());
        System.exit(WaitingLauncher.encoded(out.isFine() || code != ExitCode.NOTHING ? code : ExitCode.INPUT));
    }
}
