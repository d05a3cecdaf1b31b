package kraftaudit.audit.rules.start;

/**
 * Words about a node that can stand with a pronoun or with the node's name.
 *
 * @param rest the words after the pronoun; all of them if there is none
 */
public record Clause(Subject subject, String rest) {
    /** What a clause begins with. */
    public enum Subject { NODE, PART_OF_NODE, OTHER, CLUSTER }

    /** Such as {@code does not vote}. */
    static Clause it(String predicate) {
        return new Clause(Subject.NODE, predicate);
    }

    /** Such as {@code listener A uses SSL}. */
    static Clause its(String rest) {
        return new Clause(Subject.PART_OF_NODE, rest);
    }

    /** A whole clause about something on the node. */
    static Clause onNode(String words) {
        return new Clause(Subject.OTHER, words);
    }

    /** A whole clause that is true of the cluster, whichever node shows it. */
    static Clause ofCluster(String words) {
        return new Clause(Subject.CLUSTER, words);
    }

    Clause plus(String more) {
        return new Clause(subject, rest + more);
    }

    /** For a sentence that has named the node already. */
    String withPronoun() {
        return switch (subject) {
            case NODE -> "it " + rest;
            case PART_OF_NODE -> "its " + rest;
            case OTHER, CLUSTER -> rest;
        };
    }

    String naming(String node) {
        return switch (subject) {
            case NODE -> node + " " + rest;
            case PART_OF_NODE -> node + "'s " + rest;
            case OTHER -> "on " + node + ", " + rest;
            case CLUSTER -> rest;
        };
    }
}
