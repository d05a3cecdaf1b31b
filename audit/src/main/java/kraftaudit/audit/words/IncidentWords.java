package kraftaudit.audit.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Origin;

/** An incident in words. Clauses have no full stop. */
public final class IncidentWords {
    private IncidentWords() {
    }

    /** The cause, then the consequences. It has no times. */
    public static String summary(Incident incident) {
        if (incident.planned()) {
            return RoutineWords.of(incident);
        }
        List<String> effects = effects(incident);
        return trigger(incident) + (effects.isEmpty() ? "" : ": " + String.join(", ", effects));
    }

    /** What set it off. For incidents without consequences for partitions, that is all there is to say. */
    public static String trigger(Incident incident) {
        Episode first = incident.episodes().get(0);
        return switch (incident.type()) {
            case SPLIT -> "the quorum split: two leaders committed different records";
            case LOST_CHANGES -> Names.count(first.amount(), "change") + Names.verb(first.amount(), "was", "were")
                + " lost: written" + (first.node() < 0 ? "" : " by leader " + first.node()) + ", but never committed";
            case NO_QUORUM_LEADER -> "the quorum had no working leader" + (incident.episodes().size() == 1 ? "" : " "
                + incident.episodes().size() + " times")
                + ": nothing was committed for " + TimeWords.lasted(incident.episodes().stream().mapToLong(one ->
                one.milliseconds(incident.until())).sum());
            case ELECTION_STORM -> "the quorum elected a leader " + first.amount() + " times";
            case VOTERS_BEHIND -> voters(incident);
            case REPLICAS_OUT_OF_SYNC -> outOfSync(incident);
            case STUCK_REASSIGNMENT -> stuck(incident);
            default -> causes(incident);
        };
    }

    private static String causes(Incident incident) {
        long failures = incident.episodes().stream().filter(Episode::isFailure).count();
        long failed = incident.episodes().stream().filter(Episode::isFailure).map(Episode::node).distinct().count();
        List<Integer> before = incident.alreadyDown();
        Set<Integer> crashed = incident.of(Episode.Type.BROKER_DOWN).stream().filter(down ->
            down.began().type() == Cause.Type.FENCED).map(Episode::node).collect(Collectors.toSet());
        Episode first = incident.episodes().get(0);
        return String.join(", ", CauseWords.of(incident.episodes().stream().map(Episode::trigger)
            .filter(cause -> cause.type() != Cause.Type.STOPPED || !crashed.contains(cause.node()))))
            + (first.trigger().type() == Cause.Type.REGISTERED && first.lasts() ? " and never began to serve" : "")
            + (failures > failed ? " (" + failures + " times)" : "")
            + (before.isEmpty() ? "" : " while " + Names.nodes("broker", before) + Names.verb(before.size(), "was", "were")
            + " down");
    }

    private static String voters(Incident incident) {
        List<Integer> down = incident.nodes(Episode.Type.VOTER_DOWN);
        List<Integer> early = incident.nodes(Episode.Type.VOTER_ENDS_EARLY);
        List<String> parts = new ArrayList<>();
        if (!down.isEmpty()) {
            parts.add(Names.nodes("voter", down) + " stopped following the log " + behind(incident, Episode.Type.VOTER_DOWN)
                + " before the others");
        }
        if (!early.isEmpty()) {
            parts.add("the" + Names.verb(early.size(), "copy", "copies") + " of " + Names.nodes("voter", early)
                + Names.verb(early.size(), "ends ", "end ")
                + behind(incident, Episode.Type.VOTER_ENDS_EARLY)
                + " before the others (the files cannot tell a dead node from an early copy)");
        }
        return String.join(", ", parts);
    }

    private static String behind(Incident incident, Episode.Type type) {
        return (incident.of(type).size() > 1 ? "up to " : "")
            + TimeWords.lasted(incident.of(type).get(0).amount());
    }

