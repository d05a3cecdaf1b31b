package kraftaudit.gui.model;

import java.util.HashMap;
import java.util.Map;
import kraftaudit.audit.views.timeline.lanes.TopicLanes;

/**
 * How many rows of topics and partitions the user has asked for.
 *
 * @param partitions by the name of the topic; 0 for one that is closed
 */
public record Unfolded(int topics, Map<String, Integer> partitions) {
    public static final Unfolded NONE = new Unfolded(TopicLanes.FIRST_TOPICS, Map.of());
    public static final int FIRST_PARTITIONS = 6;

    private static final int MORE = 20;

    public int of(String topic) {
        return partitions.getOrDefault(topic, 0);
    }

    public Unfolded with(String topic, int count) {
        Map<String, Integer> changed = new HashMap<>(partitions);
        changed.put(topic, count);
        return new Unfolded(topics, Map.copyOf(changed));
    }

    /** After a click on the name of a row. */
    Unfolded toggled(String row) {
        if (row.equals(TopicLanes.OTHER_TOPICS)) {
            return new Unfolded(topics + MORE, partitions);
        }
        if (row.startsWith(TopicLanes.OTHER_PARTITIONS)) {
            String topic = row.substring(TopicLanes.OTHER_PARTITIONS.length());
            return with(topic, of(topic) + MORE);
        }
        return row.startsWith(TopicLanes.TOPIC)
            ? with(row.substring(TopicLanes.TOPIC.length()), isOpen(row) ? 0 : FIRST_PARTITIONS) : this;
    }

    boolean isOpen(String row) {
        return row.startsWith(TopicLanes.TOPIC) && of(row.substring(TopicLanes.TOPIC.length())) > 0;
    }
}
