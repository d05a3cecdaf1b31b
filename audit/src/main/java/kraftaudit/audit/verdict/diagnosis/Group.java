package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.rules.AwayAtEnd;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Subject;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.health.Incident;

/** The assessments that share a root cause, on their way to becoming a diagnosis. */
final class Group {
    private static final int MOST_FACTORS = 3;

    private final Optional<ClusterReport> cluster;
    private final List<Member> members = new ArrayList<>();
    /** Findings that follow from the root cause and add nothing to it. */
    private final List<Finding> explained = new ArrayList<>();
    /** What the account says made it worse. */
    private final List<String> factors = new ArrayList<>();
    /** Null until it is needed, and again when the members change. */
    private Aftermath aftermath;

    /** @param finding empty for a doubt that breaks no rule */
    record Member(Assessment assessment, Optional<Finding> finding) {
        /** Whether both report one trouble, perhaps on different nodes. To be part of one outage is not enough for that. */
        boolean isLike(Member other) {
            if (!finding.map(Finding::key).equals(other.finding.map(Finding::key))) {
                return false;
            }
            if (ownRoots().isEmpty() && other.ownRoots().isEmpty()) {
                return assessment.blame().map(Blame::kind).equals(other.assessment.blame().map(Blame::kind));
            }
            return !Collections.disjoint(ownRoots(), other.ownRoots());
        }

        /** A node that cannot connect also affects its peers. */
        private boolean affects(List<Integer> nodes) {
            return !Collections.disjoint(assessment.nodes(), nodes)
                || finding.filter(one -> one.is(RuleId.N16)).isPresent();
        }

        /** A cause that is in doubt is not over, even if all that it has brought about is. */
        private Urgency rank() {
            boolean isOpenCause = assessment.urgency() == Urgency.UNCERTAIN && assessment.role() == Assessment.Role.CAUSE;
            return isOpenCause ? Urgency.OVER : assessment.urgency();
        }

        private List<RootCause> ownRoots() {
            return assessment.rootCauses().stream()
                .filter(root -> !(root instanceof RootCause.OfIncident) && root != Shared.NODES_DOWN).toList();
        }
    }

    Group(Optional<ClusterReport> cluster) {
        this.cluster = cluster;
    }

    Optional<ClusterReport> cluster() {
        return cluster;
    }

    String clusterId() {
        return cluster.map(ClusterReport::clusterId).orElse("");
    }

    void add(Member member) {
        members.add(member);
        aftermath = null;
    }

    void explain(Finding finding) {
        explained.add(finding);
    }

    /** Takes over everything of another group. */
    void join(Group other) {
        members.addAll(other.members);
        aftermath = null;
        explained.addAll(other.explained);
    }

    /** Takes over the findings of another group, but not its words or actions. */
    void absorb(Group other) {
        explained.addAll(other.findings());
    }

    /** Puts other words before those of its members, which then only add their findings, causes and steps. */
    void retell(Assessment lead, List<String> madeWorse) {
        factors.addAll(madeWorse);
        members.replaceAll(member -> new Member(member.assessment().as(Assessment.Role.DETAIL), member.finding()));
        add(new Member(lead, Optional.empty()));
    }

    /** Whether it is over, and only about an incident or a time in which commits were held up. */
    boolean isPastOutage() {
        return isPastFault() && times().findAny().isPresent();
    }

    /** Whether it is over, and only about the health of the cluster. */
    boolean isPastFault() {
        return members.stream().allMatch(member -> member.assessment().urgency() == Urgency.OVER)
            && findings().stream().allMatch(finding -> finding.rule().family() == Family.H && !finding.is(RuleId.H14));
    }

    /** Those of its incidents and its {@link #delays}. */
    Stream<Interval> times() {
        return Stream.concat(incidents().map(one -> new Interval(one.began(), one.until().timestamp())), delays());
    }

