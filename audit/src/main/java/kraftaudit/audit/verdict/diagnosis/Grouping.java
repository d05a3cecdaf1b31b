package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Assessment.Role;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.original.OriginalResult;
import kraftaudit.audit.verdict.diagnosis.RuleDefaults.Headline;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.health.Incident;

/** Groups the findings of a report by root cause, and ranks the groups. */
final class Grouping {
    private final AuditReport report;
    private final Map<Finding, ClusterReport> clusterOf = new IdentityHashMap<>();
    private final Map<Key, Group> groups = new LinkedHashMap<>();
    /** The first group of each finding that has one, by rule. */
    private final Map<RuleId, List<Map.Entry<Finding, Group>>> causes = new HashMap<>();
    private final Map<String, RulePage> pages = new HashMap<>();
    private final List<Finding> notes = new ArrayList<>();
    /** They wait until the pressing diagnoses are known. */
    private final List<Look> looks = new ArrayList<>();

    /** What only the original of a redacted copy showed. Nothing that the copy shows may absorb it. */
    private final List<Group> ofOriginal = new ArrayList<>();

    private record Look(Optional<ClusterReport> cluster, Group.Member member) {
    }

    /** @param cluster its index; -1 for the capture as a whole */
    private record Key(int cluster, RootCause rootCause) {
    }

    Grouping(AuditReport report) {
        this.report = report;
        report.clusters().forEach(cluster -> cluster.findings().forEach(finding -> clusterOf.put(finding, cluster)));
        // A cause stands before what it explains.
        report.findings().stream().filter(finding -> !OriginalResult.isRecorded(finding)).forEach(this::add);
        report.clusters().forEach(cluster -> FailedRules.of(report, cluster).ifPresent(failure -> add(cluster, failure)));
        OriginalResult.in(report.capture()).forEach(this::add);
    }

    private void add(OriginalResult result) {
        Group group = group(report.clusters().stream().filter(one -> one.clusterId().equals(result.clusterId())).findFirst()
            .or(() -> report.clusters().stream().findFirst()), result.assessment());
        group.add(new Group.Member(result.assessment(), Optional.empty()));
        report.findings().stream().filter(finding -> OriginalResult.isRecorded(finding)
            && finding.assessments().contains(result.assessment())).forEach(group::explain);
        ofOriginal.add(group);
    }

    /** Adds something that breaks no rule. */
    void add(ClusterReport cluster, Assessment assessment) {
        Group.Member member = new Group.Member(assessment, Optional.empty());
        if (assessment.isLook()) {
            looks.add(new Look(Optional.of(cluster), member));
        } else {
            group(Optional.of(cluster), assessment).add(member);
        }
    }

    /** Lets the account tell the outages that are over, and add what it knows about a quorum that does not work. */
    void retell(ClusterReport cluster) {
        List<Group> own = groups.values().stream().distinct()
            .filter(group -> group.cluster().orElse(null) == cluster && !ofOriginal.contains(group)).toList();
        List<Urgency> urgencies = own.stream().map(group -> group.lead().urgency()).toList();
        if (own.stream().anyMatch(Group::stopsQuorum) && Collections.disjoint(urgencies, Set.of(Urgency.ACT_NOW, Urgency.LOST))
            && own.stream().flatMap(group -> group.actions().stream()).noneMatch(action -> action.type() == Action.Type.HOLD)) {
            OngoingHalt.bySlowDisks(cluster.analysis()).ifPresent(halt -> add(cluster, halt));
        } else if (urgencies.contains(Urgency.AT_RISK) && !urgencies.contains(Urgency.DOWN)) {
            OngoingHalt.despiteLeaders(cluster.analysis()).ifPresent(halt -> add(cluster, halt));
        }
        Set<Group> others = own.stream().filter(Group::isPastFault).collect(Collectors.toCollection(LinkedHashSet::new));
        TimeIndex<Retelling> byTime = new TimeIndex<>();
        for (Retelling retelling : Retelling.of(cluster.analysis(), own)) {
            Group first = retelling.groups().getFirst();
            retelling.groups().stream().skip(1).forEach(other -> join(first, other));
            retelling.applyTo(first, cluster.analysis());
            retelling.groups().forEach(others::remove);
            byTime.add(retelling, retelling.account().time());
        }
        others.forEach(other -> other.time().ifPresent(time -> byTime.near(Interval.at(time))
            .forEach(retelling -> retelling.applyToOtherFault(other, cluster.analysis()))));
    }

