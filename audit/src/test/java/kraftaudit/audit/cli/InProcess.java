package kraftaudit.audit.cli;

import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import kraftaudit.audit.output.WriterStream;

/** Runs the command line in the process of a test, and gives its output as text. */
public final class InProcess {
    private InProcess() {
    }

    public static int run(String[] args, PrintWriter out, PrintWriter err) {
        return run(args, out, err, Terminal.NONE);
    }

    public static int run(String[] args, PrintWriter out, PrintWriter err, Terminal terminal) {
        return CommandLineTool.run(args, out, new WriterStream(out), err, terminal, Loader.FROM_FILES);
    }

    /** Runs a command that writes bytes, such as an archive. */
    public static int writeTo(OutputStream bytes, PrintWriter err, String... args) {
        return CommandLineTool.run(args, new PrintWriter(Writer.nullWriter()), bytes, err, Terminal.NONE, Loader.FROM_FILES);
    }

    /** Runs a command on the capture that the loader returns. */
    static int runWith(Loader loader, String[] args, PrintWriter out, PrintWriter err) {
        return CommandLineTool.run(args, out, new WriterStream(out), err, Terminal.NONE, loader);
    }
}
