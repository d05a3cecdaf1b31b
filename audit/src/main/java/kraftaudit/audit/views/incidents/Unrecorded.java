package kraftaudit.audit.views.incidents;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.BriefContacts;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.account.Unnoticed;
import kraftaudit.audit.facts.account.UnnoticedWords;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.nodes.QuorumEnd;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.StatedCause;
import kraftaudit.audit.facts.trouble.Stories;
import kraftaudit.audit.facts.trouble.Troubles;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.AwayAtEnd;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Chronicle;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.WrongAddress;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;

/**
 * A fault that left no record, so that it is in no incident or passes for routine.
 *
 * @param nodes  those that it struck; none if it is about the whole quorum
 * @param event  a clause on what happened
 * @param felt   a clause on what clients felt
 */
public record Unrecorded(Blame blame, List<Integer> nodes, Interval during, boolean lasts, String event, Optional<String> felt) {
    Unrecorded(Blame blame, List<Integer> nodes, Interval during, boolean lasts, String event) {
        this(blame, nodes, during, lasts, event, Optional.empty());
    }

    public String clause() {
        return event + felt.map(words -> "; " + words).orElse("");
    }

    /**
     * The times when a node was away, the errors that it logged if their cause is known or they need action, and the nodes that
     * are down for no known fault. Only those that overlap the period of the analysis.
     */
    public static List<Unrecorded> of(Analysis analysis) {
        Nodes nodes = Nodes.of(analysis);
        Chronicle chronicle = Histories.of(analysis).chronicle();
        Stream<Unrecorded> away = chronicle.unrecorded().stream().filter(fault -> !fault.isCausedByLeader())
            .filter(fault -> !analysis.absences().endedWithRemoval(fault) || !Histories.of(analysis).stoppedQuorum(fault))
            .map(fault -> new Unrecorded(fault.blame(), List.of(fault.node()), Histories.of(analysis).interval(fault),
                fault.lasts(),
                StatedCause.error(fault).map(StatedCause::words).orElseGet(() -> AbsenceWords.dated(fault, nodes::name))
                    + (analysis.absences().endedWithRemoval(fault) ? ", and was later removed from the voters" : ""),
                felt(fault, analysis)));
        Stream<Unrecorded> logged = Troubles.of(analysis).stream().filter(trouble -> standsAlone(trouble, chronicle))
            .filter(trouble -> !LogTrouble.isOutdated(analysis.cluster(), trouble.node()))
            .map(trouble -> new Unrecorded(trouble.blame(), List.of(trouble.node().nodeId().getAsInt()),
                Troubles.interval(trouble, analysis), trouble.lasts(),
                Stories.of(trouble, nodes.name(List.of(trouble.node().nodeId().getAsInt()))).clause()));
        Stream<Unrecorded> down = ClusterEnd.of(analysis).nodes().stream().filter(new AwayAtEnd(analysis)::isDownUnnoticed)
            .map(end -> new Unrecorded(new Blame(end.cause(), List.of(end.id())), List.of(end.id()), Interval.since(end.since()),
                true, nodes.name(List.of(end.id())) + " is down at the end"));
        Stream<Unrecorded> brief = BriefContacts.of(analysis).stream().map(lost ->
            new Unrecorded(Blame.NONE, List.of(lost.node()), lost.extent(), false,
                BriefContacts.clause(lost), felt(lost, analysis)));
        return Stream.of(away, brief, logged, down).flatMap(faults -> faults)
                .filter(fault -> fault.during.overlaps(analysis.times()))
            .toList();
    }

    /** An incident that only the account has. */
    static Unrecorded of(IncidentAccount incident, Analysis analysis) {
        Span span = incident.span();
        long from = SpanWords.listed(span.from());
        return new Unrecorded(Blame.NONE,
            incident.faults().stream().flatMap(fault -> fault.nodes().stream()).distinct().sorted().toList(),
            span.lasts() ? Interval.since(from) : new Interval(from, Math.max(from, SpanWords.listed(span.end()))), span.lasts(),
            PostMortem.summary(incident, analysis));
    }

    private static boolean standsAlone(LogTrouble trouble, Chronicle chronicle) {
        if (trouble.missing().filter(WrongAddress.class::isInstance).isPresent()) {
            return true;
        }
        CauseKind kind = trouble.blame().kind();
        boolean isError = trouble.endings().isEmpty() && trouble.missing().isEmpty() && !trouble.mayBeForged()
            && (trouble.lasts() || trouble.ended().isPresent());
        boolean needsAction = trouble.kind() == LogTrouble.Kind.DOWN || trouble.isDestructive();
        Predicate<Absence> isSame = fault -> trouble.tells(fault) || trouble.blame().nodes().contains(fault.node())
            && (fault.lasts() && trouble.lasts() || fault.family() == kind && fault.covers(trouble.began().millis()));
        return (needsAction && !trouble.mayBeForged() || isError && kind.isShown()) && trouble.node().nodeId().isPresent()
            && chronicle.faults().stream().noneMatch(isSame);
    }

    /** The faults {@link #of} the nodes, and one for a quorum that is lost at the end. */
    static List<Unrecorded> withQuorum(Analysis analysis) {
        List<Unrecorded> faults = new ArrayList<>(of(analysis));
        if (Generations.of(analysis).endedBy().isPresent()) {
            return faults.stream().filter(fault -> !fault.lasts()).distinct().toList();
        }
        Interval afterLog = Interval.since(analysis.last().timestamp());
        List<Integer> asking = Members.of(analysis).askingInVain();
        if (Members.of(analysis).waitingLeader().isPresent()) {
            // A stall is an incident by itself.
            if (ChangeVerdicts.ongoingStall(analysis.quorum()).isEmpty() && afterLog.overlaps(analysis.times())) {
                faults.add(new Unrecorded(Blame.NONE, List.of(), afterLog, true, "the leader cannot commit anything at the end"));
            }
            return faults.stream().distinct().toList();
        }
        if ((QuorumEnd.of(analysis).isLeaderless() || asking.isEmpty() && Members.of(analysis).hasLostQuorum())
            && afterLog.overlaps(analysis.times())) {
            List<Integer> removed = Members.of(analysis).concerned(Concern.Type.REMOVAL_TOOK_MAJORITY);
            String why = removed.isEmpty() ? "" : ": removing " + Members.of(analysis).name(removed) + " took its majority away";
            faults.add(new Unrecorded(Blame.NONE, List.of(), afterLog, true, "the quorum has no leader at the end" + why));
        } else if (!asking.isEmpty() && afterLog.overlaps(analysis.times())) {
            faults.add(new Unrecorded(Blame.NONE, List.of(), afterLog, true,
                Nodes.of(analysis).name(asking) + " cannot find or elect a leader at the end"));
        }
        return faults.stream().distinct().toList();
    }

    /** When it began, in milliseconds since 1970; negative if that is unknown. */
    public long time() {
        return Math.max(-1, during.first());
    }

    /** Whether it lasts, and an assessment says what its nodes or the quorum need. */
    boolean isAssessedBy(Assessment assessment) {
        boolean isOpen = assessment.urgency() == Urgency.DOWN || assessment.urgency() == Urgency.AT_RISK;
        return lasts && isOpen && (nodes.isEmpty() || !Collections.disjoint(nodes, assessment.nodes()));
    }

    private static Optional<String> felt(Absence fault, Analysis analysis) {
        return UnnoticedWords.clause(Unnoticed.of(List.of(fault), analysis));
    }
}
