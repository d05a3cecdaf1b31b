package kraftaudit.audit.faults;

/** A fault that really struck a node. Times are in milliseconds since 1970. */
final class Struck {
    static final long NEVER = Long.MAX_VALUE;

    /** As a diagnosis has to name it. */
    final String kind;
    final Node node;
    final long from;
    /** When its cause was removed. */
    long cured = NEVER;
    /** When the node served again, which takes a quorum. */
    long served = NEVER;
    /** Whether the files can lack all signs of it, because there was no quorum anyway. */
    boolean mayGoUnseen;
    /** Whether the node's text log ends so long before it that it could be an earlier copy, which lacks a fatal error. */
    boolean mayLoseKind;

    Struck(String kind, Node node, long from) {
        this.kind = kind;
        this.node = node;
        this.from = from;
    }

    boolean lasts() {
        return cured == NEVER;
    }

    boolean isOver() {
        return served != NEVER;
    }

    @Override
    public String toString() {
        return kind + " " + node.id + " " + History.clock(from) + " to " + (lasts() ? "the end" : History.clock(cured))
            + (mayGoUnseen ? ", may go unseen" : "");
    }
}
