package kraftaudit.audit.facts.words;

import java.util.List;
import java.util.OptionalLong;
import kraftaudit.audit.facts.replicas.MessageLoss;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Replicas;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.node.MessageCount;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/** What the partition folders show about lost messages. Clauses have no full stop. */
public final class LossWords {
    private LossWords() {
    }

    /** What some unclean elections cost, from the partition folders and the text logs together. */
    public static String of(List<Episode> elections, Replicas replicas) {
        List<MessageLoss> losses = elections.stream().map(replicas::loss).toList();
        List<String> dropped = dropped(elections.stream().flatMap(election -> replicas.dropped(election).stream()).toList());
        boolean uncounted = losses.stream().allMatch(loss -> loss.atLeast() == 0 && loss.atMost().isEmpty());
        if (uncounted && !dropped.isEmpty()) {
            return "the text logs show that committed messages were lost: " + Names.some(dropped.stream());
        }
        List<LogEvent> cuts = elections.stream().flatMap(election -> replicas.tailsCut(election).stream()).toList();
        if (uncounted && !cuts.isEmpty() && losses.stream().allMatch(loss -> loss.uncountedOffsets() == 0)) {
            return "the text logs show that " + Names.some(cuts.stream().map(LossWords::range)) + " were dropped, and those "
                + "messages may have been acknowledged";
        }
        return replicas.areExamined() ? of(losses) : "only the partition folders can show how many messages were lost";
    }

    private static String range(LogEvent cut) {
        long from = Long.parseLong(cut.fields().get(Field.OFFSET));
        long count = Long.parseLong(cut.fields().get(Field.NUMBER));
        return cut.fields().get(Field.PARTITION) + " offsets " + from + " to " + (from + count - 1);
    }

    /** Such as {@code orders-3 offsets 248 to 327}, for each truncation that dropped committed offsets. */
    public static List<String> dropped(List<NodeLog.Truncation> truncations) {
        return truncations.stream().filter(cut -> cut.offset() < cut.highWatermark())
            .map(cut -> cut.partition() + " offsets " + cut.offset() + " to " + (cut.highWatermark() - 1)).distinct().toList();
    }

    /** The sum of some losses, and which copies still have the messages. */
    public static String of(List<MessageLoss> losses) {
        long least = losses.stream().mapToLong(MessageLoss::atLeast).sum();
        List<MessageLoss> open = losses.stream().filter(loss -> loss.atMost().isEmpty()).toList();
        OptionalLong most = open.isEmpty() ? OptionalLong.of(losses.stream().mapToLong(loss -> loss.atMost().getAsLong()).sum())
            : OptionalLong.empty();
        if (most.orElse(1) == 0) {
            return "no committed message was lost";
        }
        List<String> holders = losses.stream().flatMap(loss -> loss.holder().stream())
            .map(holder -> holder.disk().orElseThrow().label()).distinct().sorted().toList();
        String held = holders.isEmpty() ? "" : ". You can still save a copy from " + English.and(holders);
        if (losses.size() > 1 && !holders.isEmpty() && least > 0 && most.orElse(least) > least) {
            // Beside the offsets to save, "between 207 and 251" would read as another range of offsets.
            return "you can still save the missing messages (at least " + Names.number(least) + ", at most "
                + Names.number(most.getAsLong()) + ") from " + English.and(holders);
        }
        if (least > 0 || most.isPresent()) {
            return "the new leader" + (losses.size() == 1 ? " lacks " : "s lack ") + count(least, most) + held;
        }
        long offsets = losses.stream().mapToLong(MessageLoss::uncountedOffsets).sum();
        if (offsets > 0) {
            return "the new leader" + (losses.size() == 1 ? " lacks" : "s lack") + " at least "
                + Names.count(offsets, "committed offset") + held;
        }
        return open.stream().allMatch(loss -> loss.evidence() == MessageLoss.Evidence.OVERWRITTEN)
            ? "the files no longer tell whether messages were lost, since the former leader now follows the new one"
            : "only the segments of the former and the new leader can show how many messages were lost";
    }

    /** Such as {@code between 34 and 48 committed messages}. */
    public static String count(long least, OptionalLong most) {
        String messages = Names.count(most.orElse(least), "committed message");
        if (most.isEmpty()) {
            return least == 0 ? "an unknown number of committed messages" : "at least " + messages;
        }
        if (least == most.getAsLong()) {
            return messages;
        }
        return (least == 0 ? "at most " : "between " + Names.number(least) + " and ") + messages;
    }

    /** The offsets, how many messages they are, and their times. */
    public static String of(Replica.Discard discard) {
        MessageCount messages = discard.messages();
        String offsets = discard.end() == discard.from() + 1 ? "offset " + discard.from()
            : "offsets " + discard.from() + " to " + (discard.end() - 1);
        if (messages.all().isEmpty() && messages.committed() == 0) {
            return offsets + " and possibly later ones" + (discard.losesCommitted() ? ", committed at least up to "
                + (discard.highWatermark() - 1) : "");
        }
        return offsets + ": " + count(messages.committed(), messages.all())
            + (Times.isTime(messages.firstTime()) && Times.isTime(messages.lastTime())
                ? " from " + Times.period(messages.firstTime(), messages.lastTime()) : "");
    }
}
