package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Reachability;
import kraftaudit.replay.account.nodes.Rhythm;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.textlog.LogLine;

/** Faults that are over. Those with the same cause on the same nodes are one diagnosis, because it will happen again. */
final class RepeatedTrouble {
    private static final int LISTED = 5;
    /** Fewer occasions have no rhythm. */
    private static final int SERIES = 3;

    private final Map<RootCause, Assessment> byRoot = new HashMap<>();

    /**
     * @param nodes empty if it strikes whichever node leads the quorum
     * @param reach whether the others can reach those again
     */
    private record Pattern(CauseKind cause, List<Integer> nodes, Reachability reach) {
        static Pattern of(List<Absence> faults, Reachability reach) {
            Blame blame = Blame.of(faults);
            boolean ofLeader = faults.stream().allMatch(fault -> fault.isStall() && fault.lostTerm().isPresent());
            return new Pattern(blame.kind(), ofLeader ? List.of() : blame.nodes(), reach);
        }

        /** With only the nodes that some of its occasions struck. */
        Pattern on(List<Occasion> occasions) {
            Blame struck = Blame.of(occasions.stream().flatMap(occasion -> occasion.faults().stream()).toList());
            return nodes.isEmpty() ? this : new Pattern(cause, struck.nodes(), reach);
        }
    }

    /** An incident, or a fault that is in none. */
    private record Occasion(RootCause root, List<Absence> faults) {

        boolean hasOutage() {
            return root instanceof RootCause.OfIncident whole && whole.incident().episodes().stream()
                .anyMatch(episode -> episode.isOutage() || episode.type() == Episode.Type.NO_QUORUM_LEADER);
        }
    }

    /** The whole history decides whether a series is over, and only the occasions of the period are told. */
    private RepeatedTrouble(Analysis period) {
        Analysis analysis = period.whole();
        Map<Pattern, List<Occasion>> alike = new LinkedHashMap<>();
        for (Incident incident : analysis.unplanned()) {
            if (canRepeat(incident)) {
                alike.computeIfAbsent(Pattern.of(incident.absences(), Reachability.RESTORED), key -> new ArrayList<>())
                    .add(new Occasion(RootCause.of(incident), incident.absences()));
            }
        }
        for (Absence fault : unrecorded(analysis)) {
            alike.computeIfAbsent(Pattern.of(List.of(fault), analysis.absences().reach(fault)),
                key -> new ArrayList<>()).add(new Occasion(new RootCause.OfFault(fault), List.of(fault)));
        }
        joinKillsInTurn(alike);
        Set<RootCause> chosen = Stream.concat(period.unplanned().stream().map(RootCause::of),
            unrecorded(period).stream().map(RootCause.OfFault::new)).collect(Collectors.toSet());
        alike.forEach((pattern, series) -> {
            List<Occasion> occasions = series.stream().filter(occasion -> chosen.contains(occasion.root())).toList();
            boolean isOneIncident = occasions.size() == 1 && occasions.get(0).root() instanceof RootCause.OfIncident;
            boolean mayGoOn = mayGoOn(analysis, series);
            if (!occasions.isEmpty() && (!isOneIncident || mayGoOn)) {
                Assessment all = assess(analysis, pattern.on(occasions), occasions, mayGoOn);
                occasions.forEach(occasion -> byRoot.put(occasion.root(), all));
            }
        });
    }

    /** Harmless kills of one node after another point to one limit or probe that all of them have. */
    private static void joinKillsInTurn(Map<Pattern, List<Occasion>> alike) {
        List<Pattern> kills = alike.keySet().stream()
            .filter(pattern -> pattern.cause() == CauseKind.KILLED && pattern.nodes().size() == 1)
            .filter(pattern -> alike.get(pattern).stream().noneMatch(Occasion::hasOutage)).toList();
        if (kills.size() >= SERIES) {
            List<Integer> nodes = kills.stream().map(pattern -> pattern.nodes().get(0)).distinct().sorted().toList();
            List<Occasion> all = alike.computeIfAbsent(new Pattern(CauseKind.KILLED, nodes, Reachability.RESTORED),
                key -> new ArrayList<>());
            kills.forEach(pattern -> all.addAll(alike.remove(pattern)));
        }
    }