    /** The times in which commits were held up. */
    Stream<Interval> delays() {
        return members.stream().flatMap(member -> member.assessment().rootCauses().stream()).flatMap(root -> switch (root) {
            case RootCause.OfStall(Interval time) -> Stream.of(time);
            case RootCause.OfLateCommits(Interval time) -> Stream.of(time);
            case RootCause.Shared _, RootCause.OfRule _, RootCause.OfIncident _, RootCause.OfFault _, RootCause.Look _,
                RootCause.LossIn _, RootCause.Unreplicated _, RootCause.Own _, RootCause.OfAccount _ -> Stream.empty();
        });
    }

    /** Its sentences about the cause. Those about a delay of the commits only count if the account has no other cause. */
    List<String> groundsOf(IncidentAccount account) {
        boolean blamesChange = account.triggers().stream().anyMatch(Trigger.OfVoterChange.class::isInstance);
        return ranked().stream().map(Member::assessment)
            .filter(one -> blamesChange || !(one.rootCause() instanceof RootCause.OfStall))
            .filter(one -> account.triggers().isEmpty() || !(one.rootCause() instanceof RootCause.OfLateCommits))
            .map(one -> one.gist().orElse(one.why())).filter(why -> !why.isEmpty()).findFirst().orElse(List.of());
    }

    private List<Member> ranked() {
        return members.stream().sorted(Comparator.comparing(Member::rank)
            .thenComparing(member -> member.assessment().role())
            .thenComparing(member -> !(member.assessment().rootCause() instanceof RootCause.OfLateCommits))).toList();
    }

    Assessment lead() {
        return ranked().get(0).assessment();
    }

    /** Whether it is about a quorum that has no leader at the end. Nothing else can recover before that does. */
    boolean stopsQuorum() {
        return members.stream().filter(member -> member.assessment().urgency() == Urgency.DOWN)
            .flatMap(member -> member.finding().stream()).anyMatch(finding -> Subject.WORKING_QUORUM.includes(finding.key()));
    }

    /** Whether it has the diagnosis of the quorum's members. */
    boolean isOfMembers() {
        return members.stream().anyMatch(member -> member.assessment().rootCause() == Shared.MEMBERS);
    }

    /** A loss that only follows from an outage stands behind that outage, and leaves nothing else in doubt. */
    private boolean isOwnDoubt() {
        return lead().urgency() == Urgency.UNCERTAIN && !lead().rootCause().isUnseenLoss();
    }

    /** Whether it is a doubt that must not hide behind what is over: messages may be lost, or a fault may still go on. */
    boolean isGraveDoubt() {
        Assessment lead = lead();
        if (!isOwnDoubt()) {
            return false;
        }
        boolean ofMessages = !lead.partitions().isEmpty() && !(lead.rootCause() instanceof RootCause.OfIncident);
        boolean ofNode = leadingRule().filter(List.of(RuleId.E13, RuleId.H08)::contains).isPresent()
            || incident().stream().flatMap(incident -> incident.absences().stream()).anyMatch(Absence::lasts);
        boolean mayGoOn = lead.role() == Assessment.Role.CAUSE
            && (lead.rootCause() instanceof RootCause.OfIncident || lead.rootCause() instanceof RootCause.OfFault);
        return ofMessages || ofNode || mayGoOn || lead.rootCause() == Shared.PERIOD_NOT_EXAMINED;
    }

    /** Whether it leaves open what works. A look does not, and neither does a complaint of nodes that are up. */
    boolean isDoubtBeyondComplaints() {
        return isOwnDoubt() && !lead().isLook() && !isOnlyLoggedByNodesThatAreUp();
    }

    /** Such errors can be about another node, which is down. */
    boolean isOnlyLoggedByNodesThatAreUp() {
        boolean isOnlyLogged = !findings().isEmpty()
            && findings().stream().map(Finding::key).allMatch(Subject.TEXT_LOGS::includes);
        List<Integer> nodes = lead().nodes();
        return isOnlyLogged && !nodes.isEmpty()
            && cluster.filter(one -> ClusterEnd.of(one.analysis()).in(NodeEnd.State.UP).containsAll(nodes)).isPresent();
    }

