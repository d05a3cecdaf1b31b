package kraftaudit.audit.rules.catalogue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.lineage.BreakIncidents;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Lineage;

/** Reports each break as one finding. Where current copies are on both sides, the rules about those copies give the advice. */
public final class BreakFindings {
    private static final String SUBJECT = "the metadata log";

    private BreakFindings() {
    }

    /** @param period only the breaks in it are reported, and one that leaves the present open */
    public static void report(Analysis period, Verdict verdict) {
        Lineage lineage = period.lineage();
        for (Break event : lineage.breaks().reversed()) {
            boolean hidesPresent = lineage.doubt().equals(Optional.of(event));
            boolean isLeftToOthers = event.basis() == Break.Basis.CURRENT_COPIES && event.isCertain();
            if (!isLeftToOthers && (hidesPresent || isHeldByMember(event, period) || event.isIn(period.times()))) {
                Assessment assessment = assess(event, period.whole(), hidesPresent);
                boolean isViolation = event.isCertain() && assessment.urgency() != Urgency.OVER;
                Severity lesser = hidesPresent ? Severity.IRREGULAR : Severity.NOTE;
                verdict.broken(isViolation ? Severity.VIOLATION : lesser, Where.nowhere(), SUBJECT, "one history",
                    BreakWords.name(event) + ": " + BreakWords.evidence(event), List.of(assessment));
            }
        }
    }

    private static boolean isHeldByMember(Break event, Analysis analysis) {
        return event.isUnfinished() && event.hasHolderIn(analysis.cluster());
    }

    public static boolean isAboutBreak(Finding finding) {
        return finding.is(RuleId.R03) && finding.subject().equals(SUBJECT);
    }

    /** For a rule that sees the copies on both sides of a break. Its assessment joins the diagnosis of the break. */
    public static Assessment about(Break event, Urgency urgency) {
        return Assessment.of(urgency, rootOf(event), BreakWords.sentence(event))
            .as(Assessment.Role.CAUSE).at(event.time()).about(event.nodes());
    }

    public static RootCause rootOf(Break event) {
        return RootCause.own(BreakFindings.class, event);
    }

    private static Assessment assess(Break event, Analysis analysis, boolean hidesPresent) {
        Assessment assessment = about(event, urgency(event, analysis, hidesPresent)).blaming(blame(event))
            .shownBy(event.sources()).joining(analysis.unplanned().stream()
                .filter(incident -> BreakIncidents.isReturnFrom(event, incident)).map(RootCause::of).toList());
        String evidence = "Evidence: " + BreakWords.evidence(event) + ".";
        if (event.basis() == Break.Basis.UNORDERED_COPIES) {
            return assessment.as(Assessment.Role.CAUSE_OF_ALL)
                .because("The files do not show which of the two logs is in use now, or whether both are.").because(evidence)
                .needs(Action.of(Action.Type.CHECK, "Do not stop or start any node because of these files. Copy all controllers "
                    + "of the cluster that you mean again, and audit those copies by themselves.")).needs(Action.COMPARE_SIDES);
        }
        List<String> why = new ArrayList<>(UndoneChanges.sentences(event, analysis));
        if (!event.holders().isEmpty()) {
            why.add(stillHeld(event));
        }
        assessment = assessment.because(why).because(evidence);
        if (event.doubt() == Break.Doubt.NOT_STARTED) {
            String search = event.basis() != Break.Basis.TEXT_LOG ? ""
                : "add the brokers' log directories and any later backup, which can have the lost records. Then ";
            return assessment.as(Assessment.Role.CAUSE_OF_ALL).needs(Action.HOLD_ALL)
                .needs(Action.of(Action.Type.CHECK, "If you ran `collect` on an old copy or a backup, repeat the audit without "
                    + "that archive. Otherwise, " + search + "choose the log to go on with. This command compares the copies, "
                    + "and `kraft-audit recover --from=COPY --plan` shows the steps and the loss for each.").tool("compare", ""));
        }
        List<Integer> unseen = brokersDownSince(event, analysis);
        if (assessment.urgency() == Urgency.LOST && !unseen.isEmpty()) {
            assessment = assessment.needs(Action.of(Action.Type.HOLD, unseen, "Do not start Kafka before you have repeated the "
                + "audit with the node's log directories. They can hold the lost metadata, and the messages of lost topics."));
        }
        if (!event.isCertain() || hidesPresent || !event.during().hasEnd()) {
            Action.Type type = assessment.urgency() == Urgency.UNCERTAIN ? Action.Type.FOLLOW_UP : Action.Type.CHECK;
            return assessment.needs(Action.of(type, "Copy all controllers again, with their server.log from that "
                + "time, and repeat the audit with the old and the new copies."));
        }
        boolean hasOwnAdvice = SecondLogs.family(analysis).flatMap(one -> one.quorum().replacedBy().stream())
            .anyMatch(event::equals);
        if (assessment.urgency() == Urgency.OVER || !event.kind().isSuccession() || hasOwnAdvice) {
            return assessment;
        }
        if (isHeldByMember(event, analysis)) {
            if (analysis.cluster().series().current().stream().noneMatch(CopyDates::isDisk)) {
                assessment = assessment.needs(Action.of(Action.Type.CHECK, "Copy the log directories of all nodes, and repeat "
                    + "the audit with them. A collected folder does not show what is on a disk now."));
            }
            return assessment.needs(Action.HOLD_ALL).needs(Action.COMPARE_SIDES).needs(LostBranches.chosen(analysis, event));
        }
        if (event.basis() == Break.Basis.TEXT_LOG && Generations.lostTail(event, analysis.cluster()).isEmpty()) {
            Nodes nodes = Nodes.of(analysis);
            boolean hasBrokers = !nodes.brokers().isEmpty() && nodes.examined().containsAll(nodes.brokers());
            return assessment.needs(Action.of(Action.Type.CHECK, "Add " + (hasBrokers ? "" : "the brokers' log directories and ")
                + "any earlier copies to the audit. They may still have the lost records."));
        }
        String since = event.fork().filter(fork -> fork.keptTime() > 0)
            .map(fork -> "--since " + Instant.ofEpochMilli(fork.keptTime() + 1) + " ").orElse("");
        return assessment.needs(Action.of(Action.Type.CHECK, "Keep the earlier copies. List the changes of the lost log, and "
            + "repeat those that you still need.")
            .tool("changes", since + "--until " + Instant.ofEpochMilli(event.during().last() - 1)));
    }

