package kraftaudit.audit.facts.account;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.facts.history.DiscardedWrites;
import kraftaudit.audit.facts.words.ClockWords;
import kraftaudit.audit.facts.words.DiscardWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.LossWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Origin;

/** All that is known about an incident, as names and values. The text, the HTML report and the window show the same. */
public final class IncidentFactSheet {
    private IncidentFactSheet() {
    }

    /** @param most how many topics and earlier changes are named */
    public static List<List<String>> of(Incident incident, Analysis analysis, int most) {
        List<List<String>> facts = new ArrayList<>();
        CommonClock clock = CommonClock.at(analysis, incident.began());
        facts.add(List.of("Began", began(incident, clock)));
        facts.addAll(UnnoticedWords.facts(Unnoticed.of(incident, analysis), most));
        outage(facts, "Offline", incident, incident.offline(), Episode.Type.OFFLINE, most);
        outage(facts, "Below min ISR", incident, incident.belowMinIsr(), Episode.Type.BELOW_MIN_ISR, most);
        reach(facts, "Unclean leader", incident.unclean(), most);
        if (!incident.unclean().isEmpty()) {
            facts.add(List.of("Messages", LossWords.of(incident.of(Episode.Type.UNCLEAN_ELECTION), analysis.replicas())));
        }
        reach(facts, "Out of sync", incident.reach(Episode.Type.OUT_OF_SYNC), most);
        reach(facts, "Moving", incident.reach(Episode.Type.REASSIGNMENT), most);
        Reach returned = incident.reach(Episode.Type.LAST_LEADER_RETURNED);
        if (!returned.isEmpty()) {
            facts.add(List.of("Re-elected", "the previous leader of " + Names.count(returned.partitions(), "partition")
                + " came back and was elected again. Kafka calls that an unclean election, but only messages that were not yet "
                + "on disk can be lost"));
        }
        String lasted = Times.lasted(incident.lasted()) + (IncidentWords.isIntermittent(incident) ? " (on and off)" : "");
        // A single record, such as a new registration, does not show how long the node was away.
        String after = incident.lasted() == 0 ? ""
            : ", after " + (IncidentWords.mayBeLonger(incident) ? "at least " : "") + lasted;
        facts.add(incident.lasts() ? List.of("Ongoing", "it had lasted " + lasted + " by the end of the log")
            : List.of("Ended", Times.second(clock.of(incident.until()), clock.of(incident.from())) + after + ": "
            + IncidentWords.end(incident)));
        DiscardedWrites.of(analysis).in(incident).forEach(lost -> facts.add(List.of("Discarded", DiscardWords.clause(lost))));
        ClockWords.at(analysis, incident.began()).ifPresent(sentence -> facts.add(List.of("Clocks", sentence)));
        List<String> before = changedBefore(incident, _ -> true, clock.of(incident), analysis, most);
        for (int i = 0; i < before.size(); i++) {
            facts.add(List.of(i == 0 ? "Changed before" : "", before.get(i)));
        }
        return facts;
    }

    /** Puts the rows of each name together. A row with an empty name belongs to the name before it. */
    public static List<PostMortem.Field> fields(List<List<String>> rows) {
        Map<String, List<String>> lines = new LinkedHashMap<>();
        String name = "";
        for (List<String> row : rows) {
            name = row.getFirst().isEmpty() ? name : row.getFirst();
            lines.computeIfAbsent(name, _ -> new ArrayList<>()).add(row.get(1));
        }
        return lines.entrySet().stream().map(field -> new PostMortem.Field(field.getKey(), field.getValue())).toList();
    }

    /** What people changed shortly before it, the most closely related first. */
    public static List<String> changedBefore(Incident incident, Predicate<Change> wanted, long began, Analysis analysis,
                                             int most) {
        List<String> all = IncidentWords.before(incident.before().stream().filter(wanted).toList(), began,
            CommonClock.at(analysis, incident.began()), Integer.MAX_VALUE);
        List<String> before = new ArrayList<>(all.subList(0, Math.min(most, all.size())));
        if (all.size() > most) {
            before.add("and " + Names.count(all.size() - most, "more change"));
        }
        return before;
    }

    private static String began(Incident incident, CommonClock clock) {
        Origin from = incident.from();
        String record = "metadata offset " + (from.offset() + (from.checkpoint() ? 1 : 0)) + switch (incident.status()) {
            case PROVEN -> "";
            case UNPROVEN -> "; its last records may be uncommitted";
            case LOST -> ", in records that the quorum discarded";
        };
        String time = Times.second(clock.of(incident));
        String before = incident.beganEarlier() ? "at or before " : "";
        if (time.equals(Times.second(clock.of(from)))) {
            return (from.checkpoint() ? "before " : before) + time + ", " + record;
        }
        return before + time + " (first recorded at " + Times.second(clock.of(from), clock.of(incident)) + ", " + record
            + ")";
    }

    private static void outage(List<List<String>> facts, String name, Incident incident, Reach reach, Episode.Type type,
        int most) {
        if (!reach.isEmpty()) {
            reach(facts, name, reach, IncidentWords.length(incident, reach, type), most);
        }
    }

    private static void reach(List<List<String>> facts, String name, Reach reach, int most) {
        reach(facts, name, reach, reach.longest() == 0 ? "" : " for up to " + Times.lasted(reach.longest()), most);
    }

    private static void reach(List<List<String>> facts, String name, Reach reach, String length, int most) {
        if (!reach.isEmpty()) {
            facts.add(List.of(name, Names.count(reach.partitions(), "partition") + length
                + (reach.lasting() == 0 ? "" : ", " + Names.number(reach.lasting()) + " ongoing when the log ends") + ": "
                + Names.byTopic(reach, most)));
        }
    }
}
