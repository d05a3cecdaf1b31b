package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.history.ClientImpact;
import kraftaudit.audit.facts.history.ClientOutage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Origin;

/** Turns {@link ClientOutage}s into words. Every view takes them from here. */
public final class ClientWords {
    private ClientWords() {
    }

    /** A sentence on who was affected for how long; empty if nobody was. */
    public static Optional<String> sentence(ClientImpact impact, Origin end) {
        return clause(impact, end).map(IncidentWords::sentence);
    }

    /** The same as a clause. */
    public static Optional<String> clause(ClientImpact impact, Origin end) {
        List<String> clauses = new ArrayList<>();
        ClientImpact led = impact.leadersDown();
        ClientImpact waiting = impact.waiting();
        if (!led.isEmpty()) {
            clauses.add(leadersDown(led, end));
        }
        if (!waiting.isEmpty()) {
            clauses.add("writes with acks=all to " + partitions(waiting, Reach.of(waiting.episodes(), end))
                + (isOngoing(waiting) ? " have waited " : " waited ") + length(waiting, end));
        }
        return impact.isEmpty() ? Optional.empty() : Optional.of(condition(impact) + String.join(", and ", clauses));
    }

    private static String leadersDown(ClientImpact led, Origin end) {
        Reach reach = Reach.of(led.episodes(), end);
        boolean isOne = reach.partitions() == 1 || led.outages().stream().map(one -> one.absence().node()).distinct()
                .count() == 1;
        String past = isOne ? " was" : " were";
        String present = isOne ? " has been" : " have been";
        return (isOne ? "the leader of " : "the leaders of ") + partitions(led, reach) + (isOngoing(led) ? present : past)
            + " down " + length(led, end);
    }

    /** A clause for one of {@code ClientOutages.lostContacts}. */
    public static String lostContact(Absence lost) {
        return "at " + Times.second(lost.from()) + ", broker " + lost.node() + " briefly lost contact with the quorum";
    }

    /** Names and values for the facts of an incident. */
    static List<List<String>> facts(ClientImpact impact, Origin end, int most) {
        return Stream.of(Map.entry("Leader down", impact.leadersDown()), Map.entry("acks=all waited", impact.waiting()))
            .filter(part -> !part.getValue().isEmpty()).map(part -> {
                Reach reach = Reach.of(part.getValue().episodes(), end);
                return List.of(part.getKey(), condition(part.getValue()) + Names.count(reach.partitions(), "partition") + " "
                    + length(part.getValue(), end) + ": " + Names.byTopic(reach, most));
            }).toList();
    }

    private static String condition(ClientImpact impact) {
        return impact.isCertain() ? "" : "unless clients could still reach " + Names.nodes("broker",
            impact.outages().stream().map(outage -> outage.absence().node()).distinct().sorted().toList()) + ", ";
    }

    private static boolean isOngoing(ClientImpact impact) {
        return impact.episodes().stream().allMatch(Episode::lasts);
    }

    private static String partitions(ClientImpact impact, Reach reach) {
        return reach.partitions() == 1 ? "partition " + impact.episodes().get(0).partition().orElseThrow().name()
            : IncidentWords.partitions(reach, "");
    }

    /** Such as {@code for 54 s}, or {@code for 7 s to 10 s} if only the session timeout dates the beginning. */
    private static String length(ClientImpact impact, Origin end) {
        List<Episode> episodes = impact.episodes();
        long longest = episodes.stream().mapToLong(one -> one.milliseconds(end)).max().orElseThrow();
        long atMost = episodes.stream().mapToLong(one -> one.milliseconds(end) + one.amount()).max().orElseThrow();
        if (episodes.stream().anyMatch(Episode::lasts)) {
            return "since " + (atMost - longest < 1000 ? "" : "at least ")
                + Times.second(episodes.stream().mapToLong(one -> one.began().time()).min().orElseThrow());
        } else if (impact.outages().stream().allMatch(ClientOutage::restsOnTimeouts)) {
            return "for about " + Times.lasted(atMost);
        } else if (atMost - longest >= 1000) {
            return "for " + Times.lasted(longest) + " to " + Times.lasted(atMost);
        }
        boolean areAlike = episodes.stream().allMatch(one -> longest - one.milliseconds(end) < 1000);
        return (areAlike ? "for " : "for up to ") + Times.lasted(longest);
    }
}
