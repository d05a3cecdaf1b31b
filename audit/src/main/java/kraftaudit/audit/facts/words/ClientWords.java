package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.history.ClientOutage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;

/** Turns {@link ClientOutage}s into words. Every view takes them from here. */
public final class ClientWords {
    private ClientWords() {
    }

    /** A sentence on who was affected for how long; empty if nobody was. */
    public static Optional<String> sentence(List<ClientOutage> outages, Origin end) {
        return clause(outages.stream().flatMap(outage -> outage.episodes().stream()).toList(), end)
            .map(clause -> IncidentWords.sentence(condition(outages) + clause));
    }

    /** The beginning of a sentence, if the files leave open whether clients felt anything. */
    public static String condition(List<ClientOutage> outages) {
        return outages.stream().anyMatch(ClientOutage::isCertain) ? "" : "unless clients could still reach "
            + Names.nodes("broker", outages.stream().map(outage -> outage.absence().node()).distinct().sorted().toList()) + ", ";
    }

    /** The same as a clause, for some episodes. */
    public static Optional<String> clause(List<Episode> episodes, Origin end) {
        List<String> clauses = new ArrayList<>();
        List<Episode> led = Episode.only(Episode.Type.LEADER_DOWN, episodes);
        List<Episode> waiting = waitingOnly(episodes);
        if (!led.isEmpty()) {
            clauses.add("the leader of " + partitions(led, end) + (isOngoing(led) ? " has been down " : " was down ")
                + length(led, end));
        }
        if (!waiting.isEmpty()) {
            clauses.add("writes with acks=all to " + partitions(waiting, end) + (isOngoing(waiting) ? " have waited "
                    : " waited ")
                + length(waiting, end));
        }
        return clauses.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", clauses));
    }

    /** A partition whose leader was down does not also count as waiting. */
    public static List<Episode> waitingOnly(List<Episode> episodes) {
        Set<Entity> led = Episode.only(Episode.Type.LEADER_DOWN, episodes).stream().flatMap(one -> one.partition().stream())
            .collect(Collectors.toSet());
        return Episode.only(Episode.Type.REPLICA_DOWN, episodes).stream()
            .filter(one -> !led.contains(one.partition().orElseThrow())).toList();
    }

    /** Names and values for the facts of an incident. */
    static List<List<String>> facts(List<ClientOutage> outages, Origin end, int most) {
        List<Episode> all = outages.stream().flatMap(outage -> outage.episodes().stream()).toList();
        List<List<String>> facts = new ArrayList<>();
        BiConsumer<String, List<Episode>> add = (name, episodes) -> Optional.of(Reach.of(episodes, end))
            .filter(reach -> !reach.isEmpty()).ifPresent(reach -> facts.add(List.of(name, condition(outages)
                + Names.count(reach.partitions(), "partition") + " " + length(episodes, end) + ": " + Names.byTopic(reach,
                        most))));
        add.accept("Leader down", Episode.only(Episode.Type.LEADER_DOWN, all));
        add.accept("acks=all waited", waitingOnly(all));
        return facts;
    }

    private static boolean isOngoing(List<Episode> episodes) {
        return episodes.stream().allMatch(Episode::lasts);
    }

    private static String partitions(List<Episode> episodes, Origin end) {
        Reach reach = Reach.of(episodes, end);
        return reach.partitions() == 1 ? "partition " + episodes.get(0).partition().orElseThrow().name()
            : IncidentWords.partitions(reach, "");
    }

    /** Such as {@code for 54 s}, or {@code for 7 s to 10 s} if only the session timeout dates the beginning. */
    private static String length(List<Episode> episodes, Origin end) {
        long longest = episodes.stream().mapToLong(one -> one.milliseconds(end)).max().orElseThrow();
        long atMost = episodes.stream().mapToLong(one -> one.milliseconds(end) + one.amount()).max().orElseThrow();
        if (episodes.stream().anyMatch(Episode::lasts)) {
            return "since " + (atMost - longest < 1000 ? "" : "at least ")
                + Times.second(episodes.stream().mapToLong(one -> one.began().time()).min().orElseThrow());
        } else if (atMost - longest >= 1000) {
            return "for " + Times.lasted(longest) + " to " + Times.lasted(atMost);
        }
        boolean areAlike = episodes.stream().allMatch(one -> longest - one.milliseconds(end) < 1000);
        return (areAlike ? "for " : "for up to ") + Times.lasted(longest);
    }
}
