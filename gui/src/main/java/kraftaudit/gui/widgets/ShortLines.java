package kraftaudit.gui.widgets;

import java.util.List;
import java.util.regex.Pattern;

/** Shortens the dumps of state in the lines of Kafka's Raft client, so that their numbers fit into a row. */
final class ShortLines {
    /** A longer text is no such dump, and would make the patterns slow. */
    private static final int LONGEST = 20_000;

    private record Rule(Pattern pattern, String replacement) {
        Rule(String regex, String replacement) {
            this(Pattern.compile(regex), replacement);
        }
    }

    /** The inner values come first. */
    private static final List<Rule> RULES = List.of(
        new Rule("LogOffsetMetadata\\(offset=([0-9]+), metadata=Optional(?:\\.empty|\\[\\([^()]*\\)])\\)", "$1"),
        new Rule("ReplicaKey\\(id=([0-9]+), directoryId=[^()]*\\)", "$1"),
        new Rule("(?:, )?\\w+=Endpoints\\(endpoints=\\{[^{}]*}\\)", ""),
        new Rule("Optional(?:Int|Long)?\\[([^\\[\\]]*)]", "$1"),
        new Rule("Optional(?:Int|Long)?\\.empty", "none"),
        new Rule("(?:[0-9]+=)?VoterNode\\(voterKey=([0-9]+)[^()]*\\)", "$1"),
        new Rule("VoterSet\\(voters=(\\{[^{}]*})\\)", "$1"),
        new Rule("(?:[0-9]+=)?ReplicaState\\((?:replicaKey|nodeId)=([0-9]+), endOffset=(\\w+)[^()]*\\)", "$1 at $2"),
        new Rule(", (?:\\w+TimeoutMs|fetchingSnapshot|retries)=\\w+|localId=[0-9]+, ", ""));

    private ShortLines() {
    }

    /** Any other line stays as it is. */
    static String of(String text) {
        if (!text.startsWith("[RaftManager ") || text.length() > LONGEST) {
            return text;
        }
        String shortened = text;
        for (Rule rule : RULES) {
            shortened = rule.pattern().matcher(shortened).replaceAll(rule.replacement());
        }
        return shortened;
    }
}
