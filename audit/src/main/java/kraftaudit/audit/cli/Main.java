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
        try {
            run(args);
        } catch (VirtualMachineError | LinkageError failure) {
            // Java would exit with 1, which reads as a finding. The launcher corrects that, but does not wait for a collector.
            if (Boolean.getBoolean(WaitingLauncher.PROPERTY)) {
                throw failure;
            }
            try {
                System.err.println("kraft-audit: Java ended without an answer: " + failure);
            } finally {
                System.exit(ExitCode.USAGE);
            }
        }
    }

    private static void run(String[] args) {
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
