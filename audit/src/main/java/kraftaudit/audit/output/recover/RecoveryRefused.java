package kraftaudit.audit.output.recover;

/** No plan can be made. The message is one line that says why, and what would help. */
public final class RecoveryRefused extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean usage;

    private RecoveryRefused(String line, boolean usage) {
        super(line);
        this.usage = usage;
    }

    static RecoveryRefused usage(String line) {
        return new RecoveryRefused(line, true);
    }

    static RecoveryRefused input(String line) {
        return new RecoveryRefused(line, false);
    }

    /** Whether other options would help; otherwise only other copies do. */
    public boolean isUsage() {
        return usage;
    }
}
