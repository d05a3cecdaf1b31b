package kraftaudit.audit.facts.words;

import kraftaudit.replay.quorum.evidence.Registrations.Registration;

/** Names the registration of a node. */
public final class RegistrationWords {
    private RegistrationWords() {
    }

    /** Its record, such as {@code at offset 31}. */
    public static String source(Registration node) {
        return node.logged() ? "at offset " + node.from() : "in the checkpoint that ends at " + (node.from() + 1);
    }

    /** Such as {@code controller 9}. */
    public static String subject(Registration node) {
        return (node.controller() ? "controller " : "broker ") + node.node();
    }
}