    /**
     * Beside a pressing diagnosis or a doubt, a look adds no step, since a restart could then end the quorum. About a node with a
     * pressing diagnosis, or about a period in the past, it adds nothing.
     */
    void addLooks() {
        List<Group> pressing = groups.values().stream().filter(group -> group.lead().urgency().isPressing()).toList();
        boolean hadOutage = groups.values().stream().anyMatch(Group::isOutage);
        boolean isCalm = pressing.isEmpty() && groups.values().stream().noneMatch(Group::isDoubtBeyondComplaints);
        for (Look look : looks) {
            Assessment seen = look.member().assessment();
            boolean isPast = look.cluster().filter(one -> one.analysis().precedesTrouble()).isPresent();
            if (isPast || pressing.stream().anyMatch(group -> group.concerns(seen.nodes()))) {
                look.member().finding().ifPresent(notes::add);
            } else {
                boolean yields = hadOutage && look.member().finding().filter(one -> one.rule().family() == Family.N).isPresent();
                group(look.cluster(), seen)
                    .add(new Group.Member(isCalm && !yields ? seen : seen.withoutActions(), look.member().finding()));
            }
        }
    }

    List<Finding> notes() {
        return notes;
    }

    private Group group(Optional<ClusterReport> cluster, Assessment assessment) {
        int index = IntStream.range(0, report.clusters().size()).filter(i -> report.clusters().get(i) == cluster.orElse(null))
            .findFirst().orElse(-1);
        List<Key> keys = assessment.rootCauses().stream().map(root -> new Key(index, root)).toList();
        Group first = keys.stream().map(groups::get).filter(Objects::nonNull).findFirst().orElseGet(() -> new Group(cluster));
        for (Key key : keys) {
            Group other = groups.putIfAbsent(key, first);
            if (other != null && other != first) {
                join(first, other);
            }
        }
        return first;
    }

    private void join(Group kept, Group other) {
        kept.join(other);
        groups.replaceAll((key, group) -> group == other ? kept : group);
        causes.values().forEach(entries -> entries.replaceAll(
            entry -> entry.getValue() == other ? Map.entry(entry.getKey(), kept) : entry));
    }

    private Optional<ClusterReport> cluster(Finding finding) {
        return Optional.ofNullable(clusterOf.get(finding)).or(() -> report.clusters().stream()
            .filter(one -> one.cluster().copy(finding.where().copy()).isPresent()).findFirst())
            .or(() -> report.clusters().stream().findFirst()
                .filter(first -> report.clusters().stream().allMatch(other -> other.clusterId().equals(first.clusterId()))));
    }

    private void add(Finding finding) {
        Optional<ClusterReport> cluster = cluster(finding);
        List<Assessment> assessments = finding.assessments().isEmpty() ? byDefault(finding, cluster) : finding.assessments();
        Optional<Group> cause = finding.rule().explainedBy().stream().flatMap(id -> causes.getOrDefault(id, List.of()).stream())
            .filter(entry -> entry.getKey().where().mayExplain(finding.where())).map(Map.Entry::getValue)
            .filter(group -> group.cluster().isEmpty() || group.cluster().get() == cluster.orElse(null)).findFirst();
        if (assessments.stream().allMatch(Assessment::isLook)) {
            if (cause.isPresent()) {
                cause.get().explain(finding);
            } else if (assessments.isEmpty()) {
                notes.add(finding);
            } else {
                assessments.forEach(one -> looks.add(new Look(cluster, new Group.Member(one, Optional.of(finding)))));
            }
            return;
        }
        for (Assessment assessment : assessments) {
            Assessment worded = completed(assessment, finding);
            Optional<Group> under = cause.filter(any -> assessment.role() != Role.CAUSE_OF_ALL);
            Group group = under.orElseGet(() -> group(cluster, worded));
            group.add(new Group.Member(under.isPresent() ? consequence(worded, group) : worded, Optional.of(finding)));
            causes.computeIfAbsent(finding.key(), id -> new ArrayList<>()).add(Map.entry(finding, group));
        }
    }

