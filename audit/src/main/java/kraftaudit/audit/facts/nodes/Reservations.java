package kraftaudit.audit.facts.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.RecentErrors;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.state.ConfigResource;

/** What is not in order on a node that is up. These are facts, and stand in its row whether or not a rule knows the cause. */
final class Reservations {
    private final Analysis analysis;
    /** The number of partitions, by broker. */
    private final Map<Integer, Long> outOfSync;
    private final Map<Integer, Long> behind;
    private final Optional<Lag> earlyLeader;

    Reservations(Analysis analysis) {
        this.analysis = analysis;
        earlyLeader = Lag.ofLeader(analysis);
        behind = UnreplicatedTail.of(analysis).map(UnreplicatedTail::lacking).orElse(Map.of());
        outOfSync = Episode.only(Episode.Type.OUT_OF_SYNC, analysis.health().episodes()).stream().filter(Episode::lasts)
            .collect(Collectors.groupingBy(Episode::node, Collectors.counting()));
    }

    /** Phrases to follow its state; empty for a healthy node. */
    List<String> of(int node) {
        List<String> phrases = new ArrayList<>();
        if (behind.containsKey(node)) {
            phrases.add(English.count(behind.get(node), "record") + " behind when copied");
        }
        earlyLeader.filter(early -> early.node() == node && early.isLong())
            .ifPresent(early -> phrases.add("copied " + Times.lasted(early.millis()) + " before the newest copy"));
        if (outOfSync.containsKey(node)) {
            phrases.add("out of sync in " + English.count(outOfSync.get(node), "partition")
                + (isThrottled(node) ? ", with a replication throttle" : ""));
        }
        analysis.textLogs().ofNode(node).stream().filter(log -> !LogTrouble.isOutdated(analysis.cluster(), log))
            .flatMap(log -> RecentErrors.of(log).unknownWarning().stream()).findFirst()
            .ifPresent(warning -> phrases.add("keeps logging a warning (" + warning.line() + ")"));
        return phrases;
    }

    private boolean isThrottled(int broker) {
        return analysis.end().stream().anyMatch(end -> Stream.of(ConfigResource.broker(broker), ConfigResource.ALL_BROKERS)
            .anyMatch(resource -> end.setting(resource, "follower.replication.throttled.rate").isGiven()));
    }
}