    /** Those that are over, and that neither a record nor a logged error tells. */
    private static List<Absence> unrecorded(Analysis analysis) {
        return Histories.of(analysis).chronicle().unrecorded().stream().filter(fault -> !fault.lasts() && !fault.isStated())
            .filter(fault -> Histories.of(analysis).interval(fault).overlaps(analysis.times())).toList();
    }

    /** The diagnosis that an incident has in common with other trouble; empty if it stands alone. */
    static Optional<Assessment> of(Analysis analysis, RootCause root) {
        return Optional.ofNullable(analysis.derivedForPeriod(RepeatedTrouble.class, RepeatedTrouble::new).byRoot.get(root));
    }

    /** Reports some of the faults that are in no incident. */
    static void report(Analysis analysis, Predicate<Absence> wanted, Verdict verdict) {
        Function<Absence, Assessment> series = fault -> of(analysis, new RootCause.OfFault(fault)).orElseThrow();
        // The first root cause stands for a series, because hashing all of a crash loop's for each fault takes quadratic time.
        Map<RootCause, List<Absence>> alike = unrecorded(analysis).stream().filter(wanted).collect(Collectors.groupingBy(
            fault -> series.apply(fault).rootCauses().get(0), LinkedHashMap::new, Collectors.toList()));
        alike.values().forEach(faults -> {
            Assessment assessment = series.apply(faults.get(0));
            Where first = new Where("", OptionalLong.empty(), OptionalInt.empty(), OptionalLong.of(faults.get(0).from()),
                Optional.empty(), false);
            verdict.brokenDuring(Histories.of(analysis).interval(faults.get(0)), Severity.NOTE, first,
                String.join(", ", AbsenceWords.clauses(faults)), List.of(assessment));
        });
    }

    private static boolean canRepeat(Incident incident) {
        List<Absence> absences = incident.absences();
        CauseKind kind = Blame.of(absences).kind();
        boolean oneCause = !absences.isEmpty()
            && absences.stream().allMatch(absence -> absence.cause() == kind && !absence.isCausedByLeader());
        boolean stalls = absences.stream().allMatch(Absence::isStall);
        return !incident.lasts() && !incident.mayLoseData() && oneCause && (stalls || kind == CauseKind.KILLED);
    }

    private static Assessment assess(Analysis analysis, Pattern pattern, List<Occasion> occasions, boolean mayGoOn) {
        Nodes nodes = Nodes.of(analysis);
        List<Absence> absences = occasions.stream().flatMap(occasion -> occasion.faults().stream())
            .sorted(Comparator.comparingLong(Absence::from)).toList();
        boolean inTurn = pattern.nodes().size() > 1
            && occasions.stream().anyMatch(occasion -> Blame.of(occasion.faults()).nodes().size() == 1);
        int times = pattern.nodes().size() > 1 && !inTurn ? occasions.size() : absences.size();
        String who = pattern.nodes().isEmpty() ? "the active controller" : nodes.name(pattern.nodes());
        String summary = times == 1 ? once(nodes, pattern, absences.get(0))
            : who + " " + verb(pattern) + " " + LogWords.times(times) + (inTurn ? " in total" : "") + length(absences) + ".";
        Urgency urgency = switch (pattern.reach()) {
            case BROKEN -> Urgency.AT_RISK;
            case NOT_SHOWN -> Urgency.UNCERTAIN;
            case RESTORED -> mayGoOn ? Urgency.UNCERTAIN : Urgency.OVER;
        };
        Blame blame = Blame.of(absences);
        Assessment assessment = Assessment.of(urgency, occasions.stream().map(Occasion::root).toList(),
                English.sentences(List.of(summary)))
            .joining(absences.stream().flatMap(fault -> Histories.of(analysis).stormsOf(fault).stream()).map(RootCause::of)
                .toList())
            .as(Assessment.Role.CAUSE).at(absences.get(0).from()).about(blame.nodes()).blaming(blame)
            .shownBy(absences.stream().flatMap(fault -> fault.line().stream()).limit(LISTED).map(LogLine::toString).toList())
            .because(times == 1 ? List.of() : List.of("It happened " + list(nodes, pattern, absences) + "."))
            .needs(times == 1 && urgency == Urgency.OVER ? List.of()
                : absences.stream().map(AbsenceSteps::afterwards).distinct().toList());
        if (pattern.nodes().isEmpty()) {
            assessment = assessment.because((times == 1 ? "The" : "Each time, the") + " other voters stopped hearing from the "
                + "leader, and elected another one.");
        }
        assessment = assessment.because(AbsenceWords.evidence(absences.get(0), nodes::name));
        if (urgency == Urgency.OVER) {
            boolean isNamedByOutage = times == 1 && absences.stream().allMatch(Histories.of(analysis)::stoppedQuorum);
            return isNamedByOutage ? assessment.as(Assessment.Role.DETAIL) : assessment;
        }
        if (pattern.reach() == Reachability.RESTORED) {
            return assessment.saying(assessment.summary() + " The files end too soon to show that this has stopped.");
        }
        return assessment.saying(assessment.summary() + " The files do not show whether the other nodes can reach "
                + (times == 1 ? "it" : nodes.name(blame.nodes())) + " again.");
    }