    /** Whether it only says what would go wrong after a start that fails with another error. */
    boolean isBehindFailedStart() {
        boolean isForecast = !findings().isEmpty() && findings().stream().allMatch(one -> one.rule().family() == Family.N);
        return isForecast && !nodes().isEmpty()
            && cluster.filter(one -> ClusterEnd.of(one.analysis()).in(NodeEnd.State.FAILED_START).containsAll(nodes()))
                .isPresent();
    }

    /** Whether its headline is about one incident and nothing else. */
    boolean isOneIncident() {
        return lead().rootCauses().size() == 1 && lead().rootCause() instanceof RootCause.OfIncident;
    }

    Optional<Incident> incident() {
        return incidents().findFirst();
    }

    Stream<Incident> incidents() {
        return members.stream().flatMap(member -> member.assessment().incident().stream());
    }

    /** The rule of the finding that gives the headline, or else of its first finding. */
    Optional<RuleId> leadingRule() {
        return findings().stream().findFirst().map(finding -> finding.key());
    }

    List<Integer> nodes() {
        return members.stream().flatMap(member -> member.assessment().nodes().stream()).distinct().sorted().toList();
    }

    /** A diagnosis that names no node is about all of them. */
    boolean concerns(List<Integer> ids) {
        return nodes().isEmpty() || !Collections.disjoint(nodes(), ids);
    }

    List<Action> actions() {
        return ranked().stream().flatMap(member -> member.assessment().actions().stream()).toList();
    }

    List<Finding> findings() {
        Set<Finding> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        return Stream.concat(ranked().stream().flatMap(member -> member.finding().stream()), explained.stream())
            .filter(seen::add).toList();
    }

    /**
     * @param names  names some nodes of the cluster
     * @param groups all of the report, in their order
     */
    Diagnosis diagnosis(Function<List<Integer>, String> names, List<Group> groups) {
        List<Member> ranked = ranked();
        Assessment lead = ranked.get(0).assessment();
        List<Assessment> all = ranked.stream().map(Member::assessment).toList();
        List<Finding> findings = findings();
        List<String> partitions = all.stream().filter(one -> one.urgency() == lead.urgency())
            .flatMap(one -> one.partitions().stream()).distinct().toList();
        Blame blame = blame();
        Optional<String> suspect = suspectedSetting(groups).map(Assessment::summary);
        List<String> shortWhy = suspect.map(found -> List.of("This mistake in the settings may be the cause: " + found))
            .orElseGet(() -> Reasons.inShort(ranked));
        List<String> related = Reasons.related(ranked).stream().filter(other -> !suspect.equals(Optional.of(other))).toList();
        StallCauses stalls = StallCauses.of(this, groups);
        List<String> further = Stream.concat(factors.stream().limit(MOST_FACTORS),
            aftermath().stream().flatMap(one -> one.further(time()).stream())).toList();
        String summary = insteadOfAllClear(groups) + lead.summary() + more(ranked, names)
            + aftermath().filter(_ -> !isRetold()).flatMap(Aftermath::inSummary).map(sentence -> " " + sentence).orElse("");
        List<String> why = stalls.after(Stream.concat(Reasons.of(ranked).stream(), further.stream()).toList());
        return new Diagnosis(lead.urgency(), clusterId(), summary, why, time(), nodes(), partitions, evidence(blame), findings,
            incident(), blame.kind(), blame.nodes(), stalls.after(shortWhy),
            Stream.concat(further.stream(), related.stream()).toList(), lead.rootCause());
    }

    private boolean isRetold() {
        return lead().rootCauses().stream().anyMatch(RootCause.OfAccount.class::isInstance);
    }

    private Optional<Aftermath> aftermath() {
        if (aftermath == null && cluster.isPresent()) {
            aftermath = Aftermath.of(cluster.get().analysis(), ranked().stream().map(Member::assessment).toList());
        }
        return Optional.ofNullable(aftermath);
    }

