package kraftaudit.audit.remedy.repair;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kraftaudit.audit.print.English;
import kraftaudit.replay.plan.crash.Loss;
import kraftaudit.replay.plan.crash.Offsets;

/** Names every offset of a loss. */
public final class OffsetWords {
    private static final int MOST_SHOWN = 8;

    private OffsetWords() {
    }

    /** Such as {@code offsets 56 to 63 and 78}. */
    public static String of(Offsets records) {
        Offsets plain = records.plain();
        return (plain.count() == 1 ? "offset " : "offsets ")
            + English.and(plain.stretches().stream().map(OffsetWords::range).toList());
    }

    private static String range(Offsets.Stretch stretch) {
        if (stretch.to() == Long.MAX_VALUE) {
            return stretch.from() + " to the end";
        }
        return stretch.to() == stretch.from() + 1 ? Long.toString(stretch.from()) : stretch.from() + " to " + (stretch.to() - 1);
    }

    /** Such as {@code orders-0 offsets 56 to 63; orders-1 offset 7}. */
    public static String all(Map<String, Offsets> records) {
        return first(records, records.size());
    }

    /** The same for a screen. The findings have the rest. */
    public static String some(Map<String, Offsets> records) {
        int more = records.size() - MOST_SHOWN;
        return more <= 0 ? all(records)
            : first(records, MOST_SHOWN) + "; and offsets of " + English.count(more, "more partition") + " (see audit --details)";
    }

    private static String first(Map<String, Offsets> records, int count) {
        return records.entrySet().stream().limit(count).map(entry -> entry.getKey() + " " + of(entry.getValue()))
            .collect(Collectors.joining("; "));
    }

    public static Map<String, Offsets> byPartition(List<Loss> losses) {
        return losses.stream().collect(Collectors.toMap(Loss::partition, Loss::records, Offsets::plus, LinkedHashMap::new));
    }

    /** What it means to lose records of Kafka's own topics, if some of these partitions belong to them. */
    public static List<String> meaning(Collection<String> partitions) {
        List<String> sentences = new ArrayList<>();
        if (partitions.stream().anyMatch(name -> name.matches("__consumer_offsets-[0-9]+"))) {
            sentences.add("A loss in __consumer_offsets rewinds consumer groups, so that they read some messages again.");
        }
        if (partitions.stream().anyMatch(name -> name.matches("__transaction_state-[0-9]+"))) {
            sentences.add("A loss in __transaction_state can abort a committed transaction, or leave one hanging.");
        }
        return sentences;
    }
}