    /** With the message of the finding and the cause of its rule, unless it has its own. */
    private Assessment completed(Assessment assessment, Finding finding) {
        Assessment worded = assessment.summary().isEmpty() ? assessment.saying(FindingWords.sentence(finding)) : assessment;
        CauseKind cause = finding.key().meaning().causeKind();
        return assessment.blame().isEmpty() && cause.isShown() ? worded.blaming(new Blame(cause, assessment.nodes())) : worded;
    }

    private RulePage page(Finding finding) {
        return pages.computeIfAbsent(finding.ruleId(), id -> RulePage.of(finding.rule()));
    }

    /** What is done about the cause deals with its consequence too, unless only the consequence forbids a start. */
    private static Assessment consequence(Assessment assessment, Group cause) {
        List<Action> planned = cause.actions();
        boolean held = planned.stream().anyMatch(action -> action.type().holdsBack());
        List<Action> actions = assessment.actions().stream()
            .filter(action -> planned.isEmpty() || !held && action.type().holdsBack()).toList();
        Role role = assessment.role() == Role.DETAIL ? Role.DETAIL : Role.CONSEQUENCE;
        return new Assessment(assessment.urgency(), assessment.rootCauses(), role, assessment.summary(), List.of(),
            assessment.time(), assessment.nodes(), assessment.partitions(), assessment.evidence(), actions, assessment.blame(),
            Optional.empty());
    }

    /** From {@link QuorumFaults}, or else from {@link RuleDefaults} and the rule's page. One diagnosis for each rule. */
    private List<Assessment> byDefault(Finding finding, Optional<ClusterReport> cluster) {
        Scene scene = new Scene(finding, cluster);
        Optional<Assessment> known = QuorumFaults.of(scene, !causes.containsKey(finding.key()));
        if (known.isPresent()) {
            return List.of(known.get());
        }
        Optional<Urgency> urgency = RuleDefaults.urgency(finding);
        if (urgency.isEmpty()) {
            return List.of();
        }
        RulePage page = page(finding);
        Optional<Headline> headline = RuleDefaults.headline(scene);
        Assessment assessment = Assessment.of(urgency.get(), finding.key().rootCause(),
            headline.map(Headline::summary).orElse("")).about(scene.node()).at(finding.where().timestamp().orElse(-1))
            .because(headline.map(Headline::evidence).orElse(List.of())).because(page.text().isEmpty() ? List.of()
            : List.of(scene.possibleCauses()));
        // Further paragraphs are for cases that the audit cannot tell apart.
        String advice = page.section("What to do").stream().findFirst().orElse("");
        if (finding.severity() == Severity.NOTE) {
            return List.of(assessment.as(Role.DETAIL));
        } else if (advice.isEmpty()) {
            return List.of(assessment);
        }
        Action.Type usual = RuleDefaults.action(scene.rule());
        if (finding.rule().family() == Family.F && usual.holdsBack() && isCrashedObserver(cluster, scene.node())) {
            return List.of(assessment.because("Only voters sync the metadata log, so a crash can take its end from a broker. The "
                + "broker fetches it again when it starts."));
        }
        if (usual.holdsBack() && scene.isInDeletedSegment()) {
            return List.of(assessment.because("Kafka does not read a .deleted segment again.").needs(Action.of(Action.Type.CHECK,
                scene.node(), "Copy the node again, and check its disk for errors.")));
        }
        boolean unfounded = usual.holdsBack() && !scene.isOfCurrentCopy();
        Action.Type type = unfounded ? Action.Type.CHECK : usual;
        Assessment advised = assessment.needs(Action.of(type, scene.node(), advice));
        return List.of(type == Action.Type.HOLD ? advised.needs(Action.REFETCH.on(scene.node())) : advised);
    }

    private static boolean isCrashedObserver(Optional<ClusterReport> cluster, List<Integer> ids) {
        if (cluster.isEmpty()) {
            return false;
        }
        Nodes nodes = Nodes.of(cluster.get().analysis());
        List<Integer> voters = nodes.quorum().voters();
        return !voters.isEmpty() && ids.stream().anyMatch(id -> !voters.contains(id) && nodes.liveness(id).mayHaveLostWrites());
    }

