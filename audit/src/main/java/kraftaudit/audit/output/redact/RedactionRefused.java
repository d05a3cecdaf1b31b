package kraftaudit.audit.output.redact;

/** No redacted copy was written. The message is one line that says why, and has no secret. */
public final class RedactionRefused extends Exception {
    private static final long serialVersionUID = 1L;

    RedactionRefused(String line) {
        super(line);
    }
}
