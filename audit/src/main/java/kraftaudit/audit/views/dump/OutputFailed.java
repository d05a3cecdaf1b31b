package kraftaudit.audit.views.dump;

import java.io.IOException;

/** The output could not be written, as opposed to an input that could not be read. */
public final class OutputFailed extends Exception {
    private static final long serialVersionUID = 1L;

    OutputFailed(IOException cause) {
        super(cause.getMessage(), cause);
    }

    /** The failure that the system reported. */
    public IOException reason() {
        return (IOException) getCause();
    }
}
