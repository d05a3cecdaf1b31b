package kraftaudit.audit.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.record.Profile;

/** Applies the rules to the history of the clusters. */
public final class Audit {
    private Audit() {
    }

    /** Applies rules to a capture. */
    public static AuditReport audit(List<Rule> rules, CaptureInput whole) {
        List<ClusterReport> reports = whole.clusters().stream().map(cluster -> {
            ClusterInput input = new ClusterInput(cluster, whole);
            Analysis period = input.period();
            Optional<PeriodFilter> filter = period == period.whole() ? Optional.empty() : Optional.of(new PeriodFilter(period));
            List<RuleOutcome> outcomes = rules.stream().filter(r -> !r.onCapture())
                .map(r -> new RuleOutcome(r, onCluster(r, input, filter))).toList();
            return new ClusterReport(cluster, outcomes, findingsOf(outcomes),
                filter.map(PeriodFilter::reported).orElse(period), input.textLogs());
        }).toList();
        List<RuleOutcome> shared = rules.stream().filter(Rule::onCapture).map(r -> new RuleOutcome(r, onCapture(r, whole)))
            .toList();
        return new AuditReport(whole.capture(), whole.profile(), reports, shared, whole.files());
    }

    static Outcome onCluster(Rule rule, ClusterInput input, Optional<PeriodFilter> filter) {
        for (Need need : rule.needs()) {
            if (!need.isMet(input.cluster())) {
                return new Outcome.NotApplicable("needs " + need.thing());
            }
        }
        return guarded(rule, input.profile(), filter, verdict -> ((Check.OnCluster) rule.check()).check(input, verdict));
    }

    static Outcome onCapture(Rule rule, CaptureInput input) {
        for (Need need : rule.needs()) {
            if (input.clusters().stream().noneMatch(need::isMet)) {
                return new Outcome.NotApplicable("needs " + need.thing());
            }
        }
        return guarded(rule, input.profile(), Optional.empty(),
            verdict -> ((Check.OnCapture) rule.check()).check(input, verdict));
    }

    /** If one rule fails, the others still run. */
    private static Outcome guarded(Rule rule, Profile profile, Optional<PeriodFilter> filter, Consumer<Verdict> check) {
        Verdict verdict = new Verdict(rule, profile.tentative() && rule.needs().contains(Need.PROFILE), filter);
        try {
            check.accept(verdict);
        } catch (CancellationException cancelled) {
            throw cancelled;
        } catch (RuntimeException | StackOverflowError e) {
            StackTraceElement[] trace = e.getStackTrace();
            return new Outcome.Undecided("rule " + rule.id() + " itself failed: " + e
                + (trace.length > 0 ? " at " + trace[0] : ""), true);
        }
        return verdict.outcome();
    }

    /** All findings of these outcomes, root cause first. */
    static List<Finding> findingsOf(List<RuleOutcome> outcomes) {
        List<Finding> findings = new ArrayList<>();
        outcomes.forEach(outcome -> findings.addAll(outcome.findings()));
        return sorted(findings);
    }

    /**
     * Sorts the root cause first: by severity, then the rules that explain others, then by copy, file, position and rule.
     * Before each finding come the findings of the same copy that explain it, whatever their severity.
     */
    static List<Finding> sorted(List<Finding> findings) {
        List<Finding> bySeverity = bySeverity(findings);
        Map<RuleId, List<Finding>> byRule = new HashMap<>();
        bySeverity.forEach(f -> byRule.computeIfAbsent(f.key(), r -> new ArrayList<>()).add(f));
        // Equal findings are still separate findings.
        Set<Finding> done = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Finding> sorted = new ArrayList<>();
        bySeverity.forEach(f -> add(f, byRule, done, sorted));
        return List.copyOf(sorted);
    }

    /** This ends because explanations never form a circle, which a test checks. */
    private static void add(Finding finding, Map<RuleId, List<Finding>> byRule, Set<Finding> done, List<Finding> sorted) {
        if (!done.add(finding)) {
            return;
        }
        for (RuleId by : finding.rule().explainedBy()) {
            // One of many is enough as the cause.
            byRule.getOrDefault(by, List.of()).stream().filter(cause -> cause.where().mayExplain(finding.where())).findFirst()
                .ifPresent(cause -> add(cause, byRule, done, sorted));
        }
        sorted.add(finding);
    }

    /** How far a broken rule stands from the root of explanations: 0 if no other broken rule explains it. */
    private static int rank(Rule rule, Map<RuleId, Rule> broken) {
        return rule.explainedBy().stream().filter(broken::containsKey).mapToInt(by -> rank(broken.get(by), broken) + 1).max()
            .orElse(0);
    }

    private static List<Finding> bySeverity(List<Finding> findings) {
        Map<RuleId, Rule> broken = new HashMap<>();
        findings.forEach(finding -> broken.put(finding.key(), finding.rule()));
        Map<RuleId, Integer> ranks = new HashMap<>();
        broken.forEach((id, rule) -> ranks.put(id, rank(rule, broken)));
        return findings.stream().sorted(Comparator.comparing(Finding::severity)
            .thenComparingInt(f -> ranks.get(f.key()))
            .thenComparing(f -> f.where().copy())
            .thenComparing(f -> f.where().place().map(Place::file).orElse(""))
            .thenComparingLong(f -> f.where().place().map(Place::position).orElse(0L))
            .thenComparingLong(f -> f.where().offset().orElse(-1))
            .thenComparing(Finding::ruleId)).toList();
    }
}
