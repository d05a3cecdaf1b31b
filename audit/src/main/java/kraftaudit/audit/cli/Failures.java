package kraftaudit.audit.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.stream.Stream;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.output.recover.RecoveryRefused;
import kraftaudit.audit.print.Escape;
import kraftaudit.audit.views.dump.OutputFailed;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.SystemReason;

/** Says why a command ended without an answer. The number that a method returns is the exit code. */
final class Failures {
    static final String OUTPUT_FAILED = "the output could not be written";
    static final String OWN_FAULT = "this is a bug in kraft-audit: ";
    static final String LARGER_HEAP = "set JDK_JAVA_OPTIONS=-Xmx4g";
    private static final int DEEPEST_CAUSE = 16;

    private Failures() {
    }

    static void problem(PrintWriter err, String line) {
        err.print("kraft-audit: " + Escape.text(line) + "\n");
    }

    static int usage(PrintWriter err, String line) {
        problem(err, line);
        return ExitCode.USAGE;
    }

    static int thrown(PrintWriter err, Exception thrown, boolean verbose) {
        if (thrown instanceof NothingFound nothing) {
            nothing.lines().forEach(line -> problem(err, MissingPaths.withHint(line)));
            return ExitCode.INPUT;
        }
        if (thrown instanceof OutputFailed failed) {
            problem(err, OUTPUT_FAILED + ": " + failed.getMessage());
            return ExitCode.INPUT;
        }
        if (thrown instanceof ArchiveRefused refused) {
            problem(err, MissingPaths.withHint(refused.getMessage()));
            return ExitCode.INPUT;
        }
        if (thrown instanceof OutputRefused refused) {
            problem(err, refused.getMessage());
            return refused.isUsage() ? ExitCode.USAGE : ExitCode.INPUT;
        }
        if (thrown instanceof RecoveryRefused refused) {
            problem(err, refused.getMessage());
            return refused.isUsage() ? ExitCode.USAGE : ExitCode.INPUT;
        }
        Exception cause = thrown instanceof UncheckedIOException unchecked ? unchecked.getCause() : thrown;
        if (cause instanceof IOException gone) {
            problem(err, "a file cannot be read any more: " + SystemReason.of(gone) + "; use a copy that does not change");
            return ExitCode.INPUT;
        }
        return thrown instanceof WrongUsage ? usage(err, thrown.getMessage()) : fault(err, thrown, verbose);
    }

    static int fault(PrintWriter err, Throwable fault, boolean verbose) {
        if (Stream.iterate(fault, Objects::nonNull, Throwable::getCause).limit(DEEPEST_CAUSE)
            .anyMatch(OutOfMemoryError.class::isInstance)) {
            problem(err, outOfMemory());
            return ExitCode.INPUT;
        }
        problem(err, OWN_FAULT + fault + (verbose ? "; please report it with what follows"
            : "; please report it with the output of --verbose"));
        if (verbose) {
            fault.printStackTrace(err);
        }
        return ExitCode.FAULT;
    }

    static String outOfMemory() {
        return heapTooSmall() + "; to give 4 GiB, " + LARGER_HEAP;
    }

    static String heapTooSmall() {
        return "out of memory: Java may use " + (Runtime.getRuntime().maxMemory() >> 20) + " MiB, and this input needs more";
    }
}
