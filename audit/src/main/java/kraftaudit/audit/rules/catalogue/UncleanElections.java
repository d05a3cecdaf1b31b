package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.MessageLoss;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.LossWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;

/** What the unclean elections of an incident cost. Known losses stand apart from possible ones. */
record UncleanElections(Analysis analysis, Incident incident) {

    static List<Assessment> of(Analysis analysis, Incident incident) {
        return new UncleanElections(analysis, incident).assessments();
    }

    private List<Assessment> assessments() {
        List<Episode> logged = new ArrayList<>();
        Map<Urgency, List<Episode>> elections = new EnumMap<>(Urgency.class);
        for (Episode election : incident.of(Episode.Type.UNCLEAN_ELECTION)) {
            Urgency urgency = urgency(election);
            if (urgency == Urgency.UNCERTAIN && !analysis.replicas().dropped(election).isEmpty()) {
                logged.add(election);
            } else {
                elections.computeIfAbsent(urgency, key -> new ArrayList<>()).add(election);
            }
        }
        List<Assessment> assessments = new ArrayList<>();
        elections.forEach((urgency, same) -> assessments.add(assess(urgency, same)));
        if (!logged.isEmpty()) {
            assessments.add(Assessment.of(Urgency.LOST, new RootCause.LossIn(incident, Urgency.LOST),
                IncidentWords.sentence(election(logged))).as(Assessment.Role.CONSEQUENCE).affecting(partitions(logged)));
        }
        return assessments;
    }

    private Urgency urgency(Episode election) {
        MessageLoss loss = analysis.replicas().loss(election);
        if (loss.atLeast() > 0 || loss.uncountedOffsets() > 0) {
            return Urgency.LOST;
        } else if (loss.atMost().orElse(1) == 0) {
            return Urgency.OVER;
        }
        return unsaved(election).isEmpty() ? Urgency.UNCERTAIN : Urgency.ACT_NOW;
    }

    /** Replicas that have been down since before the election, and whose folders were not examined. */
    private List<Integer> unsaved(Episode election) {
        return analysis.derived(StillDown.class, StillDown::of).episodes().stream()
            .filter(down -> down.from().offset() <= election.from().offset() + election.state().replicaCount()
                && down.node() != election.node() && election.state().replicas().has(down.node()))
            .map(Episode::node)
            .filter(node -> analysis.replicas().node(node)
                .filter(copy -> copy.node().hasFolders() || copy.blank() || copy.isUnformatted()).isEmpty()).toList();
    }

    /** The brokers that are down at the end. They are asked for at every election, among all episodes of the log. */
    private record StillDown(List<Episode> episodes) {
        static StillDown of(Analysis analysis) {
            return new StillDown(analysis.health().episodes().stream()
                .filter(down -> down.type() == Episode.Type.BROKER_DOWN && down.lasts()).toList());
        }
    }

    private static List<String> partitions(List<Episode> elections) {
        return elections.stream().map(election -> election.partition().orElseThrow().name()).distinct().toList();
    }

    private String which(List<Episode> elections) {
        List<String> partitions = partitions(elections);
        if (partitions.size() == 1) {
            return "partition " + partitions.get(0);
        }
        Reach reach = Reach.of(elections, incident.until());
        int topics = reach.topics().size();
        return Names.count(partitions.size(), "partition") + (topics > 2 ? " in " + Names.count(topics, "topic")
            : " of " + Names.topics(reach));
    }

    private static String unclean(List<Episode> elections) {
        return "an unclean leader election at " + Times.second(elections.get(0).from().timestamp());
    }

    private String election(List<Episode> elections) {
        return which(elections) + " had " + unclean(elections);
    }

    private Assessment assess(Urgency urgency, List<Episode> elections) {
        List<String> partitions = partitions(elections);
        long time = elections.get(0).from().timestamp();
        String cost = LossWords.of(elections, analysis.replicas());
        if (urgency == Urgency.OVER) {
            return Assessment.of(urgency, RootCause.of(incident), IncidentWords.sentence(election(elections) + ", but " + cost))
                .as(Assessment.Role.CONSEQUENCE).affecting(partitions);
        }
        Nodes nodes = Nodes.of(analysis);
        List<Integer> leaders = elections.stream().map(Episode::node).distinct().sorted().toList();
        List<Integer> unsaved = elections.stream().flatMap(one -> unsaved(one).stream()).distinct().sorted().toList();
        String summary = IncidentWords.sentence(which(elections)
            + (urgency == Urgency.LOST ? " lost committed messages in " : " may have lost messages in ") + unclean(elections));
        List<String> why = List.of(IncidentWords.sentence(cost));
        boolean wasCut = elections.stream().anyMatch(election -> !analysis.replicas().tailsCut(election).isEmpty());
        if (urgency == Urgency.LOST || urgency == Urgency.UNCERTAIN && wasCut) {
            // Only the first diagnosis is shown with its reasons, and the size of a loss belongs on the first screen.
            summary += " " + why.get(0);
            why = List.of();
        } else if (urgency == Urgency.ACT_NOW) {
            summary = "Do not start " + nodes.name(unsaved) + " yet: a start discards the messages that the new leader lacks "
                + "after an unclean election.";
            why = List.of(IncidentWords.sentence(election(elections)));
        }
        Assessment assessment = Assessment.of(urgency, new RootCause.LossIn(incident, urgency), summary).at(time)
            .affecting(partitions).about(leaders).because(why)
            .because(IncidentWords.beforeElections(incident, nodes::name)
                .orElse("Kafka elected " + nodes.name(leaders) + ", which" + Names.verb(leaders.size(), "was", "were")
                    + " not in sync."));
        return unsaved.isEmpty() ? assessment : assessment.needs(List.of(Action.keepDown(unsaved),
            Action.of(Action.Type.SAVE, unsaved, "Copy the whole log directories. `kraft-audit partitions` counts the lost "
                + "messages in such a copy.")));
    }
}
