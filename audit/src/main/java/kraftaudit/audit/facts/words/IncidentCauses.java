package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Origin;

/** What set an incident off, as clauses without a full stop. */
record IncidentCauses(Incident incident, Naming naming) {
    private static final int NAMED = 3;

    /** Everything in one sentence. */
    String all() {
        return joined(Stream.concat(clauses().stream(), silence().stream()).toList())
            + wentOn().map(clause -> ", but " + clause).orElse("");
    }

    /** Present if brokers only stalled, and nothing shows why. */
    Optional<String> wentOn() {
        List<Episode> failures = failures();
        if (failures.isEmpty() || !failures.stream().allMatch(Episode::isStall)
            || Blame.of(incident.absences()).kind().isShown()) {
            return Optional.empty();
        }
        boolean single = failures.stream().map(Episode::node).distinct().count() == 1;
        return Optional.of(single ? "the process kept running" : "the processes kept running");
    }

    /** The last clause gets a comma too, because clauses can have an "and" of their own. */
    static String joined(List<String> clauses) {
        int last = clauses.size() - 1;
        return last < 1 ? String.join("", clauses) : String.join(", ", clauses.subList(0, last)) + ", and " + clauses.get(last);
    }

    /** A clause for each cause. They leave out {@link #silence}. */
    List<String> clauses() {
        return switch (incident.type()) {
            case SPLIT -> List.of("the quorum split: two leaders committed different records");
            case LOST_CHANGES -> List.of(lostChanges());
            case NO_QUORUM_LEADER -> Stream.concat(told(Stream.empty()).stream(), restarts().stream()).toList();
            case ELECTION_STORM -> List.of("the quorum had " + incident.episodes().getFirst().amount() + " elections in "
                + Times.lasted(incident.milliseconds()));
            case VOTERS_BEHIND -> whyVotersAreBehind();
            case REPLICAS_OUT_OF_SYNC -> List.of(outOfSync());
            case STUCK_REASSIGNMENT -> List.of(stuck());
            case UNEXPLAINED_RESTART -> List.of(unexplained());
            case UNCLEAN_ELECTION, LOG_DIRECTORY_FAILED, BROKER_FLAPPING, PARTITIONS_OFFLINE, BELOW_MIN_ISR, BROKERS_DOWN,
                ROLLING_RESTART, RESTART, FULL_SHUTDOWN, UPGRADE, REASSIGNMENT, BROKER_ADDED, BROKER_REMOVED,
                CATCH_UP -> ofBrokers(triggers());
        };
    }

    /** Everything but the unclean elections themselves. */
    List<String> beforeElections() {
        return Stream.concat(ofBrokers(triggers().filter(cause -> cause.type() != Cause.Type.UNCLEAN_ELECTION)).stream(),
            silence().stream()).toList();
    }

    /** For how long the quorum had no leader; empty if it always had one. */
    Optional<String> silence() {
        List<Episode> silences = incident.of(Episode.Type.NO_QUORUM_LEADER);
        if (silences.isEmpty()) {
            return Optional.empty();
        }
        long total = silences.stream().mapToLong(silence -> silence.milliseconds(incident.until())).sum();
        String length = (silences.stream().anyMatch(silence -> silence.amount() > 0) ? "up to " : "") + Times.lasted(total);
        return Optional.of("the quorum had no working leader for " + length
            + (silences.size() == 1 ? "" : " in total (" + silences.size() + " separate periods)"));
    }

    /** The absences about which there is more to say than the metadata log does. */
    List<Absence> explained() {
        return incident.absences().stream().filter(AbsenceWords::isExplained).toList();
    }

    private String lostChanges() {
        Episode first = incident.episodes().getFirst();
        List<String> named = incident.lost().stream().limit(NAMED).map(ChangeSentences::of).toList();
        List<String> listed = new ArrayList<>(named);
        if (first.amount() > named.size()) {
            listed.add("and " + (first.amount() - named.size()) + " more");
        }
        String which = named.isEmpty() ? "" : " (" + String.join("; ", listed) + ")";
        // The records of a repair have no leader.
        String source = first.node() < 0 ? "a metadata log got " : naming.of("controller", List.of(first.node())) + " wrote ";
        return source + Names.count(first.amount(), "change") + " that" + Names.verb(first.amount(), "was", "were")
            + " never committed" + which;
    }