    private static String outOfSync(Incident incident) {
        List<Integer> brokers = incident.nodes(Episode.Type.OUT_OF_SYNC);
        return Names.nodes("broker", brokers) + Names.verb(brokers.size(), "is", "are") + " online but not back in sync for "
            + partitions(incident.reach(Episode.Type.OUT_OF_SYNC), "");
    }

    private static String stuck(Incident incident) {
        List<Integer> awaited = incident.nodes(Episode.Type.REASSIGNMENT);
        return "the reassignment of " + partitions(incident.reach(Episode.Type.REASSIGNMENT), "") + " is stuck"
            + (awaited.isEmpty() ? "" : ", waiting for " + Names.nodes("broker", awaited));
    }

    /** Such as {@code 306 partitions offline (orders and 7 more topics)}. */
    static String partitions(Reach reach, String how) {
        return Names.count(reach.partitions(), "partition") + how + " (" + Names.topics(reach) + ")";
    }

    private static List<String> effects(Incident incident) {
        List<String> effects = new ArrayList<>();
        if (!incident.offline().isEmpty()) {
            effects.add(partitions(incident.offline(), " offline"));
        }
        if (!incident.belowMinIsr().isEmpty()) {
            effects.add(effects.isEmpty() ? partitions(incident.belowMinIsr(), " below min ISR")
                : Names.number(incident.belowMinIsr().partitions()) + " below min ISR");
        }
        if (!incident.unclean().isEmpty()) {
            effects.add(unclean(incident));
        }
        return effects;
    }

    /** Which partitions elected a replica that was out of sync. */
    public static String unclean(Incident incident) {
        List<Episode> elections = incident.of(Episode.Type.UNCLEAN_ELECTION);
        return (incident.unclean().partitions() == 1 ? "partition " + elections.get(0).partition().orElseThrow().name()
            : partitions(incident.unclean(), ""))
            + " got a leader that " + (elections.stream().allMatch(election -> election.amount() > 0) ? "was" : "may have been")
            + " out of sync";
    }

    /**
     * Sentences for a first line: the worst of it, when, why, and whether it is over.
     *
     * @param loss what its unclean elections cost
     */
    public static String headline(Incident incident, String loss) {
        String doubt = incident.status() == Status.UNPROVEN ? ", if the last records were committed" : "";
        if (incident.type() == Incident.Type.UNCLEAN_ELECTION) {
            return sentence(unclean(incident) + " at " + TimeWords.second(incident.unclean().from().orElseThrow().timestamp())
                + ": " + trigger(incident)) + " " + sentence(loss)
                + (incident.outageLasts() ? " " + sentence(outage(incident) + doubt) : "");
        }
        if (incident.offline().isEmpty() && incident.belowMinIsr().isEmpty()) {
            return sentence((incident.from().checkpoint() ? "by " : incident.lasts() && !incident.episodes().get(0).isOfBroker()
                ? "since " : "at ")
                + TimeWords.second(incident.from().timestamp()) + ", " + trigger(incident)) + brokersAtEnd(incident);
        }
        boolean over = !incident.outageLasts() && incident.episodes().stream().noneMatch(one -> one.wasEndedBy(Cause.Type.GAP)
            || one.wasEndedBy(Cause.Type.DELETED));
        return sentence(outage(incident) + doubt + ": " + trigger(incident))
            + (over && !incident.lasts() ? " It is over." : incident.outageLasts() ? "" : brokersAtEnd(incident));
    }

    private static String brokersAtEnd(Incident incident) {
        List<Integer> down = incident.of(Episode.Type.BROKER_DOWN).stream().filter(Episode::lasts).map(Episode::node).sorted()
            .toList();
        if (!down.isEmpty()) {
            return " " + sentence(Names.nodes("broker", down) + Names.verb(down.size(), "is", "are")
                + " still down when the log ends");
        }
        return incident.lasts() || !incident.episodes().get(0).isOfBroker() || isCut(incident) ? "" : " It was over after "
            + TimeWords.lasted(incident.milliseconds()) + ".";
    }

