package kraftaudit.gui.explore;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.replicas.MessageLoss;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Why;
import kraftaudit.audit.facts.words.LossWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.timeline.lanes.TopicLanes;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.state.Origin;

/**
 * A partition that had trouble, or that a diagnosis names.
 *
 * @param urgency  of the first diagnosis that tells of it; empty if none does
 * @param routine  whether all its episodes are routine
 * @param episodes in the order in which they began
 * @param spells   in which it took no writes
 * @param folders  empty if no partition folders were examined
 * @param losses   what each of its unclean elections cost
 * @param truncated how many messages its replaced leaders discarded before they had been replicated
 * @param end      the end of the log, for episodes that last
 */
public record PartitionEntry(String name, Optional<Urgency> urgency, boolean routine, List<Episode> episodes,
    List<PartitionSpell> spells, Optional<Outlook> folders, List<MessageLoss> losses, long truncated, Origin end) {
    /** By topic, and then by number. */
    public static final Comparator<PartitionEntry> BY_NAME = (one, other) -> compare(one.name, other.name);

    private static final int MOST_SPELLS = 2;

    private static int compare(String one, String other) {
        int dash = one.lastIndexOf('-');
        boolean sameTopic = dash == other.lastIndexOf('-') && one.regionMatches(0, other, 0, dash);
        if (!sameTopic) {
            return Scope.topicOf(one).compareTo(Scope.topicOf(other));
        }
        return one.length() != other.length() ? one.length() - other.length() : one.compareTo(other);
    }

    public String topic() {
        return Scope.topicOf(name);
    }

    /** The most urgent has the lowest. */
    public int rank() {
        return urgency.map(Urgency::ordinal).orElse(Integer.MAX_VALUE);
    }

    /** The sum of {@link TopicLanes#harm} for its spells. */
    public long harm(long filesEnd) {
        long sum = 0;
        for (PartitionSpell spell : spells) {
            sum += TopicLanes.harm(spell, filesEnd);
        }
        return sum;
    }

    /** Such as {@code its leader 11 was down for 59 s}. */
    public static String words(List<PartitionSpell> spells, long filesEnd) {
        String first = spells.stream().limit(MOST_SPELLS).map(spell -> TopicLanes.captions(spell).getFirst() + " "
            + SpanWords.length(spell.span(), filesEnd)).collect(Collectors.joining("; "));
        return first + (spells.size() > MOST_SPELLS ? "; and " + (spells.size() - MOST_SPELLS) + " more" : "");
    }

    /** What it went through before Kafka noticed a fault, and then what the records show. */
    public String allTrouble(long filesEnd) {
        List<PartitionSpell> unnoticed = spells.stream().filter(spell -> episodes.isEmpty() || spell.state().isUnnoticed())
            .toList();
        return Stream.of(words(unnoticed, filesEnd), trouble()).filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
    }

    /** When its trouble began, in milliseconds since 1970; -1 if it has no time. */
    public long began() {
        long recorded = since().map(Origin::timestamp).orElse(-1L);
        long felt = spells.isEmpty() ? -1 : SpanWords.listed(spells.getFirst().span().from());
        return recorded < 0 || felt >= 0 && felt < recorded ? felt : recorded;
    }

    /** Whether it was in trouble at a time. */
    public boolean isTroubledAt(long time) {
        return spells.stream().anyMatch(spell -> spell.span().possible().overlaps(Interval.at(time)))
            || episodes.stream().filter(episode -> episode.from().timestamp() <= time)
                .anyMatch(episode -> episode.lasts() || time <= episode.until(end).timestamp());
    }

    /** The first record of its trouble. */
    public Optional<Origin> since() {
        return episodes.stream().findFirst().map(Episode::from);
    }

    /** How long its episodes of one type lasted together. */
    public long milliseconds(Episode.Type type) {
        long sum = 0;
        for (Episode episode : episodes) {
            sum += episode.type() == type ? episode.milliseconds(end) : 0;
        }
        return sum;
    }

    /** Such as {@code offline 11 min, below min ISR 20 s (ongoing)}. */
    public String trouble() {
        return types(episodes).stream().map(type -> words(type) + duration(type)).collect(Collectors.joining(", "));
    }

    private String duration(Episode.Type type) {
        if (type == Episode.Type.UNCLEAN_ELECTION || type == Episode.Type.LAST_LEADER_RETURNED) {
            return "";
        }
        List<Episode> all = Episode.only(type, episodes);
        Optional<Episode> ongoing = all.stream().filter(Episode::lasts).findFirst();
        String total = Times.lasted(milliseconds(type));
        if (all.size() == 1) {
            return " " + total + (ongoing.isPresent() ? " (ongoing)" : "");
        }
        return " " + all.size() + " times for a total of " + total
            + ongoing.map(last -> " (ongoing for " + Times.lasted(last.milliseconds(end)) + ")").orElse("");
    }

    /** Their kinds of trouble. That the last leader returned is only how an outage ended. */
    static List<Episode.Type> types(List<Episode> episodes) {
        List<Episode.Type> types = episodes.stream().map(Episode::type).distinct().sorted().toList();
        return types.stream().filter(type -> type != Episode.Type.LAST_LEADER_RETURNED || types.size() == 1).toList();
    }

    /** The name of a kind of trouble. */
    public static String words(Episode.Type type) {
        return type == Episode.Type.BELOW_MIN_ISR ? "below min ISR" : type.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Its brokers, each with the end of its log if its folder was read: {@code 1 (736), 3 (578)}. */
    public String replicas() {
        if (folders.isEmpty()) {
            // A reassignment may have moved it since its first problem.
            return episodes.stream().reduce((earlier, later) -> later)
                .map(last -> English.list(last.state().replicas().stream().boxed().toList())).orElse("");
        }
        return folders.get().replicas().stream().filter(replica -> replica.why() != Why.MARKED_DELETED)
            .map(PartitionEntry::replica).collect(Collectors.joining(", "));
    }

    private static String replica(Replica replica) {
        String broker = replica.broker() < 0 ? "?" : Integer.toString(replica.broker());
        if (replica.folder().isEmpty() || replica.why() == Why.UNREAD) {
            return broker;
        }
        return broker + " (" + (replica.log().exact() ? "" : "≥ ") + replica.log().end() + ")";
    }

    /** What was lost or is at stake, as far as the folders show it; empty if they show nothing. */
    public String messages() {
        List<String> clauses = new ArrayList<>();
        if (!losses.isEmpty()) {
            clauses.add(LossWords.of(losses));
        }
        if (truncated > 0) {
            clauses.add("lost " + Names.count(truncated, "message") + " that had not been replicated");
        }
        List<Integer> lacking = replicas(replica -> replica.why() == Why.LEADS_SHORT || replica.why() == Why.ORDER_DECIDES
            || replica.why() == Why.LEADS_WITHOUT_FOLDER).map(Replica::broker).toList();
        if (!lacking.isEmpty()) {
            clauses.add(Names.nodes("broker", lacking) + (lacking.size() == 1 ? " lacks" : " lack") + " committed offsets");
        }
        if (losses.isEmpty()) {
            discards().forEach(replica -> clauses.add("the leader lacks " + LossWords.count(
                replica.discard().orElseThrow().messages().committed(), replica.discard().orElseThrow().messages().all())
                + " of broker " + replica.broker()));
        }
        return String.join("; ", clauses);
    }

    /** The most committed messages that one election or one replica is known to lose. */
    public long messagesAtLeast() {
        return LongStream.concat(losses.stream().mapToLong(MessageLoss::atLeast),
            discards().mapToLong(replica -> replica.discard().orElseThrow().messages().committed())).max().orElse(0);
    }

    private Stream<Replica> discards() {
        return replicas(replica -> replica.discard().filter(Replica.Discard::losesCommitted).isPresent());
    }

    private Stream<Replica> replicas(Predicate<Replica> wanted) {
        return folders.stream().flatMap(outlook -> outlook.replicas().stream()).filter(wanted);
    }
}
