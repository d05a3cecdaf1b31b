package kraftaudit.audit.remedy;

import java.util.List;

/**
 * One side of a choice between two sets of messages, in words.
 *
 * @param age from the first record of its metadata log to the last record of any side
 */
public record SideRow(String nodes, String messages, String bytes, String age, String topics) {
    public static final List<String> HEADER = List.of("side", "messages", "bytes", "age", "topics");

    /** In the order of the {@link #HEADER}. */
    public List<String> cells() {
        return List.of(nodes, messages, bytes, age, topics);
    }
}
