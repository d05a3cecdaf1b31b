package kraftaudit.reader.text;

import java.util.List;

/** Recognises Kafka's messages about the quorum in a text that was skipped, or whose form is unknown. */
public final class QuorumPhrases {
    public static final String TRANSITION = "Completed transition to ";
    public static final String LATEST_VOTERS = "Latest set of voters is ";
    public static final String RAFT_CLIENT = "RaftManager id=";
    /** The logger of an entry, or its context as the value of a field. A stack frame has neither. */
    private static final List<String> FIELDS = List.of("raft.QuorumState)", "raft.QuorumState\"", "\"RaftManager");
    private static final List<String> CONTEXTS = List.of("[RaftManager ", "[QuorumController ", "[SnapshotGenerator ");

    private QuorumPhrases() {
    }

    /** Whether the context of such a message follows other text, which the layout should have accounted for. */
    static boolean hasContextInside(String text) {
        for (int at = text.indexOf('[', 1); at > 0; at = text.indexOf('[', at + 1)) {
            for (String context : CONTEXTS) {
                if (text.startsWith(context, at)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether a transition or a set of voters begins at a position or later. */
    public static boolean hasMessage(String text, int from) {
        return text.indexOf(TRANSITION, from) >= 0 || text.indexOf(LATEST_VOTERS, from) >= 0;
    }

    /** Whether a text has the message, the context or the logger of such an entry. */
    public static boolean areIn(String text) {
        return Phrases.hasAny(text, CONTEXTS) || text.contains(RAFT_CLIENT) || hasMessage(text, 0)
            || Phrases.hasAny(text, FIELDS);
    }
}