    /** The sentence before the headline if that is only worth a look; otherwise empty. */
    private String insteadOfAllClear(List<Group> groups) {
        List<Group> certain = groups.stream().filter(group -> group.lead().rootCause() != Shared.RUNNING_OR_CRASHED).toList();
        if (!lead().isLook() || certain.get(0) != this) {
            return "";
        }
        long things = certain.stream().filter(group -> group.lead().urgency() == Urgency.UNCERTAIN).count();
        boolean isAnyStopped = !ClusterEnd.of(cluster.orElseThrow().analysis()).in(NodeEnd.State.DOWN).isEmpty();
        return "Nothing is known to " + (isAnyStopped ? "have failed" : "be down") + ", but " + Names.count(things, "thing")
            + Names.verb(things, "is", "are") + " worth a look. ";
    }

    private Optional<Grounds> grounds() {
        return cluster.map(report -> new Grounds(report.analysis().whole(), nodes()));
    }

    /** A wrong setting on the nodes of an ongoing problem that has no known cause of its own. */
    private Optional<Assessment> suspectedSetting(List<Group> groups) {
        Assessment lead = lead();
        boolean isOutage = lead.rootCause() instanceof RootCause.OfIncident || lead.rootCause() == Shared.NODES_DOWN;
        if (!lead.urgency().isPressing() || !isOutage || lead.blame().isPresent() || ownBlame().kind().isShown()) {
            return Optional.empty();
        }
        return Stream.concat(Stream.of(this), groups.stream()).filter(group -> group.clusterId().equals(clusterId()))
            .flatMap(group -> group.ranked().stream()).filter(other -> other.affects(nodes())).map(Member::assessment)
            .filter(other -> other.urgency().isPressing())
            .filter(other -> other.blame().filter(blame -> blame.kind() == CauseKind.SETTING).isPresent()).findFirst();
    }

    private List<String> evidence(Blame blame) {
        List<String> cited = Stream.concat(findings().stream().map(FindingWords::where),
            ranked().stream().flatMap(member -> member.assessment().evidence().stream()))
            .filter(place -> !place.isEmpty()).distinct().toList();
        if (!cited.isEmpty()) {
            return cited;
        }
        boolean isAboutSettings = blame.kind() == CauseKind.SETTING || leadingRule().equals(Optional.of(RuleId.N15));
        return grounds().map(state -> state.evidence(isAboutSettings)).orElse(List.of());
    }

    /** An outage begins with its first node, but a quorum is lost with its last. */
    OptionalLong time() {
        LongStream ofFinding = findings().stream().limit(1).flatMapToLong(first -> first.where().timestamp().stream());
        OptionalLong stated = LongStream.concat(lead().time().stream(), ofFinding.filter(Times::isTime)).findFirst();
        if (stated.isPresent() || lead().urgency() != Urgency.DOWN) {
            return stated;
        }
        LongStream down = grounds().stream().flatMapToLong(Grounds::downSince);
        return stopsQuorum() ? down.max() : down.min();
    }

    /** What its rules name; else why its nodes are down at the end, or why they were away during its incident. */
    Blame blame() {
        List<Assessment> all = ranked().stream().map(Member::assessment).toList();
        // What is over does not explain what lasts.
        List<Blame> named = all.stream().filter(one -> one.urgency() != Urgency.OVER || all.get(0).urgency() == Urgency.OVER)
            .flatMap(one -> one.blame().stream()).toList();
        Blame stated = Blame.first(named);
        if (cluster.isEmpty()) {
            return stated;
        }
        Blame own = ownBlame();
        if (!named.isEmpty()) {
            return stated.with(own);
        }
        boolean aboutMessages = all.get(0).urgency() == Urgency.ACT_NOW || all.get(0).urgency() == Urgency.LOST
            || all.get(0).rootCause() instanceof RootCause.LossIn;
        if (aboutMessages && down().isEmpty()) {
            return Histories.of(cluster.get().analysis()).election(all.get(0).partitions()).orElse(own);
        }
        return own;
    }

    private List<Integer> down() {
        return ranked().stream().map(Member::assessment).filter(one -> one.rootCauses().contains(Shared.NODES_DOWN))
            .flatMap(one -> one.nodes().stream()).distinct().toList();
    }