    /** Whether the files end before a series has shown that it is over. */
    private static boolean mayGoOn(Analysis analysis, List<Occasion> occasions) {
        List<Absence> all = occasions.stream().flatMap(occasion -> occasion.faults().stream())
            .sorted(Comparator.comparingLong(Absence::from)).toList();
        // Nodes that are struck together count once.
        long[] onsets = IntStream.range(0, all.size()).filter(i -> i == 0 || !all.get(i).beginsWith(all.get(i - 1)))
            .mapToLong(i -> all.get(i).from()).toArray();
        if (onsets.length < SERIES) {
            return false;
        }
        long latest = onsets[onsets.length - 1];
        long interval = (latest - onsets[onsets.length - SERIES]) / (SERIES - 1);
        return !Rhythm.hasEnded(interval, analysis.last().timestamp() - latest);
    }

    private static String once(Nodes nodes, Pattern pattern, Absence absence) {
        String length = absence.frozenFor().isPresent() ? " for " + Times.lasted(absence.frozenFor().getAsLong()) : "";
        boolean struckSeveral = pattern.nodes().size() > 1;
        boolean struckLeader = pattern.nodes().isEmpty();
        String who = nodes.name(struckSeveral ? pattern.nodes() : List.of(absence.node()));
        String what = absence.isHeldBack() ? AbsenceWords.HELD_BACK : verb(pattern);
        String when = (absence.isMissedLate() ? " at or before " : " at ") + Times.second(absence.from());
        return who + " " + what + length + (struckSeveral ? ", the first" : "") + when
            + (struckLeader ? " while leading the quorum." : ".");
    }

    private static String verb(Pattern pattern) {
        String was = pattern.nodes().size() > 1 ? "were" : "was";
        return switch (pattern.cause()) {
            case KILLED -> was + " killed";
            case POWER_LOSS -> "lost power";
            case DISK_RESTORED -> "seems to have restarted from an older copy of the data";
            case FROZEN -> "froze";
            case CUT_OFF -> was + " cut off from the other nodes";
            case SLOW_NETWORK -> "had timeouts on requests to the active controller";
            case OUT_OF_MEMORY -> "ran out of memory";
            default -> "lost contact with the quorum";
        };
    }

    private static String length(List<Absence> absences) {
        long[] known = absences.stream().flatMapToLong(absence -> absence.frozenFor().stream()).sorted().toArray();
        if (known.length < absences.size()) {
            return "";
        }
        String shortest = Times.lasted(known[0]);
        String longest = Times.lasted(known[known.length - 1]);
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
            String time = items.isEmpty() ? Times.second(first) : Times.second(absence.from(), first);
            items.add((ofOneNode ? "" : "to " + nodes.name(List.of(absence.node())) + " ")
                + (ofOneNode && !items.isEmpty() ? "again " : "") + (absence.isMissedLate() ? "no later than " : "at ") + time);
        }
        if (absences.size() > LISTED) {
            items.add(Names.count(absences.size() - (long) LISTED, "more time"));
        }
        return English.and(items);
    }
}
