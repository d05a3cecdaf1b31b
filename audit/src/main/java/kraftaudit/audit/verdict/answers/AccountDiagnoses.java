package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.Chronology;
import kraftaudit.audit.facts.account.LostWords;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.state.Entity;

/** Makes a diagnosis of what only the account knows: messages that a replaced leader lost, and faults of replication. */
final class AccountDiagnoses {
    private static final int NAMED = 3;

    private AccountDiagnoses() {
    }

    static List<Assessment> of(Analysis analysis) {
        List<IncidentAccount> all = Accounts.incidents(analysis);
        List<Assessment> found = new ArrayList<>(all.stream().flatMap(incident -> loss(incident, analysis).stream()).toList());
        possibleLoss(all, analysis).ifPresent(found::add);
        List<IncidentAccount> brief = new ArrayList<>();
        for (IncidentAccount incident : all.stream().filter(one -> Accounts.ofReplication(one).isPresent()).toList()) {
            if (recorded(incident, analysis).isEmpty() && !cause(incident).span().lasts()) {
                brief.add(incident);
            } else {
                found.add(replication(incident, analysis));
            }
        }
        // Beside a recorded incident, their step would only distract from its own.
        brief.stream().findFirst().map(worst -> withOthers(replication(worst, analysis), brief, analysis))
            .map(folded -> analysis.unplanned().isEmpty() ? folded : folded.withoutActions()).ifPresent(found::add);
        return found;
    }

    /** A follower can fall behind every day, so the past ones that left every partition enough replicas share a diagnosis. */
    private static Assessment withOthers(Assessment worst, List<IncidentAccount> all, Analysis analysis) {
        List<Integer> brokers =
            all.stream().skip(1).flatMap(incident -> cause(incident).nodes().stream()).distinct().sorted().toList();
        return all.size() == 1 ? worst : worst.saying(worst.summary() + " That happened "
            + Names.count(all.size() - 1L, "more time") + ", to " + Nodes.of(analysis).brief(brokers) + ".");
    }

    private static Fault cause(IncidentAccount ofReplication) {
        return Accounts.ofReplication(ofReplication).orElseThrow();
    }

    private static List<RootCause> recorded(IncidentAccount incident, Analysis analysis) {
        return analysis.unplanned().stream().filter(one -> Accounts.replaces(incident, one)).map(RootCause::of).toList();
    }

    /** The rules about elections and truncations report the loss of committed messages. */
    private static Optional<Assessment> loss(IncidentAccount incident, Analysis analysis) {
        List<Loss> losses = Accounts.acknowledgedByLeader(incident);
        return LostWords.worst(losses)
            .map(clause -> Assessment
                .of(Urgency.LOST, new RootCause.Unreplicated(incident.time().first()), IncidentWords.sentence(clause))
                .at(losses.getFirst().time())
                .affecting(losses.stream().flatMap(loss -> loss.partitions().stream()).distinct().toList())
                .about(Loss.leadersOf(losses))
                .because(PostMortem.cause(incident, analysis))
                .because("Its last writes were discarded: "
                    + losses.stream().limit(NAMED).map(LostWords::range).collect(Collectors.joining("; "))
                    + (losses.size() > NAMED ? "; and " + (losses.size() - NAMED) + " more." : "."))
                .because(LostWords.meaning(losses))
                .shownBy(losses.stream().limit(NAMED).map(loss -> Chronology.source(loss.evidence())).toList())
                .needs(Action
                    .of(Action.Type.FOLLOW_UP,
                        "If the producers of these partitions use acks=1, send those messages again. "
                            + "Use acks=all for messages that have to survive a change of leader.")
                    .tool("incidents", "--details")));
    }

    /**
     * A replaced leader discards its last writes when it comes back, and only its text log shows that. Without that log, the
     * report must not read as if nothing had been lost. All such incidents share one diagnosis.
     */
    private static Optional<Assessment> possibleLoss(List<IncidentAccount> all, Analysis analysis) {
        List<Loss> losses = all.stream().flatMap(incident -> incident.losses().stream()).filter(Loss::mayHaveCostMessages)
            .sorted(Comparator.comparingLong(Loss::time)).toList();
        if (losses.isEmpty()) {
            return Optional.empty();
        }
        LostWords words = new LostWords(Nodes.of(analysis), -1);
        return Optional.of(Assessment
            .of(Urgency.UNCERTAIN, RootCause.Shared.UNSEEN_TRUNCATIONS, IncidentWords.sentence(LostWords.possible(losses)))
            .at(losses.getFirst().time()).about(Loss.leadersOf(losses))
            .affecting(losses.stream().flatMap(loss -> loss.partitions().stream()).distinct().toList())
            .because(words.whyUnknown(losses))
            .shownBy(losses.stream().limit(NAMED).map(loss -> Chronology.source(loss.evidence())).toList()));
    }

    private static Assessment replication(IncidentAccount incident, Analysis analysis) {
        Fault fault = cause(incident);
        boolean isOutage = incident.partitions().stream().anyMatch(spell -> spell.isCertain() && spell.span().lasts());
        Urgency urgency = isOutage ? Urgency.DOWN : fault.span().lasts() ? Urgency.AT_RISK : Urgency.OVER;
        List<RootCause> roots = new ArrayList<>(recorded(incident, analysis));
        roots.add(new RootCause.OfAccount(incident.time()));
        String summary = PostMortem.cause(incident, analysis).orElseThrow() + " " + PostMortem.headline(incident, analysis);
        Action check = Action.of(isOutage ? Action.Type.CHECK : Action.Type.FOLLOW_UP, fault.nodes(),
            fault.isOfLink() ? "Check the load of both brokers, and the network between them on the listener for replication."
                : "Check this broker's load, and the network to the other brokers on the listener for replication.");
        return Assessment.of(urgency, roots, summary).at(SpanWords.listed(fault.span().from())).about(fault.nodes())
            .blaming(new Blame(CauseKind.NOT_SHOWN, fault.nodes()))
            .affecting(incident.impact().stream().flatMap(topic -> topic.partitions().stream()).map(Entity::name).toList())
            .because(fault.isOfLink() ? "Only this link failed, so the files do not show which end was at fault."
                : "All links that failed have this broker in common. It kept its heartbeats, so it was not fenced.")
            .shownBy(List.of(Chronology.source(fault.evidence()))).needs(check);
    }
}
