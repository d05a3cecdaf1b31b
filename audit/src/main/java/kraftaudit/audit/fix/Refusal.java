package kraftaudit.audit.fix;

/** A check has failed, so the step must not go on. */
final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    Refusal(String reason) {
        super(reason);
    }

    static Refusal changed(String what) {
        return new Refusal(what + " has changed since it was copied: copy the nodes again and repeat the audit");
    }
}
