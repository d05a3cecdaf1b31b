package kraftaudit.audit.output;

import java.io.IOException;
import java.nio.file.Path;
import kraftaudit.reader.capture.SystemReason;

/** An output folder cannot be written. The message is one line that begins with the folder as the user wrote it. */
public final class OutputRefused extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean usage;

    private OutputRefused(String line, boolean usage) {
        super(line);
        this.usage = usage;
    }

    static OutputRefused usage(Path folder, String reason) {
        return new OutputRefused(folder + ": " + reason, true);
    }

    public static OutputRefused system(Path folder, IOException failure) {
        OutputRefused refused = new OutputRefused(folder + ": could not be written: " + SystemReason.of(failure), false);
        refused.initCause(failure);
        return refused;
    }

    /** Whether another folder or option would help, rather than a change on the machine. */
    public boolean isUsage() {
        return usage;
    }
}
