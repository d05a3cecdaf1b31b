package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.account.Tells;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.health.Incident;

/**
 * A past outage in the words of the account. The rules each see one source, so they can report one outage several times, and
 * date it by the record in which Kafka noticed it. Their findings and steps are kept.
 *
 * @param groups those that it takes in. The first one has the cause, if any has
 * @param cause  empty if the rules name none
 */
record Retelling(IncidentAccount account, List<Group> groups, Optional<Blame> cause) {
    private static final Set<Incident.Type> OUTAGES = EnumSet.of(Incident.Type.PARTITIONS_OFFLINE, Incident.Type.BELOW_MIN_ISR,
        Incident.Type.NO_QUORUM_LEADER, Incident.Type.BROKERS_DOWN, Incident.Type.VOTERS_BEHIND,
        Incident.Type.REPLICAS_OUT_OF_SYNC);
    private static final Map<CauseKind, NodeState> STATES =
        Map.of(CauseKind.KILLED, NodeState.DEAD, CauseKind.FROZEN, NodeState.FROZEN, CauseKind.CUT_OFF, NodeState.CUT_OFF);

    /** @param groups those of one cluster */
    static List<Retelling> of(Analysis analysis, List<Group> groups) {
        List<Group> past = groups.stream().filter(Group::isPastOutage).toList();
        if (past.isEmpty()) {
            return List.of();
        }
        List<IncidentAccount> accounts = Accounts.incidents(analysis).stream().filter(Retelling::isOutage).toList();
        TimeIndex<IncidentAccount> byTime = new TimeIndex<>();
        accounts.forEach(account -> byTime.add(account, account.time()));
        Map<IncidentAccount, List<Group>> told = new IdentityHashMap<>();
        for (Group group : past) {
            group.times().flatMap(byTime::near).filter(account -> tells(new Tells(account), group)).findFirst()
                .ifPresent(account -> told.computeIfAbsent(account, _ -> new ArrayList<>()).add(group));
        }
        return accounts.stream().filter(told::containsKey).flatMap(account -> of(account, told.get(account)).stream()).toList();
    }

    /** Losses, faults of replication and stated errors have diagnoses of their own, which say more. */
    private static boolean isOutage(IncidentAccount account) {
        return Accounts.didHarm(account) && !account.span().lasts() && !new Tells(account).hasStatedReason()
            && Accounts.ofReplication(account).isEmpty() && !Accounts.mayLoseCommitted(account);
    }

    private static boolean tells(Tells tells, Group group) {
        return group.incidents().allMatch(incident -> OUTAGES.contains(incident.type()) && tells.recorded(incident))
            && group.delays().allMatch(tells::delay);
    }

    /**
     * It takes a cause that the rules name too. Where they name none, it takes a delay of the commits, or an outage of partitions
     * that they ascribe to the same nodes.
     */
    private static Optional<Retelling> of(IncidentAccount account, List<Group> told) {
        List<Fault> causes = Trigger.faults(account.triggers());
        List<Integer> culprits = causes.stream().flatMap(fault -> fault.nodes().stream()).distinct().sorted().toList();
        // The rules also blame a node that failed in the same way, where the account has that as a factor.
        List<Integer> failed = account.faults().stream().flatMap(fault -> fault.nodes().stream()).toList();
        Optional<Blame> cause = told.stream().filter(group -> causes.stream().anyMatch(fault -> isAbout(group, fault)))
            .map(Group::blame)
            .filter(blame -> blame.nodes().containsAll(culprits) && failed.containsAll(blame.nodes())).findFirst();
        List<Group> taken = told.stream().filter(group -> !group.blame().kind().isShown()
                || cause.filter(group.blame()::equals).isPresent())
            .sorted(Comparator.comparing(group -> !group.blame().kind().isShown())).toList();
        boolean isAgreed = cause.isPresent() || taken.stream().flatMap(Group::delays).findAny().isPresent()
            || !account.impact().isEmpty() && taken.stream().anyMatch(group -> group.lead().nodes().equals(culprits));
        // A delay that nothing else went with is already told whole, with its longest wait.
        boolean saysMore = !account.triggers().isEmpty() || taken.size() > 1;
        return isAgreed && saysMore ? Optional.of(new Retelling(account, taken, cause)) : Optional.empty();
    }

    /** A node can fail twice in one incident. */
    private static boolean isAbout(Group group, Fault fault) {
        NodeState state = STATES.get(group.blame().kind());
        return state != null && fault.states().contains(state) && group.time().stream()
            .anyMatch(time -> fault.span().from().widened(Absences.FENCED_WITHIN_MS).overlaps(When.at(time)));
    }

    /** Gives the joined group its words. */
    void applyTo(Group joined, Analysis analysis) {
        When began = Trigger.faults(account.triggers()).stream().map(fault -> fault.span().from()).reduce(When::orSooner)
            .orElse(account.span().from());
        Assessment lead = lead(joined, began, PostMortem.summary(account, analysis));
        joined.retell(cause.map(lead::blaming).orElse(lead), PostMortem.factors(account, analysis));
    }

    /**
     * Each diagnosis has one cause, so another fault of the outage keeps its group, and gets the account's words there. A group
     * that also tells of a stall, or of a node that failed several times, says more than those.
     */
    void applyToOtherFault(Group other, Analysis analysis) {
        List<Fault> ofNode = Accounts.of(analysis).faults().stream()
            .filter(fault -> !fault.mayBeOrderly() && fault.nodes().equals(other.blame().nodes())).limit(2).toList();
        if (ofNode.size() != 1 || other.delays().findAny().isPresent()) {
            return;
        }
        Fault fault = ofNode.getFirst();
        if (isAbout(other, fault) && account.faults().contains(fault) && !Trigger.faults(account.triggers()).contains(fault)) {
            other.retell(lead(other, fault.span().from(), PostMortem.summary(fault, account, analysis)).blaming(other.blame()),
                List.of());
        }
    }

    /** A vague start leaves a group the time that its rules found. */
    private Assessment lead(Group group, When began, String summary) {
        return Assessment.of(Urgency.OVER, new RootCause.OfAccount(account.time()), summary).as(Assessment.Role.CAUSE)
            .about(group.lead().nodes()).at(SpanWords.isExact(began) ? SpanWords.listed(began) : group.time().orElse(-1))
            .because(group.groundsOf(account));
    }
}
