package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.nodes.Lag;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.Troubles;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.textlog.LogEvent;

/** H08: a broker that still sends heartbeats, and so stays online, although it no longer fetches the metadata log. */
final class StuckBrokers {

    private StuckBrokers() {
    }

    /** This is for plain copies. An archive of {@code collect} has the time of the copy, which decides by itself. */
    static void check(Analysis analysis, Verdict verdict) {
        Nodes nodes = Nodes.of(analysis);
        for (Lag lag : Lag.of(analysis)) {
            List<Integer> ids = List.of(lag.node());
            String found = "the metadata log of " + nodes.name(ids) + " ends at " + Times.second(lag.since()) + ", "
                + lag.amount() + " behind the others";
            Optional<LogEvent> complaint = Troubles.of(analysis).stream().filter(trouble -> isAbout(lag, trouble, analysis))
                .map(trouble -> trouble.events().get(0)).findFirst();
            if (complaint.isPresent()) {
                String line = complaint.get().line().toString();
                verdict.broken(Severity.IRREGULAR, found, Assessment.of(Urgency.AT_RISK,
                        StuckBrokers.class, IncidentWords.sentence(nodes.name(ids) + " is online, but has not fetched the "
                            + "metadata log since " + Times.second(lag.since()))).about(ids).at(lag.since())
                    .because("It is " + lag.amount() + " behind, so it does not know a new partition that it should lead. "
                        + "Another broker keeps failing to fetch from it (" + line + ").").shownBy(List.of(line))
                    .needs(listAllControllers(ids, analysis)).needs(Action.restart(ids)));
            } else if (lag.hasNewerFiles()) {
                verdict.broken(Severity.NOTE, found, Assessment.worthALook(StuckBrokers.class,
                        Lag.class, lag.node(), IncidentWords.sentence(found)).at(lag.since())
                    .because("Its other files are newer than that log. Either it has stopped fetching, or copying it took long.")
                    .needs(Action.of(Action.Type.CHECK, ids, "Check its lag with kafka-metadata-quorum.sh describe "
                        + "--replication. If the lag keeps growing, restart Kafka.").about(Purpose.Simple.PLAIN)));
            }
        }
    }

    /** Whether a complaint is about a broker that this class reports. */
    static boolean explains(LogTrouble trouble, Analysis analysis) {
        return Lag.of(analysis).stream().anyMatch(lag -> isAbout(lag, trouble, analysis));
    }

    /** A follower keeps hearing that its leader does not know a topic, and this broker was made a leader after its log ends. */
    private static boolean isAbout(Lag lag, LogTrouble trouble, Analysis analysis) {
        if (!lag.isLong() || trouble.kind() != LogTrouble.Kind.ONGOING || trouble.node().nodeId().orElse(-1) == lag.node()
            || trouble.events().stream().noneMatch(event -> event.is("UNKNOWN_TOPIC_ID"))) {
            return false;
        }
        return analysis.entitiesAtEnd(Kind.PARTITION).filter(partition -> partition.partitionState().leader() == lag.node())
            .flatMap(partition -> partition.origin(Partitions.LEADER).stream()).anyMatch(led -> led.timestamp() > lag.since());
    }

    /** After a fetch timeout, a broker asks its bootstrap servers for the leader, and can stay with one that only follows. */
    private static List<Action> listAllControllers(List<Integer> ids, Analysis analysis) {
        String key = "controller.quorum.bootstrap.servers";
        int listed = Optional.ofNullable(analysis.settings().get(ids.get(0))).map(own -> own.list(key).size()).orElse(0);
        return listed == 0 || listed >= Nodes.of(analysis).quorum().voters().size() ? List.of()
            : List.of(Action.of(Action.Type.CHANGE_SETTING, ids, "List all controllers in " + key + "."));
    }
}
