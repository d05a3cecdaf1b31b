package kraftaudit.audit.views.dump;

import java.io.IOException;
import java.io.OutputStream;
import kraftaudit.reader.record.JsonText;

/** Where the output goes. Its failures have their own exception, so that they are not taken for failures of the input. */
final class Output {
    private final OutputStream stream;
    private boolean written;

    Output(OutputStream stream) {
        this.stream = stream;
    }

    void write(JsonText text) throws OutputFailed {
        try {
            text.raw().writeTo(stream);
            written |= text.raw().length() > 0;
        } catch (IOException failure) {
            throw new OutputFailed(failure);
        }
    }

    /** Called after the header, which does not count as something written. */
    void begun() {
        written = false;
    }

    /** Whether anything was written since {@link #begun}. */
    boolean isWritten() {
        return written;
    }

    void flush() throws OutputFailed {
        try {
            stream.flush();
        } catch (IOException failure) {
            throw new OutputFailed(failure);
        }
    }
}
