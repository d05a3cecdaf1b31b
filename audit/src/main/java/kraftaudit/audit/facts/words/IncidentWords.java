package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.facts.history.OutageLength;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;

/** An incident in words. Clauses have no full stop. */
public final class IncidentWords {
    /** A setting that changes this often before an incident is written by a program. */
    private static final int OFTEN = 5;
    private static final int LONGEST_CHANGE = 200;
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
        return new IncidentCauses(incident, Naming.BY_ROLE).all();
    }

    /** How far the logs of its voters are behind the others. */
    public static String voters(Incident incident) {
        return IncidentCauses.joined(new IncidentCauses(incident, Naming.BY_ROLE).voters());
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
     */
    public static String headline(Incident incident, Analysis analysis) {
        if (incident.type() != Incident.Type.UNCLEAN_ELECTION) {
            return String.join(" ", course(incident, Naming.BY_ROLE, analysis));
        }
        String loss = LossWords.of(incident.of(Episode.Type.UNCLEAN_ELECTION), analysis.replicas());
        return sentence(unclean(incident) + " at " + Times.second(incident.unclean().from().orElseThrow().timestamp())
            + ": " + trigger(incident)) + " " + sentence(loss)
            + (incident.outageLasts() ? " " + sentence(outage(incident)) : "")
            + (incident.outageLasts() && incident.status() == Status.UNPROVEN ? " " + IncidentStory.UNPROVEN : "");
    }

    /**
     * Sentences about what was down, when and why, and whether it is over. The first is a headline.
     *
     * @param names says what to call some nodes
     */
    public static List<String> course(Incident incident, Function<List<Integer>, String> names, Analysis analysis) {
        return course(incident, Naming.always(names), analysis);
    }

    private static List<String> course(Incident incident, Naming naming, Analysis analysis) {
        return new IncidentStory(incident, naming, CommonClock.at(analysis, incident.began())).sentences();
    }

    /** A sentence on what led to its unclean elections; empty if the log shows only the elections. */
    public static Optional<String> beforeElections(Incident incident, Function<List<Integer>, String> names) {
        List<String> clauses = new IncidentCauses(incident, Naming.always(names)).beforeElections();
        return clauses.isEmpty() ? Optional.empty()
            : Optional.of("Before the election, " + IncidentCauses.joined(clauses) + ".");
    }

    static boolean isCut(Incident incident) {
        return incident.episodes().stream().anyMatch(episode -> episode.wasEndedBy(Cause.Type.GAP));
    }

    /** The worst outage of an incident that has one: what lasts, or else what is over. */
    public static String outage(Incident incident) {
        boolean offline = isOffline(incident);
        List<Episode> episodes = incident.of(offline ? Episode.Type.OFFLINE : Episode.Type.BELOW_MIN_ISR);
        String how = offline ? " offline" : " below min ISR";
        if (incident.outageLasts()) {
            return lasting(Reach.of(episodes.stream().filter(Episode::lasts).toList(), incident.until()), how);
        }
        return afterSilence(incident, episodes, how).orElseGet(() -> ended(episodes, incident.until(), how));
    }

    /** Whether its worst outage is that partitions have no leader. */
    static boolean isOffline(Incident incident) {
        return incident.outageLasts() ? incident.offline().lasting() > 0 : !incident.offline().isEmpty();
    }

    private static Optional<String> afterSilence(Incident incident, List<Episode> episodes, String how) {
        Reach reach = Reach.of(episodes, incident.until());
        OptionalLong silentSince = OutageLength.of(incident, episodes).silentSince();
        if (silentSince.isEmpty()) {
            return Optional.empty();
        }
        boolean repeated = IncidentParts.lastStretch(episodes, incident.until()).size() < episodes.size();
        return Optional.of(were(episodes, reach) + how + length(incident, reach, episodes.get(0).type())
            + (repeated ? " at a time, on and off from " : ", starting at ") + Times.second(silentSince.getAsLong()));
    }

    /** For how long the partitions of an outage were in it; empty if no time passed. */
    public static String length(Incident incident, Reach outage, Episode.Type type) {
        OutageLength length = OutageLength.of(incident, counted(incident, outage, type));
        if (length.millis() == 0) {
            return "";
        }
        String atLeast = outage.partitions() == 1 ? " for at least " : ", the longest for at least ";
        return (length.isUpperBound() ? " for up to " : atLeast) + Times.lasted(length.millis());
    }

    /** A partition that was offline does not also count as below min ISR. */
    private static List<Episode> counted(Incident incident, Reach outage, Episode.Type type) {
        return incident.of(type).stream().filter(episode -> episode.milliseconds(incident.until()) <= outage.longest()).toList();
    }

    /** Such as {@code 2 partitions are offline when the log ends (the first since ...)}. */
    public static String lasting(Reach reach, String how) {
        Origin from = reach.from().orElseThrow();
        return Names.count(reach.partitions(), "partition") + Names.verb(reach.partitions(), "is", "are") + how
            + " when the log ends ("
            + (reach.partitions() == 1 ? "" : "the first ") + (from.checkpoint() ? "since before " : "since ")
            + Times.second(from.timestamp()) + ")";
    }

    /** Such as {@code 306 partitions were offline for up to 11 min, starting at ...}. */
    public static String ended(List<Episode> episodes, Origin end, String how) {
        Reach reach = Reach.of(episodes, end);
        boolean open = episodes.stream().anyMatch(one -> one.from().checkpoint() || one.wasEndedBy(Cause.Type.GAP));
        boolean alike = episodes.stream().allMatch(one -> reach.longest() - one.milliseconds(end) < 1000);
        boolean fenced = episodes.stream().anyMatch(OutageLength::isNoticedLate);
        String were = were(episodes, reach) + how;
        String from = Times.second(reach.from().orElseThrow().timestamp());
        String longest = Times.lasted(reach.longest());
        if (open && reach.longest() == 0) {
            return were + " at " + from;
        }
        if (episodes.size() > reach.partitions()) {
            return were + " on and off from " + from + ", and the longest outage lasted " + (open || fenced ? "at least " : "")
                + longest;
        }
        if (open || fenced) {
            return alike ? were + " for at least " + longest + ", starting at " + from
                : were + ", starting at " + from + ". One partition stayed" + how + " for at least " + longest;
        }
        return were + " for " + (alike ? "" : "up to ") + longest + ", starting at " + from;
    }

    /** A single partition is named. */
    private static String were(List<Episode> episodes, Reach reach) {
        return reach.partitions() == 1 ? "partition " + episodes.get(0).partition().orElseThrow().name() + " was"
            : Names.count(reach.partitions(), "partition") + " were";
    }

    /** When it ended, and how its partitions came back, for an incident that had some offline and is over. */
    public static String backOnline(Incident incident, Function<List<Integer>, String> names) {
        List<Episode> all = incident.of(Episode.Type.OFFLINE);
        List<Episode> last = IncidentParts.lastStretch(all, incident.until());
        long catchUp = incident.until().timestamp() - incident.offline().until().orElseThrow().timestamp();
        return (last.size() < all.size() ? "There were several outages. " : "") + "The incident ended at "
            + Times.second(incident.until().timestamp())
            + (catchUp > 1000 ? ", " + Times.lasted(catchUp) + " after " : ", when ")
            + IncidentCauses.joined(CauseWords.of(last.stream().flatMap(one -> one.ended().stream()), Naming.always(names)))
            + ".";
    }

    /** What ended the worst of it, or that it lasts. */
    public static String end(Incident incident) {
        if (incident.lasts()) {
            return "it is not over when the log ends";
        }
        List<Episode> worst = Stream.of(Episode.Type.OFFLINE, Episode.Type.BROKER_DOWN, Episode.Type.NO_QUORUM_LEADER)
            .map(incident::of).filter(some -> !some.isEmpty()).findFirst().orElse(incident.episodes());
        if (worst.stream().allMatch(episode -> episode.type() == Episode.Type.CONTROLLER_RESTART)) {
            return Names.nodes("controller", incident.nodes(Episode.Type.CONTROLLER_RESTART)) + " registered again";
        }
        List<Cause> ends = IncidentParts.lastStretch(worst, incident.until()).stream()
            .filter(one -> one.type() != Episode.Type.UPGRADE).flatMap(one -> one.ended().stream()).toList();
        long last = ends.stream().mapToLong(Cause::time).max().orElse(Long.MAX_VALUE);
        List<String> clauses = new ArrayList<>(CauseWords.of(ends.stream(), Naming.BY_ROLE));
        if (incident.until().timestamp() - last > 1000) {
            clauses.add("everything else recovered within " + Times.lasted(incident.until().timestamp() - last));
        }
        return IncidentCauses.joined(clauses);
    }

    /** How long it lasted, or {@code ONGOING}. */
    public static String duration(Incident incident) {
        return incident.lasts() ? "ONGOING" : Times.lasted(incident.lasted()) + (mayBeLonger(incident) ? "+" : "");
    }

    public static boolean isIntermittent(Incident incident) {
        return IncidentParts.isIntermittent(incident);
    }

    public static boolean mayBeLonger(Incident incident) {
        return isCut(incident) || incident.from().checkpoint() || incident.beganEarlier();
    }

    /**
     * Such as {@code 4 min before: topic orders: retention.ms 1 → 2}, the most closely related first. A setting that changes
     * all the time explains nothing, and one that changed twice gets one line.
     */
    public static List<String> before(Incident incident, CommonClock clock, int most) {
        return before(incident.before(), clock.of(incident), clock, most);
    }

    /** The same, counted from another beginning. Kafka can have recorded the incident long after that. */
    public static List<String> before(List<Change> changes, long began, CommonClock clock, int most) {
        Map<Object, List<Change>> alike = new LinkedHashMap<>();
        for (Change change : changes) {
            Object key = change.entity().kind() != Kind.CONFIG ? change
                : List.of(change.entity().name(), change.differences().stream().map(Difference::attribute).toList());
            alike.computeIfAbsent(key, first -> new ArrayList<>()).add(change);
        }
        return alike.values().stream().filter(same -> same.size() < OFTEN).limit(most).map(same ->
            distance(began - clock.of(same.get(0).at())) + ": " + shortened(ChangeSentences.of(same.get(0)))
                + (same.size() == 1 ? "" : ", after " + Names.count(same.size() - 1, "earlier change") + " of it")).toList();
    }

    private static String distance(long before) {
        return before > -1000 ? Times.lasted(Math.max(0, before)) + " before" : Times.lasted(-before) + " after it began";
    }

    /** A value can have many kilobytes. */
    private static String shortened(String change) {
        return change.codePointCount(0, change.length()) <= LONGEST_CHANGE ? change
            : change.substring(0, change.offsetByCodePoints(0, LONGEST_CHANGE)) + "...";
    }

    /** With a capital letter and a full stop. */
    public static String sentence(String clause) {
        return English.sentences(List.of(clause)) + ".";
    }
}
