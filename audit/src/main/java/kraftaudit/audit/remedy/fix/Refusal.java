package kraftaudit.audit.remedy.fix;

/** A check has failed, so the step must not go on. */
final class Refusal extends Exception {
    static final String START_OVER = "copy the nodes again and repeat the audit";
    private static final long serialVersionUID = 1L;

    Refusal(String reason) {
        super(reason);
    }

    static Refusal changed(String what) {
        return new Refusal(what + " has changed since it was copied: " + START_OVER);
    }
}