    /** What the histories of its nodes show, without its rules. */
    private Blame ownBlame() {
        Analysis analysis = cluster.orElseThrow().analysis();
        Histories histories = Histories.of(analysis);
        return down().isEmpty() ? incident().map(histories::blame).orElse(Blame.NONE)
            : histories.blame(new AwayAtEnd(analysis).inLoss(down()));
    }

    /** So that the summary alone shows how far the trouble goes: its other nodes, or how often the rule is broken. */
    private static String more(List<Member> ranked, Function<List<Integer>, String> names) {
        Member first = ranked.get(0);
        Assessment lead = first.assessment();
        List<Member> alike = ranked.stream().filter(member -> member.isLike(first)
            && member.assessment().urgency() == lead.urgency() && member.assessment().role() == lead.role()).toList();
        // A sentence that all members share is about the cluster, and singles out no node.
        List<Integer> others = alike.stream().map(Member::assessment).filter(one -> !one.summary().equals(lead.summary()))
            .flatMap(one -> one.nodes().stream())
            .filter(node -> !lead.nodes().contains(node)).distinct().sorted().toList();
        boolean onlyByRule = first.finding().map(finding -> List.of(finding.key().rootCause()))
            .equals(Optional.of(lead.rootCauses()));
        if (!others.isEmpty() && alike.size() == 2 && lead.urgency() == Urgency.LOST && !onlyByRule) {
            // A second loss is told in full, or it could be taken for one that the plan still prevents.
            return " " + alike.get(1).assessment().summary();
        }
        if (!others.isEmpty()) {
            boolean same = !onlyByRule
                || alike.stream().flatMap(member -> member.finding().stream()).map(Finding::found).distinct().count() <= 1;
            Urgency tense = lead.isLook() ? Urgency.AT_RISK : lead.urgency();
            return " " + IncidentWords.sentence(alsoOn(names.apply(others), others.size(), tense, same));
        }
        long further = alike.stream().flatMap(member -> member.finding().stream()).mapToLong(Finding::count).sum() - 1;
        return further > 0 && onlyByRule ? " The same problem occurs in " + Names.count(further, "more place") + "." : "";
    }

    private static String alsoOn(String nodes, int count, Urgency urgency, boolean same) {
        if (!same) {
            return nodes + Names.verb(count, "has", "have") + " a similar problem";
        }
        return switch (urgency) {
            case ACT_NOW -> "the same goes for " + nodes;
            case DOWN, AT_RISK -> nodes + Names.verb(count, "has", "have") + " the same problem";
            case LOST, OVER, UNCERTAIN -> nodes + " had a similar problem";
        };
    }

    /** Whether it is only a remark on the settings, of which nothing shows that it does harm. */
    boolean isNoteOnSettings() {
        return lead().isLook() && !findings().isEmpty() && findings().stream().allMatch(one -> one.rule().family() == Family.N);
    }

    /** Whether it is only about settings that let some clients fail, and that are not new. */
    boolean isWeakness() {
        return lead().urgency() == Urgency.AT_RISK && !actions().isEmpty()
            && actions().stream().allMatch(action -> action.purpose() instanceof Purpose.ForClients);
    }

    /** Whether it is only the truncation with which a former leader of partitions came back from an incident of another group. */
    boolean isTruncationAfter(Group other) {
        return lead().urgency() == Urgency.UNCERTAIN && !lead().partitions().isEmpty() && other != this
            && leadingRule().equals(Optional.of(RuleId.H10)) && other.incidents().flatMap(one -> one.absences().stream())
                .anyMatch(away -> nodes().contains(away.node()) && time().stream().anyMatch(time ->
                    away.extent().overlaps(new Interval(time - Absences.FENCED_WITHIN_MS, time))));
    }

    /** Whether something is down, or an incident stopped clients or the quorum. */
    boolean isOutage() {
        return lead().urgency().compareTo(Urgency.DOWN) <= 0 || isRetold()
            || aftermath().filter(Aftermath::stoppedWork).isPresent();
    }
}