    private Optional<String> restarts() {
        List<Integer> explained = explained().stream().map(Absence::node).toList();
        List<Integer> controllers = incident.nodes(Episode.Type.CONTROLLER_RESTART).stream()
            .filter(node -> !explained.contains(node)).toList();
        return controllers.isEmpty() ? Optional.empty() : Optional.of(naming.of("controller", controllers) + " restarted");
    }

    /** The causes that the history of the nodes shows, and then the records that it does not explain. */
    private List<String> told(Stream<Cause> records) {
        List<Absence> explained = explained();
        Set<Origin> told = explained.stream().map(absence -> absence.notice().at()).collect(Collectors.toSet());
        Map<Integer, Long> awaySince = explained.stream().collect(Collectors.toMap(Absence::node, Absence::from, Math::min));
        // A node that is away falls out of sync, which is no second cause.
        Stream<Cause> others = records.filter(cause -> !told.contains(cause.at())).filter(cause ->
            cause.type() != Cause.Type.ISR_SHRANK || cause.time() < awaySince.getOrDefault(cause.node(), Long.MAX_VALUE));
        return Stream.concat(AbsenceWords.clauses(explained, naming).stream(), CauseWords.of(others, naming).stream()).toList();
    }

    private String unexplained() {
        List<String> brokers = told(incident.of(Episode.Type.BROKER_DOWN).stream().map(Episode::began));
        String what = Stream.concat(brokers.stream(), restarts().stream()).collect(Collectors.joining(" and "));
        if (!explained().isEmpty()) {
            return what;
        }
        boolean brokeOff = incident.absences().stream().anyMatch(absence -> absence.lostTerm().isPresent());
        return what + (brokeOff ? " without a prompt handover of the quorum's leadership, so it may have been killed"
            : ", and the log does not show whether that was planned");
    }

    private Set<Origin> shutdowns() {
        return incident.absences().stream().filter(absence -> absence.cause() == CauseKind.STOPPED)
            .map(absence -> absence.notice().at()).collect(Collectors.toSet());
    }

    private List<Episode> failures() {
        Set<Origin> shutdowns = shutdowns();
        return incident.episodes().stream().filter(episode -> episode.isFailure() && !shutdowns.contains(episode.from()))
            .toList();
    }

    /** Kafka records no controlled shutdown of a broker that leads nothing, but its text log can show one. */
    private static Cause asLogged(Cause cause, Set<Origin> shutdowns) {
        boolean shutDown = cause.type() == Cause.Type.STOPPED && shutdowns.contains(cause.at());
        return shutDown ? new Cause(Cause.Type.CONTROLLED_SHUTDOWN, cause.node(), cause.at()) : cause;
    }

    private Stream<Cause> triggers() {
        Set<Origin> shutdowns = shutdowns();
        Set<Integer> silent = failures().stream().filter(down -> down.began().type() == Cause.Type.FENCED).map(Episode::node)
            .collect(Collectors.toSet());
        return incident.episodes().stream().filter(episode -> !isOfQuorum(episode)).map(Episode::trigger)
            .map(cause -> asLogged(cause, shutdowns))
            .filter(cause -> cause.type() != Cause.Type.STOPPED || !silent.contains(cause.node()));
    }

    private static boolean isOfQuorum(Episode episode) {
        return episode.type() == Episode.Type.NO_QUORUM_LEADER || episode.type() == Episode.Type.CONTROLLER_RESTART
            || episode.type() == Episode.Type.VOTER_DOWN;
    }

    private List<String> ofBrokers(Stream<Cause> triggers) {
        List<String> clauses = new ArrayList<>(outlastsShutdown() ? List.of("replicas stayed out of sync after a restart")
            : told(triggers));
        if (!clauses.isEmpty()) {
            clauses.set(clauses.size() - 1, clauses.getLast() + circumstances(clauses.size()));
        }
        return clauses;
    }

    /** Whether it only began when the brokers came back from a shutdown, which is routine and so not its cause. */
    private boolean outlastsShutdown() {
        return incident.episodes().stream().allMatch(episode -> episode.type() == Episode.Type.BELOW_MIN_ISR
            && episode.began().type() == Cause.Type.UNFENCED && !episode.lasts()
            && Set.of(Cause.Type.CONTROLLED_SHUTDOWN, Cause.Type.STOPPED).contains(episode.trigger().type()));
    }

