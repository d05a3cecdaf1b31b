package kraftaudit.audit.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.English;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.advice.RootCause;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.logs.trouble.LogWords;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.words.AbsenceWords;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.nodes.Absence;
import kraftaudit.replay.nodes.Blame;
import kraftaudit.replay.nodes.CauseKind;
import kraftaudit.replay.nodes.Reachability;

/** Incidents that are over and had the same cause on the same nodes. They are one diagnosis, because it will happen again. */
final class RepeatedTrouble {
    private static final int LISTED = 5;

    private final Map<Incident, Assessment> byIncident = new IdentityHashMap<>();

    /** @param nodes empty if it strikes whichever node leads the quorum */
    private record Pattern(CauseKind cause, List<Integer> nodes) {
    }

    private RepeatedTrouble(Analysis analysis) {
        Map<Pattern, List<Incident>> alike = new LinkedHashMap<>();
        for (Incident incident : analysis.unplanned()) {
            pattern(incident).ifPresent(pattern -> alike.computeIfAbsent(pattern, key -> new ArrayList<>()).add(incident));
        }
        alike.forEach((pattern, incidents) -> {
            if (incidents.size() > 1) {
                Assessment all = assess(Nodes.of(analysis), pattern, incidents);
                incidents.forEach(incident -> byIncident.put(incident, all));
            }
        });
    }

    /** What an incident has in common with others; empty if it stands alone. */
    static Optional<Assessment> of(Analysis analysis, Incident incident) {
        return Optional.ofNullable(analysis.derived(RepeatedTrouble.class, RepeatedTrouble::new).byIncident.get(incident));
    }

    private static Optional<Pattern> pattern(Incident incident) {
        List<Absence> absences = incident.absences();
        Blame blame = Blame.of(absences);
        boolean oneCause = !absences.isEmpty()
            && absences.stream().allMatch(absence -> absence.cause() == blame.kind() && !absence.isCausedByLeader());
        boolean stalls = absences.stream().allMatch(Absence::isStall);
        if (incident.lasts() || incident.mayLoseData() || !oneCause || !stalls && blame.kind() != CauseKind.KILLED) {
            return Optional.empty();
        }
        boolean ofLeader = stalls && absences.stream().allMatch(absence -> absence.lostTerm().isPresent());
        return Optional.of(new Pattern(blame.kind(), ofLeader ? List.of() : blame.nodes()));
    }

    /** Leaders that lost the lead for one cause, and are in no incident. */
    static Assessment ofLeaders(Nodes nodes, List<Absence> absences, Reachability reach) {
        Urgency urgency = switch (reach) {
            case BROKEN -> Urgency.AT_RISK;
            case NOT_SHOWN -> Urgency.UNCERTAIN;
            case RESTORED -> Urgency.OVER;
        };
        CauseKind cause = absences.get(0).cause();
        Assessment assessment = assess(nodes, urgency, new Pattern(cause, List.of()), absences, absences.size(),
            List.of(RootCause.own(RepeatedTrouble.class, absences)));
        if (reach != Reachability.RESTORED && absences.size() == 1) {
            assessment = assessment.needs(Action.of(Action.Type.FOLLOW_UP, assessment.nodes(), AbsenceWords.advice(cause)));
        }
        if (reach == Reachability.RESTORED) {
            return assessment;
        }
        return assessment.saying(assessment.summary() + " The files do not show whether the other nodes can reach "
            + (absences.size() == 1 ? "it" : nodes.name(assessment.nodes())) + " again.")
            .because("The node can look healthy even while a firewall blocks connections to it.");
    }

    private static Assessment assess(Nodes nodes, Pattern pattern, List<Incident> incidents) {
        List<Absence> absences = incidents.stream().flatMap(incident -> incident.absences().stream())
            .sorted(Comparator.comparingLong(Absence::from)).toList();
        boolean together = absences.stream().map(Absence::node).distinct().count() > 1 && !pattern.nodes().isEmpty();
        return assess(nodes, Urgency.OVER, pattern, absences, together ? incidents.size() : absences.size(),
            incidents.stream().map(RootCause::of).toList());
    }

    private static Assessment assess(Nodes nodes, Urgency urgency, Pattern pattern, List<Absence> absences, int times,
        List<RootCause> rootCause) {
        String who = pattern.nodes().isEmpty() ? "the active controller" : nodes.name(pattern.nodes());
        boolean once = absences.size() == 1 && pattern.nodes().isEmpty();
        String summary = once ? once(nodes, pattern, absences.get(0))
            : who + " " + verb(pattern) + " " + LogWords.times(times) + length(absences) + ".";
        Blame blame = Blame.of(absences);
        Assessment assessment = Assessment.of(urgency, rootCause, English.sentences(List.of(summary)))
            .as(Assessment.Role.CAUSE).at(absences.get(0).from()).about(blame.nodes()).blaming(blame)
            .because(once ? List.of() : List.of("It happened " + list(nodes, pattern, absences) + "."))
            .needs(times == 1 ? List.of() : absences.stream().map(AbsenceSteps::afterwards).distinct().toList());
        if (pattern.nodes().isEmpty()) {
            assessment = assessment.because((times == 1 ? "The" : "Each time, the") + " other voters stopped hearing from the "
                + "leader, and elected another one.");
        }
        return assessment.because(AbsenceWords.evidence(absences.get(0), nodes::name).stream().toList());
    }

    private static String once(Nodes nodes, Pattern pattern, Absence absence) {
        String length = absence.frozenFor().isPresent() ? " for " + TimeWords.lasted(absence.frozenFor().getAsLong()) : "";
        return nodes.name(List.of(absence.node())) + " " + verb(pattern) + length + " at " + TimeWords.second(absence.from())
            + " while leading the quorum.";
    }

    private static String verb(Pattern pattern) {
        String was = pattern.nodes().size() > 1 ? "were" : "was";
        return switch (pattern.cause()) {
            case KILLED -> was + " killed";
            case FROZEN -> "froze";
            case CUT_OFF -> was + " cut off from the other nodes";
            case SLOW_NETWORK -> "had timeouts on requests to the active controller";
            case OUT_OF_MEMORY -> "ran out of memory";
            default -> "froze or " + was + " cut off";
        };
    }

    private static String length(List<Absence> absences) {
        long[] known = absences.stream().flatMapToLong(absence -> absence.frozenFor().stream()).sorted().toArray();
        if (known.length < absences.size()) {
            return "";
        }
        String shortest = TimeWords.lasted(known[0]);
        String longest = TimeWords.lasted(known[known.length - 1]);
        if (!shortest.equals(longest)) {
            return ", for up to " + longest + " at a time";
        }
        return ", for " + longest + (known.length > 1 ? " each" : "");
    }

    private static String list(Nodes nodes, Pattern pattern, List<Absence> absences) {
        boolean ofOneNode = absences.stream().allMatch(absence -> pattern.nodes().equals(List.of(absence.node())));
        long first = absences.get(0).from();
        List<String> items = new ArrayList<>();
        for (Absence absence : absences.subList(0, Math.min(LISTED, absences.size()))) {
            String time = items.isEmpty() ? TimeWords.second(first) : TimeWords.second(absence.from(), first);
            items.add((ofOneNode ? "" : "to " + nodes.name(List.of(absence.node())) + " ")
                + (ofOneNode && !items.isEmpty() ? "again " : "") + (absence.isMissedLate() ? "no later than " : "at ") + time);
        }
        if (absences.size() > LISTED) {
            items.add(Names.count(absences.size() - (long) LISTED, "more time"));
        }
        return English.and(items);
    }
}
