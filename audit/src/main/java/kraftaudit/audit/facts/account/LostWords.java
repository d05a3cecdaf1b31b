package kraftaudit.audit.facts.account;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.When;

/** What was lost. Clauses have no full stop. */
public record LostWords(Nodes nodes, long named) {
    private static final List<String> HEADER = List.of("partition", "offsets", "count", "written", "leader", "kind");

    /** The messages that are certainly gone; empty if there are none. */
    public static Optional<String> worst(List<Loss> losses) {
        List<Loss> gone = losses.stream().filter(Loss::costsMessages).toList();
        return gone.stream().findFirst().map(worst -> {
            List<Loss> same = gone.stream().filter(loss -> loss.kind() == worst.kind()).toList();
            String count = Names.count(same.stream().mapToLong(loss -> loss.count().orElse(0)).sum(), "message");
            String names = partitions(same);
            if (same.stream().anyMatch(loss -> fewerMessages(loss).isPresent())) {
                long least = same.stream().mapToLong(loss -> fewerMessages(loss).orElse(loss.count().orElse(0))).sum();
                return names + " lost at least " + Names.count(least, "committed message");
            }
            return worst.kind() == Loss.Kind.COMMITTED ? names + " lost " + count.replace(" message", " committed message")
                : names + " lost " + count + " that had not been replicated";
        });
    }

    /** The writes that replaced leaders may have discarded. */
    public static String possible(List<Loss> losses) {
        return partitions(losses) + " may have lost messages that were sent with acks=1";
    }

    /** A sentence on why those losses are only possible. */
    public String whyUnknown(List<Loss> losses) {
        return "No text log shows whether " + nodes.brief(Loss.leadersOf(losses)) + " had messages that the next leaders lacked.";
    }

    private static String partitions(List<Loss> losses) {
        List<String> all = losses.stream().flatMap(loss -> loss.partitions().stream()).distinct().toList();
        String noun = all.size() == 1 ? "partition " : "partitions ";
        return all.size() > ImpactWords.MOST_NAMED ? ImpactWords.partitions(all) : noun + ImpactWords.partitions(all);
    }

    /** The committed messages, if there are fewer of them than offsets. */
    private static OptionalLong fewerMessages(Loss loss) {
        return loss.committed().stream().mapToLong(committed -> committed.messages().orElse(committed.offsets()))
            .filter(messages -> messages < loss.count().orElseThrow()).findFirst();
    }

    /** For the losses that nobody has acknowledged for sure. After an unclean election, writes with acks=all can be gone too. */
    public static Optional<String> meaning(List<Loss> losses) {
        if (losses.stream().anyMatch(loss -> loss.kind() == Loss.Kind.COMMITTED)) {
            return Optional.empty();
        }
        return losses.stream().filter(loss -> loss.costsMessages() && loss.kind() == Loss.Kind.UNREPLICATED).findFirst()
            .map(_ -> "Any producers with acks=1 had been told that these writes succeeded. Those with acks=all had not.");
    }

    /** Such as {@code clicks-2, offsets 29 to 85}. */
    public static String range(Loss loss) {
        return where(loss)
            + (loss.first().isPresent() ? ", offset" + (loss.count().orElse(0) == 1 ? " " : "s ") + offsets(loss) : "");
    }

    private static String where(Loss loss) {
        return loss.partitions().isEmpty() ? "metadata" : ImpactWords.partitions(loss.partitions());
    }

    private static String offsets(Loss loss) {
        return loss.first().isEmpty() ? "not known" : loss.last().isEmpty() ? "from " + loss.first().getAsLong()
            : loss.first().getAsLong() + (loss.count().getAsLong() == 1 ? "" : " to " + loss.last().getAsLong());
    }

    /** A table with its header; empty if there are no losses. */
    public List<List<String>> table(List<Loss> losses, int most) {
        return losses.isEmpty() ? List.of()
            : Stream.concat(Stream.of(HEADER), losses.stream().limit(most).map(this::row)).toList();
    }

    /** The cells under {@link #HEADER}. */
    private List<String> row(Loss loss) {
        When written = loss.written();
        String time = !When.isKnown(written.earliest()) || !When.isKnown(written.latest()) ? SpanWords.at(written, named)
            : Times.second(written.earliest(), named) + " to " + Times.second(written.latest(), named);
        return List.of(where(loss), offsets(loss), loss.count().isPresent() ? Names.number(loss.count().getAsLong()) : "",
            When.isKnown(written.earliest()) || When.isKnown(written.latest()) ? time : "",
            loss.leader().isPresent() ? Integer.toString(loss.leader().getAsInt()) : "",
            (loss.isCertain() ? "" : "perhaps, ") + switch (loss.kind()) {
                case COMMITTED -> fewerMessages(loss).isPresent()
                    ? "at least " + Names.number(fewerMessages(loss).getAsLong()) + " committed" : "committed";
                case UNREPLICATED -> "not replicated";
                case HANDED_OVER -> "not replicated in a restart";
                case COMMITTED_METADATA -> "committed";
                case UNCOMMITTED_METADATA -> "never committed";
            });
    }

    /** The line that stands before the table, or in its place. */
    public String summary(IncidentAccount incident) {
        List<Loss> ofMessages = incident.losses().stream().filter(loss -> !loss.partitions().isEmpty()).toList();
        Optional<String> gone = worst(ofMessages).map(IncidentWords::sentence);
        if (gone.isPresent()) {
            return gone.get() + meaning(ofMessages).map(words -> " " + words).orElse("");
        }
        if (ofMessages.stream().anyMatch(loss -> loss.kind() == Loss.Kind.COMMITTED)) {
            return "Not known. A new leader may lack committed messages, and no copy counts them.";
        }
        if (ofMessages.stream().anyMatch(loss -> !loss.isCertain())) {
            return "Not known for writes with acks=1. "
                + whyUnknown(ofMessages.stream().filter(loss -> !loss.isCertain()).toList());
        }
        if (!ofMessages.isEmpty()) {
            return "Only the last writes with acks=1 before an orderly change of leader.";
        }
        if (incident.lastReplicaDied()) {
            return "No loss of messages is known. If the last replica of a partition lost power, the messages that were not yet "
                + "on its disk are gone without a trace.";
        }
        return incident.replacedLeader()
            ? "No messages. The text logs cover the return of each replaced leader, and show no truncation."
            : "No loss of messages is known. No replica took over from a failed leader.";
    }
}