    /** What follows the last cause. */
    private String circumstances(int causes) {
        List<Episode> failures = failures();
        Episode first = incident.episodes().getFirst();
        StringBuilder words = new StringBuilder();
        if (first.trigger().type() == Cause.Type.REGISTERED && first.lasts()) {
            words.append(" and never began to serve");
        }
        Map<Integer, Long> failed = failures.stream().collect(Collectors.groupingBy(Episode::node, Collectors.counting()));
        Map<Integer, List<Absence>> told = explained().stream().collect(Collectors.groupingBy(Absence::node));
        List<Integer> repeaters = failed.keySet().stream().filter(id -> failed.get(id) > 1
            && failed.get(id) > AbsenceWords.clauses(told.getOrDefault(id, List.of()), naming).size()).sorted().toList();
        if (causes == 1 && !repeaters.isEmpty() && failed.size() == 1) {
            words.append(" (").append(failures.size()).append(" times)");
        } else if (!repeaters.isEmpty()) {
            words.append(" (").append(naming.of("broker", repeaters)).append(" failed more than once)");
        }
        List<Integer> before = incident.alreadyDown();
        if (!before.isEmpty()) {
            // A failure that began before it was recorded can have come first.
            boolean isInOrder = incident.began() >= incident.from().timestamp();
            String down = naming.of("broker", before) + Names.verb(before.size(), "was", "were") + " down";
            words.append(isInOrder ? " while " + down : " and " + down + " too");
        }
        return words.toString();
    }

    /** A known cause says all there is to say about why a voter's log ends. */
    private List<String> whyVotersAreBehind() {
        List<Integer> stopped = incident.absences().stream().filter(Absence::beginsWithShutdown).map(Absence::node).sorted()
            .toList();
        int count = incident.episodes().size();
        String notBack = count == 1 ? ", and it is not back in the quorum" : ", and they are not back in the quorum";
        if (stopped.size() == count) {
            return List.of(naming.of("controller", stopped) + Names.verb(count, "was", "were") + " shut down" + notBack);
        }
        List<String> told = told(Stream.empty());
        if (told.size() == 1 && explained().size() == count && incident.of(Episode.Type.VOTER_DOWN).size() == count) {
            return List.of(told.getFirst() + notBack);
        }
        return Stream.concat(told.stream(), voters().stream()).toList();
    }

    /** How far the logs of some voters are behind. */
    List<String> voters() {
        List<Integer> down = incident.nodes(Episode.Type.VOTER_DOWN);
        List<Integer> early = incident.nodes(Episode.Type.VOTER_ENDS_EARLY);
        List<String> clauses = new ArrayList<>();
        if (!down.isEmpty()) {
            clauses.add(naming.of("controller", down) + " stopped following the metadata log, which continues for "
                + behind(Episode.Type.VOTER_DOWN) + " on the other nodes");
        }
        if (incident.earlyLeader().isPresent()) {
            Cause leader = incident.earlyLeader().get();
            Episode first = incident.episodes().getFirst();
            clauses.add("the copies of " + naming.of("controller", incident.oldCopies()) + " are old: they end up to "
                + Times.lasted(first.amount() + first.began().time() - leader.time()) + " before the newest one");
        } else if (!early.isEmpty()) {
            clauses.add(naming.of("controller", early) + " may be down: "
                + (early.size() == 1 ? "its metadata log ends " : "their metadata logs end ")
                + behind(Episode.Type.VOTER_ENDS_EARLY) + " before the others. It is also possible that the files were just "
                + "copied earlier");
        }
        return clauses;
    }

    private String behind(Episode.Type type) {
        return (incident.of(type).size() > 1 ? "up to " : "") + Times.lasted(incident.of(type).getFirst().amount());
    }

    private String outOfSync() {
        List<Integer> brokers = incident.nodes(Episode.Type.OUT_OF_SYNC);
        Reach reach = incident.reach(Episode.Type.OUT_OF_SYNC);
        return naming.of("broker", brokers) + Names.verb(brokers.size(), "is", "are") + " online but out of sync for "
            + Names.count(reach.partitions(), "partition") + " in " + RoutineWords.topics(reach);
    }

    private String stuck() {
        List<Integer> awaited = incident.nodes(Episode.Type.REASSIGNMENT);
        return "the reassignment of " + IncidentWords.partitions(incident.reach(Episode.Type.REASSIGNMENT), "") + " is stuck"
            + (awaited.isEmpty() ? "" : ", waiting for " + naming.of("broker", awaited));
    }
}