    /**
     * The most urgent first, but what may still be wrong before what is over.
     * Among equals a lost quorum comes first, then the worse incident, and otherwise the graver finding.
     * Of what is over, the causes stand before their consequences.
     */
    List<Group> ranked() {
        List<Group> all = MemberGroups.folded(groups.values().stream().distinct().filter(one -> !ofOriginal.contains(one))
            .toList());
        List<Group> ranked = new ArrayList<>(all);
        for (Group cause : all) {
            if (cause.lead().role() == Role.CAUSE_OF_ALL && ranked.contains(cause)) {
                List<Group> following = ranked.stream()
                    .filter(other -> other != cause && other.clusterId().equals(cause.clusterId())).toList();
                following.forEach(cause::absorb);
                ranked.removeAll(following);
            }
        }
        ranked.addAll(ofOriginal.stream().distinct().toList());
        Map<Incident, Integer> places = new IdentityHashMap<>();
        report.clusters().forEach(cluster -> cluster.analysis().unplanned().forEach(one -> places.put(one, places.size())));
        Map<Group, Urgency> urgencies = new HashMap<>();
        Map<Group, Integer> order = new HashMap<>();
        for (Group group : ranked) {
            Urgency urgency = group.lead().urgency();
            urgencies.put(group, StallCauses.isUntold(group, ranked) ? Urgency.DOWN : urgency);
            order.put(group, group.incident().map(places::get).orElse(urgency == Urgency.OVER ? Integer.MAX_VALUE : -1));
        }
        // A lost voter change explains the incident in which it happened, so it takes that place.
        Set<Group> lostChanges = ranked.stream().filter(group -> urgencies.get(group) == Urgency.OVER
            && group.leadingRule().equals(Optional.of(RuleId.V10))).collect(Collectors.toSet());
        for (Group lost : lostChanges) {
            places.keySet().stream().filter(incident -> isDuring(lost.lead(), incident))
                .forEach(incident -> order.merge(lost, places.get(incident), Math::min));
        }
        Set<Group> leading = ranked.stream().filter(group -> urgencies.get(group).isPressing() || group.isGraveDoubt())
            .collect(Collectors.toSet());
        // A look can explain a complaint, but nothing can be called up or down while the evidence is in doubt.
        boolean looksLead = ranked.stream().noneMatch(Group::isDoubtBeyondComplaints);
        boolean hadOutage = ranked.stream().anyMatch(Group::isOutage);
        ranked.sort(Comparator.comparing((Group group) -> !leading.contains(group))
            .thenComparing(group -> hadOutage && group.isNoteOnSettings())
            .thenComparing(group -> group.lead().isLook() != looksLead)
            .thenComparing(group -> group.lead().isLook() && group.actions().isEmpty())
            .thenComparing(urgencies::get)
            .thenComparing(group -> group.lead().rootCause() instanceof RootCause.Unreplicated)
            .thenComparing(group -> urgencies.get(group) == Urgency.OVER && group.lead().role() == Role.CONSEQUENCE)
            .thenComparing(group -> urgencies.get(group) == Urgency.DOWN && !group.stopsQuorum())
            .thenComparing(group -> urgencies.get(group) == Urgency.DOWN && group.isOnlyLoggedByNodesThatAreUp())
            .thenComparing(group -> urgencies.get(group) == Urgency.DOWN && group.isBehindFailedStart())
            .thenComparing(order::get).thenComparing(group -> !lostChanges.contains(group)));
        return outagesFirst(ranked);
    }

    /** A truncation stands behind the outage that caused it, and an old weakness of the settings behind the last outage. */
    private static List<Group> outagesFirst(List<Group> ranked) {
        for (Group later : List.copyOf(ranked)) {
            int place = ranked.indexOf(later);
            if (later.lead().urgency() == Urgency.UNCERTAIN) {
                IntStream.range(place, ranked.size()).filter(i -> later.isTruncationAfter(ranked.get(i))).findFirst()
                    .ifPresent(cause -> Collections.rotate(ranked.subList(place, cause + 1), -1));
            }
        }
        if (ranked.stream().anyMatch(Group::isWeakness)) {
            int end = 1 + IntStream.range(0, ranked.size()).filter(i -> ranked.get(i).isOutage()).max().orElse(-1);
            ranked.subList(0, end).sort(Comparator.comparing(Group::isWeakness));
        }
        return ranked;
    }

    private static boolean isDuring(Assessment assessment, Incident incident) {
        return assessment.time().stream().anyMatch(time -> incident.began() - Histories.OUTLIVED_MS <= time
            && time <= incident.until().timestamp());
    }
}
