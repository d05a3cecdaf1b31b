package kraftaudit.audit.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.nodes.Absence;
import kraftaudit.replay.nodes.Blame;
import kraftaudit.replay.nodes.Notice;
import kraftaudit.replay.state.Origin;

/** An incident in words. Clauses have no full stop. */
public final class IncidentWords {
    private static final int NAMED = 3;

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
            case LOST_CHANGES -> lostChanges(incident);
            case NO_QUORUM_LEADER -> Stream.of(clauses(incident, Stream.empty()), List.of(silence(incident)),
                restarts(incident).stream().toList()).flatMap(List::stream).collect(Collectors.joining(", and "));
            case ELECTION_STORM -> "the quorum had " + first.amount() + " elections in "
                + TimeWords.lasted(incident.milliseconds());
            case VOTERS_BEHIND -> Stream.concat(clauses(incident, Stream.empty()).stream(), Stream.of(voters(incident)))
                .collect(Collectors.joining(", and "));
            case REPLICAS_OUT_OF_SYNC -> outOfSync(incident);
            case STUCK_REASSIGNMENT -> stuck(incident);
            case UNEXPLAINED_RESTART -> unexplained(incident);
            case UNCLEAN_ELECTION, LOG_DIRECTORY_FAILED, BROKER_FLAPPING, PARTITIONS_OFFLINE, BELOW_MIN_ISR, BROKERS_DOWN,
                ROLLING_RESTART, RESTART, FULL_SHUTDOWN, UPGRADE, REASSIGNMENT, BROKER_ADDED, BROKER_REMOVED,
                CATCH_UP -> causes(incident);
        };
    }

    private static String lostChanges(Incident incident) {
        Episode first = incident.episodes().get(0);
        List<String> named = incident.lost().stream().limit(NAMED).map(ChangeSentences::of).toList();
        long more = first.amount() - named.size();
        String which = named.isEmpty() ? "" : " (" + String.join("; ", named) + (more > 0 ? "; and " + more + " more)" : ")");
        return Names.count(first.amount(), "change") + which + Names.verb(first.amount(), "was", "were") + " lost: written"
            + (first.node() < 0 ? "" : " by leader " + first.node()) + ", but never committed";
    }

    private static String silence(Incident incident) {
        List<Episode> silences = incident.of(Episode.Type.NO_QUORUM_LEADER);
        long total = silences.stream().mapToLong(silence -> silence.milliseconds(incident.until())).sum();
        String bound = silences.stream().anyMatch(silence -> silence.amount() > 0) ? "up to " : "";
        return "the quorum had no working leader for " + bound + TimeWords.lasted(total)
            + (silences.size() == 1 ? "" : " in all (" + silences.size() + " times)");
    }

    private static Optional<String> restarts(Incident incident) {
        List<Integer> explained = explained(incident).stream().map(Absence::node).toList();
        List<Integer> controllers = incident.nodes(Episode.Type.CONTROLLER_RESTART).stream()
            .filter(node -> !explained.contains(node)).toList();
        return controllers.isEmpty() ? Optional.empty() : Optional.of(Names.nodes("controller", controllers) + " restarted");
    }

    private static List<Absence> explained(Incident incident) {
        return incident.absences().stream().filter(AbsenceWords::isExplained).toList();
    }

    /** The causes that the history of the nodes shows, and then the records that it does not explain. */
    private static List<String> clauses(Incident incident, Stream<Cause> records) {
        List<Absence> explained = explained(incident);
        Set<Origin> told = explained.stream().map(absence -> absence.notice().at()).collect(Collectors.toSet());
        return Stream.concat(AbsenceWords.clauses(explained).stream(),
            CauseWords.of(records.filter(cause -> !told.contains(cause.at()))).stream()).toList();
    }

    private static String unexplained(Incident incident) {
        List<String> brokers = clauses(incident, incident.of(Episode.Type.BROKER_DOWN).stream().map(Episode::began));
        String what = Stream.concat(brokers.stream(), restarts(incident).stream()).collect(Collectors.joining(" and "));
        if (!explained(incident).isEmpty()) {
            return what;
        }
        boolean brokeOff = incident.absences().stream().anyMatch(absence -> absence.lostTerm().isPresent());
        return what + (brokeOff ? " without handing over the lead, as after a kill"
            : ", and the log does not show whether that was planned");
    }

    private static String causes(Incident incident) {
        List<Episode> failures = incident.episodes().stream().filter(Episode::isFailure).toList();
        long failed = failures.stream().map(Episode::node).distinct().count();
        Set<Integer> silent = failures.stream().filter(down -> down.began().type() == Cause.Type.FENCED).map(Episode::node)
            .collect(Collectors.toSet());
        Episode first = incident.episodes().get(0);
        List<String> clauses = clauses(incident, incident.episodes().stream()
            .filter(episode -> !isOfQuorum(episode)).map(Episode::trigger)
            .filter(cause -> cause.type() != Cause.Type.STOPPED || !silent.contains(cause.node())));
        boolean silenceFollows = !incident.of(Episode.Type.NO_QUORUM_LEADER).isEmpty();
        StringBuilder words = new StringBuilder(silenceFollows ? String.join(", ", clauses) : joined(clauses));
        if (first.trigger().type() == Cause.Type.REGISTERED && first.lasts()) {
            words.append(" and never began to serve");
        }
        if (failures.size() > failed) {
            words.append(" (").append(failures.size()).append(" times)");
        }
        boolean onlyStalls = !failures.isEmpty() && failures.stream().allMatch(Episode::isStall);
        if (onlyStalls && !Blame.of(incident.absences()).kind().isShown()) {
            words.append(failed == 1 ? ", but the same process went on" : ", but the same processes went on");
        }
        List<Integer> before = incident.alreadyDown();
        if (!before.isEmpty()) {
            words.append(" while ").append(Names.nodes("broker", before)).append(Names.verb(before.size(), "was", "were"))
                .append(" down");
        }
        if (silenceFollows) {
            words.append(", and ").append(silence(incident));
        }
        return words.toString();
    }

    /** The last clause gets a comma too, because clauses can have an "and" of their own. */
    private static String joined(List<String> clauses) {
        int last = clauses.size() - 1;
        return last < 1 ? String.join("", clauses) : String.join(", ", clauses.subList(0, last)) + ", and " + clauses.get(last);
    }

    private static boolean isOfQuorum(Episode episode) {
        return episode.type() == Episode.Type.NO_QUORUM_LEADER || episode.type() == Episode.Type.CONTROLLER_RESTART;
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
                + " before the others, so the" + Names.verb(early.size(), "node was", "nodes were") + " down or copied earlier");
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
            : partitions(incident.unclean(), "")) + " had an unclean leader election";
    }

    /**
     * Sentences for a first line: the worst of it, when, why, and whether it is over.
     *
     * @param loss what its unclean elections cost
     */
    public static String headline(Incident incident, String loss) {
        if (incident.type() != Incident.Type.UNCLEAN_ELECTION) {
            return course(incident);
        }
        return sentence(unclean(incident) + " at " + TimeWords.second(incident.unclean().from().orElseThrow().timestamp())
            + ": " + trigger(incident)) + " " + sentence(loss)
            + (incident.outageLasts() ? " " + sentence(outage(incident)) + doubt(incident) : "");
    }

    private static String doubt(Incident incident) {
        return incident.status() == Status.UNPROVEN ? " The last records may not have been committed." : "";
    }

    /** Sentences about what was down, when and why, and whether it is over. They leave out what its elections cost. */
    public static String course(Incident incident) {
        List<Absence> explained = explained(incident);
        if (incident.offline().isEmpty() && incident.belowMinIsr().isEmpty()) {
            long from = explained.stream().mapToLong(Absence::from).reduce(incident.from().timestamp(), Math::min);
            boolean missedLate = from == incident.from().timestamp()
                && explained.stream().anyMatch(absence -> absence.notice().type() != Notice.Type.CONTROLLED_SHUTDOWN);
            // The records begin after the node went away, so the time that they span would be too short.
            return sentence((missedLate ? "by " : preposition(incident)) + TimeWords.second(from) + ", " + trigger(incident))
                + (explained.isEmpty() ? brokersAtEnd(incident) : stillDown(incident));
        }
        String outage = outage(incident);
        String story = explained.isEmpty() ? sentence(outage + ": " + trigger(incident))
            : sentence(trigger(incident)) + " " + sentence(outage);
        return story + (incident.outageLasts() ? "" : stillDown(incident)) + doubt(incident);
    }

    private static String preposition(Incident incident) {
        if (incident.from().checkpoint()) {
            return "by ";
        }
        boolean state = incident.type() == Incident.Type.REPLICAS_OUT_OF_SYNC
            || incident.type() == Incident.Type.STUCK_REASSIGNMENT;
        return state ? "since " : "at ";
    }

    private static String stillDown(Incident incident) {
        List<Integer> down = incident.of(Episode.Type.BROKER_DOWN).stream().filter(Episode::lasts).map(Episode::node).sorted()
            .toList();
        return down.isEmpty() ? "" : " " + sentence(Names.nodes("broker", down) + Names.verb(down.size(), "is", "are")
            + " still down when the log ends");
    }

    private static String brokersAtEnd(Incident incident) {
        return incident.lasts() || !incident.episodes().get(0).isOfBroker() || isCut(incident) ? stillDown(incident)
            : " It was over after " + TimeWords.lasted(incident.milliseconds()) + ".";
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
        return afterSilence(incident, episodes, how).orElseGet(() -> ended(episodes, incident.until(), how));
    }

    private static Optional<String> afterSilence(Incident incident, List<Episode> episodes, String how) {
        Reach reach = Reach.of(episodes, incident.until());
        return silentSince(incident, reach)
            .map(from -> were(episodes, reach) + how
                + " for up to " + TimeWords.lasted(longest(incident, reach)) + " from " + TimeWords.second(from));
    }

    /** Nobody is fenced while the quorum has no leader, so an outage can have begun with the quorum's last record. */
    private static Optional<Long> silentSince(Incident incident, Reach outage) {
        long logged = outage.from().orElseThrow().timestamp();
        return incident.of(Episode.Type.NO_QUORUM_LEADER).stream().map(silence -> silence.began().time())
            .filter(from -> from < logged && !isCut(incident)).findFirst();
    }

    /** For how many milliseconds a partition of an outage can have been in it. */
    static long longest(Incident incident, Reach outage) {
        Optional<Long> since = outage.lasting() > 0 ? Optional.empty() : silentSince(incident, outage);
        return since.map(from -> outage.until().orElseThrow().timestamp() - from).orElse(outage.longest());
    }

    /** Such as {@code 2 partitions are offline when the log ends (the first since ...)}. */
    public static String lasting(Reach reach, String how) {
        Origin from = reach.from().orElseThrow();
        return Names.count(reach.partitions(), "partition") + Names.verb(reach.partitions(), "is", "are") + how
            + " when the log ends ("
            + (reach.partitions() == 1 ? "" : "the first ") + (from.checkpoint() ? "since before " : "since ")
            + TimeWords.second(from.timestamp()) + ")";
    }

    /** Such as {@code 306 partitions were offline for up to 11 min from ...}. */
    public static String ended(List<Episode> episodes, Origin end, String how) {
        Reach reach = Reach.of(episodes, end);
        boolean open = episodes.stream().anyMatch(one -> one.from().checkpoint() || one.wasEndedBy(Cause.Type.GAP));
        boolean alike = episodes.stream().allMatch(one -> reach.longest() - one.milliseconds(end) < 1000);
        // A broker is fenced only once its session has timed out.
        boolean fenced = episodes.stream().anyMatch(one -> one.trigger().type() == Cause.Type.FENCED);
        String length = " for " + (alike ? "" : "up to ") + TimeWords.lasted(reach.longest());
        if (open) {
            length = reach.longest() == 0 ? "" : length + " or longer";
        } else if (fenced) {
            length = alike ? " for at least " + TimeWords.lasted(reach.longest())
                : ", some for at least " + TimeWords.lasted(reach.longest()) + ",";
        }
        return were(episodes, reach) + how + length
            + (length.isEmpty() ? " at " : " from ") + TimeWords.second(reach.from().orElseThrow().timestamp());
    }

    /** A single partition is named. */
    private static String were(List<Episode> episodes, Reach reach) {
        return reach.partitions() == 1 ? "partition " + episodes.get(0).partition().orElseThrow().name() + " was"
            : Names.count(reach.partitions(), "partition") + " were";
    }

    /** What ended the worst of it, or that it lasts. */
    public static String end(Incident incident) {
        if (incident.lasts()) {
            return "it lasts when the log ends";
        }
        List<Episode> worst = Stream.of(Episode.Type.OFFLINE, Episode.Type.BROKER_DOWN, Episode.Type.NO_QUORUM_LEADER)
            .map(incident::of).filter(some -> !some.isEmpty()).findFirst().orElse(incident.episodes());
        if (worst.stream().allMatch(episode -> episode.type() == Episode.Type.CONTROLLER_RESTART)) {
            return Names.nodes("controller", incident.nodes(Episode.Type.CONTROLLER_RESTART)) + " registered again";
        }
        List<Cause> ends = worst.stream().filter(one -> one.type() != Episode.Type.UPGRADE).flatMap(one -> one.ended().stream())
            .toList();
        long last = ends.stream().mapToLong(Cause::time).max().orElse(Long.MAX_VALUE);
        return String.join(", ", CauseWords.of(ends.stream()))
            + (incident.until().timestamp() - last > 1000 ? ", and the rest recovered within "
            + TimeWords.lasted(incident.until().timestamp() - last) : "");
    }

    /** How long it lasted, or {@code ONGOING}. */
    public static String duration(Incident incident) {
        return incident.lasts() ? "ONGOING" : TimeWords.lasted(incident.milliseconds())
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