    private static boolean isCut(Incident incident) {
        return incident.episodes().stream().anyMatch(episode -> episode.wasEndedBy(Cause.Type.GAP));
    }

    /** The worst outage of an incident that has one: what lasts, or else what is over. */
    public static String outage(Incident incident) {
        boolean offline = incident.outageLasts() ? incident.offline().lasting() > 0 : !incident.offline().isEmpty();
        List<Episode> episodes = incident.of(offline ? Episode.Type.OFFLINE : Episode.Type.BELOW_MIN_ISR);
        String how = offline ? " offline" : " below min ISR";
        if (incident.outageLasts()) {
            return lasting(Reach.of(episodes.stream().filter(Episode::lasts).toList(), incident.until()), how);
        }
        return ended(episodes, incident.until(), how);
    }

    /** Such as {@code 2 partitions are offline when the log ends, the first since ...}. */
    public static String lasting(Reach reach, String how) {
        Origin from = reach.from().orElseThrow();
        return Names.count(reach.partitions(), "partition") + Names.verb(reach.partitions(), "is", "are") + how
            + " when the log ends, "
            + (reach.partitions() == 1 ? "" : "the first ") + (from.checkpoint() ? "since before " : "since ")
            + TimeWords.second(from.timestamp());
    }

    /** Such as {@code 306 partitions were offline for up to 11 min from ...}. */
    public static String ended(List<Episode> episodes, Origin end, String how) {
        Reach reach = Reach.of(episodes, end);
        boolean open = episodes.stream().anyMatch(one -> one.from().checkpoint() || one.wasEndedBy(Cause.Type.GAP));
        boolean alike = episodes.stream().allMatch(one -> reach.longest() - one.milliseconds(end) < 1000);
        return Names.count(reach.partitions(), "partition") + Names.verb(reach.partitions(), "was", "were") + how
            + (open && reach.longest() == 0 ? " at " : " for " + (alike ? "" : "up to ") + TimeWords.lasted(reach.longest())
            + (open ? " or longer" : "") + " from ")
            + TimeWords.second(reach.from().orElseThrow().timestamp());
    }

    /** What ended the worst of it, or that it lasts. */
    public static String end(Incident incident) {
        if (incident.lasts()) {
            return "it lasts when the log ends";
        }
        List<Episode> worst = Stream.of(Episode.Type.OFFLINE, Episode.Type.BROKER_DOWN).map(incident::of).filter(some ->
            !some.isEmpty())
            .findFirst().orElse(incident.episodes());
        List<Cause> ends = worst.stream().filter(one -> one.type() != Episode.Type.UPGRADE).flatMap(one -> one.ended().stream())
            .toList();
        long last = ends.stream().mapToLong(Cause::time).max().orElse(Long.MAX_VALUE);
        return String.join(", ", CauseWords.of(ends.stream()))
            + (incident.until().timestamp() - last > 1000 ? ", and the rest recovered within "
            + TimeWords.lasted(incident.until().timestamp() - last) : "");
    }

    /** How long it lasted, or {@code lasts}. */
    public static String duration(Incident incident) {
        return incident.lasts() ? "LASTS" : TimeWords.lasted(incident.milliseconds())
            + (isCut(incident) || incident.from().checkpoint() ? "+" : "");
    }

    /** Such as {@code 4 min before: topic orders: retention.ms 1 → 2}, the most closely related first. */
    public static List<String> before(Incident incident, int most) {
        return incident.before().stream().limit(most).map(change ->
            TimeWords.lasted(Math.max(0, incident.from().timestamp() - change.at().timestamp()))
            + " before: " + ChangeSentences.of(change)).toList();
    }

    /** With a capital letter and a full stop. */
    public static String sentence(String clause) {
        return English.sentences(List.of(clause)) + ".";
    }
}
