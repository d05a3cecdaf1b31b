package kraftaudit.audit.rules.nodefacts;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;

/**
 * Something that the files show about nodes in trouble. It is an observation, and claims no cause.
 *
 * @param subject  the key of a setting or an id, {@code release}, or the kind of a log entry
 * @param text     a clause that does not name the nodes
 * @param count    how often the nodes logged it together; 0 unless it is a log entry
 * @param evidence files and lines, those of the first node first
 */
public record NodeFact(String clusterId, List<Integer> nodes, Kind kind, String subject, String text, long count,
        List<String> evidence) {
    /** What every view calls these facts. */
    public static final String HEADING = "What the nodes show";

    /** In the order in which they are shown. */
    public enum Kind { FATAL_ERROR, COMPLAINT, CHANGED, DIFFERS }

    /** With the nodes, the count and the first piece of evidence. */
    public String sentence() {
        String what = switch (kind) {
            case FATAL_ERROR -> " ended with: ";
            case COMPLAINT -> " logged " + LogWords.times(count) + (nodes.size() > 1 ? " in all: " : ": ");
            case CHANGED -> " changed: ";
            case DIFFERS -> Names.verb(nodes.size(), "differs", "differ") + ": ";
        };
        return IncidentWords.sentence((nodes.isEmpty() ? "a node" : Names.nodes("node", nodes)) + what + text
            + " (" + evidence.get(0) + ")");
    }

    /** The same fact on further nodes. */
    NodeFact and(NodeFact other) {
        return new NodeFact(clusterId, Stream.concat(nodes.stream(), other.nodes.stream()).distinct().sorted().toList(), kind,
            subject, text, count + other.count, Stream.concat(evidence.stream(), other.evidence.stream()).distinct().toList());
    }
}
