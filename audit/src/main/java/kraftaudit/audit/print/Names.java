package kraftaudit.audit.print;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Entity;

/** Names and numbers of nodes, topics and partitions. */
public final class Names {
    /** Of more nodes, only the number is given. */
    private static final int NODES = 5;

    private Names() {
    }

    /** Such as {@code 1,262 partitions}. */
    public static String count(long count, String one) {
        String plain = English.count(count, one);
        return number(count) + plain.substring(plain.indexOf(' '));
    }

    /** Such as {@code 850 kB} or {@code 12 GB}. */
    public static String bytes(long bytes) {
        List<String> units = List.of("bytes", "kB", "MB", "GB", "TB");
        int unit = 0;
        double value = bytes;
        while (value >= 2000 && unit < units.size() - 1) {
            value /= 1000;
            unit++;
        }
        return number(Math.round(value)) + " " + units.get(unit);
    }

    /** Such as {@code 1,262}. */
    public static String number(long number) {
        StringBuilder digits = new StringBuilder(Long.toString(number));
        for (int at = digits.length() - 3; at > 0; at -= 3) {
            digits.insert(at, ',');
        }
        return digits.toString();
    }

    /** Such as {@code brokers 104 and 108} or {@code 12 brokers}. */
    public static String nodes(String one, List<Integer> ids) {
        return ids.size() > NODES ? count(ids.size(), one) : one + (ids.size() == 1 ? " " : "s ") + English.and(ids);
    }

    /** Its name, or {@code topic with id X}. */
    public static String topic(Entity topic) {
        return topic.isNamed() ? topic.name() : "topic with id " + topic.name();
    }

    /** Such as {@code orders and 7 more topics}. */
    public static String topics(Reach reach) {
        return topics(reach.topics());
    }

    public static String topics(List<Reach.Topic> topics) {
        return topic(topics.get(0).topic()) + switch (topics.size()) {
            case 1 -> "";
            case 2 -> " and " + topic(topics.get(1).topic());
            default -> " and " + count(topics.size() - 1, "more topic");
        };
    }

    /** Such as {@code orders 12, payments 3, and 7 more topics}. */
    public static String byTopic(Reach reach, int most) {
        return byTopic(reach.topics(), most);
    }

    public static String byTopic(List<Reach.Topic> topics, int most) {
        int more = topics.size() - most;
        return topics.stream().limit(most).map(one -> topic(one.topic()) + " (" + one.partitions() + ")")
            .collect(Collectors.joining(", ")) + (more > 0 ? " and " + count(more, "more topic") : "");
    }

    /** The verb that goes with a number. */
    public static String verb(long count, String one, String many) {
        return " " + (count == 1 ? one : many);
    }

    /** Such as {@code orders-0, orders-1 and 7 more partitions}. */
    public static String partitions(Stream<String> names) {
        List<String> all = names.distinct().toList();
        return some(all.stream()) + (all.size() <= 3 ? "" : " partitions");
    }

    /** Such as {@code orders-0, orders-1 and 7 more}. */
    public static String some(Stream<String> names) {
        List<String> all = names.distinct().toList();
        return all.size() <= 3 ? English.and(all) : English.list(all.subList(0, 2)) + " and " + number(all.size() - 2) + " more";
    }

    /** Such as {@code 47 to 70}. */
    public static String range(long first, long last) {
        return number(first) + (first == last ? "" : " to " + number(last));
    }

    /** What follows the word "cluster". The id is that of meta.properties, and is empty if none could be read. */
    public static String clusterId(String id) {
        return id.isEmpty() ? "(no cluster.id)" : id;
    }

    /** Such as {@code controllers 1, 2 and 3}. */
    public static String controllers(List<Integer> ids) {
        return (ids.size() == 1 ? "controller " : "controllers ") + English.and(ids);
    }

    /** @param id empty if it is not known */
    public static String cluster(String id) {
        return "Cluster " + clusterId(id);
    }

    /** Such as {@code the topics audit and orders}. */
    public static String theTopics(List<String> names) {
        return (names.size() == 1 ? "the topic " : "the topics ") + some(names.stream());
    }

    /** What is known about a record. A final one can also be committed, which only the high watermark shows. */
    public static String status(Status status) {
        return switch (status) {
            case UNPROVEN -> "written";
            case PROVEN -> "final";
            case LOST -> "lost";
        };
    }
}
