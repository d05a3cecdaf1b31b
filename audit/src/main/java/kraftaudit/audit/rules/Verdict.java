package kraftaudit.audit.rules;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.replay.account.nodes.Interval;

/** Collects what a rule sees. Findings come before doubts, and doubts before "not applicable". */
public final class Verdict {
    /** One cause, such as a gap, may leave many things undecided. The first few are enough to show it. */
    private static final int DOUBTS_SHOWN = 3;
    private static final Pattern END_OF_CLAUSE = Pattern.compile(";|$");

    /** Most findings kept, since a manipulated log can have one in every batch. */
    static final int FINDINGS_KEPT = 1000;

    private final Rule rule;
    private final boolean tentative;
    private final Optional<PeriodFilter> filter;
    private final List<Finding> findings = new ArrayList<>();
    private final Set<String> doubts = new LinkedHashSet<>();
    private final Set<String> absences = new LinkedHashSet<>();
    private String otherwise = "";
    private long examined;
    /** Of the findings that are not kept, the first of each severity, and how many there are. */
    private final Map<Severity, Finding> firstOfMore = new EnumMap<>(Severity.class);
    private final Map<Severity, Long> more = new EnumMap<>(Severity.class);
    private final Map<Severity, List<Assessment>> assessmentsOfMore = new EnumMap<>(Severity.class);

    /**
     * @param tentative whether the rule depends on a profile that no release follows yet; then no finding is worse than
     *                  IRREGULAR
     */
    Verdict(Rule rule, boolean tentative, Optional<PeriodFilter> filter) {
        this.filter = filter;
        this.rule = rule;
        this.tentative = tentative;
    }

    /** One thing was checked. */
    public void examined() {
        examined(1);
    }

    /** This many things were checked. */
    public void examined(long count) {
        examined += count;
    }

    /** A finding with the rule's own severity. */
    public void broken(Where where, String subject, String expected, String found) {
        broken(rule.severity(), where, subject, expected, found);
    }

    /** A finding with its own severity. */
    public void broken(Severity severity, Where where, String subject, String expected, String found) {
        broken(severity, where, subject, expected, found, List.of());
    }

    /** A finding with what the rule knows about its urgency, its root cause and the actions that it needs. */
    public void broken(Severity severity, Where where, String subject, String expected, String found,
        List<Assessment> assessments) {
        add(finding(severity, where, subject, expected, found, assessments, List.of()), Optional.empty());
    }

    /** A finding that has no place in the files. */
    public void broken(Severity severity, String found, Assessment assessment) {
        broken(severity, Where.nowhere(), "", "", found, List.of(assessment));
    }

    /** A finding about a fault that was present for some time. */
    public void brokenDuring(Interval time, Severity severity, Where where, String found, List<Assessment> assessments) {
        add(finding(severity, where, "", "", found, assessments, List.of()), Optional.of(time));
    }

    /** A finding with the rule's own severity, whose subject names some nodes. */
    public void brokenBy(List<Integer> nodes, Where where, String subject, String expected, String found) {
        add(finding(rule.severity(), where, subject, expected, found, List.of(), nodes), Optional.empty());
    }

    private Finding finding(Severity severity, Where where, String subject, String expected, String found,
        List<Assessment> assessments, List<Integer> nodes) {
        Severity capped = tentative && severity.atLeast(Severity.IRREGULAR) ? Severity.IRREGULAR : severity;
        String words = tentative ? END_OF_CLAUSE.matcher(found).replaceFirst(" (provisional)$0") : found;
        return new Finding(rule, capped, where, subject, expected, words, 1, assessments, nodes);
    }

    private void add(Finding finding, Optional<Interval> time) {
        if (filter.isPresent() && !filter.get().keeps(finding, time)) {
            return;
        }
        if (findings.size() < FINDINGS_KEPT) {
            findings.add(finding);
            return;
        }
        firstOfMore.putIfAbsent(finding.severity(), finding);
        more.merge(finding.severity(), 1L, Long::sum);
        assessmentsOfMore.computeIfAbsent(finding.severity(), key -> new ArrayList<>()).addAll(finding.assessments());
    }

    /** Something that the files do not decide. */
    public void undecided(String why) {
        doubts.add(why);
    }

    /** Why the rule does not apply. This only counts if nothing at all was checked. */
    public void notApplicable(String why) {
        absences.add(why);
    }

    /** Why the rule does not apply, if it gives no other reason. */
    public void otherwise(String why) {
        otherwise = why;
    }

    Outcome outcome() {
        String doubt = doubts.stream().limit(DOUBTS_SHOWN).collect(Collectors.joining("; "))
            + (doubts.size() > DOUBTS_SHOWN ? "; and " + (doubts.size() - DOUBTS_SHOWN) + " more of this kind" : "");
        more.forEach((severity, count) -> {
            Finding first = firstOfMore.get(severity);
            findings.add(new Finding(rule, severity, first.where(), first.subject(), first.expected(),
                first.found() + (count > 1 ? "; and " + (count - 1) + " more findings of this rule, none of them more severe"
                    : ""), count,
                assessmentsOfMore.get(severity), first.nodes()));
        });
        more.clear();
        if (!findings.isEmpty()) {
            return new Outcome.Broken(findings, examined, doubt);
        }
        if (!doubts.isEmpty()) {
            return new Outcome.Undecided(doubt, false);
        }
        String absence = absences.isEmpty() ? otherwise : String.join("; ", absences);
        return examined == 0 && !absence.isEmpty() ? new Outcome.NotApplicable(absence) : new Outcome.Held(examined);
    }
}
