package kraftaudit.audit.watermarks;

/** The one word that people see for a row of voters or for a change of them. The glossary explains each. */
public enum Standing {
    COMMITTED("committed"),
    UNDECIDED("undecided"),
    CHANGING("changing"),
    STALLED("stalled"),
    LOST("LOST"),
    UNDONE("undone"),
    ABORTED("aborted"),
    SPLIT("SPLIT"),
    FAILS("FAILS"),
    AS_FORMATTED("as formatted"),
    BY_THE_SETTINGS("by the settings"),
    AS_STATED("stated by the operator"),
    NOT_EXAMINED("not examined");

    private final String word;

    Standing(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }
}