    public static String stillHeld(Break event) {
        return "The earlier log is still on " + Names.nodes("node", event.holders()) + ". Do not start such a node before you "
            + "have copied it, because Kafka can discard those records.";
    }

    /** The brokers that went down with a restore or a wipe, or never joined the later log, and that were not examined. */
    private static List<Integer> brokersDownSince(Break event, Analysis analysis) {
        Nodes nodes = Nodes.of(analysis);
        Stream<Integer> down = ClusterEnd.of(analysis).nodes().stream()
            .filter(node -> node.state() != NodeEnd.State.UP)
            .filter(node -> node.since() <= event.time() + BreakIncidents.FENCED_WITHIN_MS).map(NodeEnd::id)
            .filter(id -> nodes.brokers().contains(id) && nodes.liveness(id).mayBeDown());
        Stream<Integer> unknown = analysis.generations().stream()
            .filter(one -> Generations.of(one).endedBy().equals(Optional.of(event)))
            .flatMap(lost -> Nodes.of(lost).brokers().stream())
            .filter(id -> !nodes.brokers().contains(id) && SecondLogs.family(analysis).skip(1)
                .allMatch(other -> other.cluster().series().of(id).isEmpty()));
        return Stream.concat(down, unknown).filter(id -> event.kind().isSuccession() && !nodes.examined().contains(id)).toList();
    }

    private static Urgency urgency(Break event, Analysis analysis, boolean hidesPresent) {
        if (event.doubt() == Break.Doubt.NOT_STARTED) {
            return Urgency.ACT_NOW;
        }
        if (!event.isCertain() || event.basis() == Break.Basis.UNORDERED_COPIES || !event.during().hasEnd()) {
            return hidesPresent || event.isCertain() ? Urgency.AT_RISK : Urgency.UNCERTAIN;
        }
        if (event.kind().isSuccession()) {
            return event.fork().filter(Break.Fork::byRecovery).isPresent() ? Urgency.OVER : Urgency.LOST;
        }
        return UndoneChanges.by(event, analysis).isEmpty() ? Urgency.OVER : Urgency.LOST;
    }

    public static Blame blame(Break event) {
        return switch (event.isCertain() ? event.cause() : Break.Kind.RESTORE_OR_WIPE) {
            case RESTORE -> new Blame(CauseKind.DISK_RESTORED, event.nodes());
            case WIPE -> new Blame(CauseKind.DISK_REPLACED, event.nodes());
            default -> Blame.NONE;
        };
    }
}
