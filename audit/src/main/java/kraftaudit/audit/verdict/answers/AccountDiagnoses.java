package kraftaudit.audit.verdict.answers;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Chronology;
import kraftaudit.audit.facts.account.LostWords;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.history.Accounts;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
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
        return Accounts.incidents(analysis).stream()
            .flatMap(incident -> Stream.concat(loss(incident, analysis).stream(), replication(incident, analysis).stream()))
            .toList();
    }

    /** The rules about elections and truncations report the loss of committed messages. */
    private static Optional<Assessment> loss(IncidentAccount incident, Analysis analysis) {
        List<Loss> losses = Accounts.acknowledgedByLeader(incident);
        return LostWords.worst(losses)
            .map(clause -> Assessment
                .of(Urgency.LOST, new RootCause.Unreplicated(incident.time().first()), IncidentWords.sentence(clause))
                .at(losses.getFirst().time())
                .affecting(losses.stream().flatMap(loss -> loss.partitions().stream()).distinct().toList())
                .about(losses.stream().mapToInt(loss -> loss.leader().orElseThrow()).distinct().sorted().boxed().toList())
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

    private static Optional<Assessment> replication(IncidentAccount incident, Analysis analysis) {
        return Accounts.ofReplication(incident).map(fault -> {
            List<RootCause> recorded =
                analysis.unplanned().stream().filter(one -> Accounts.replaces(incident, one)).map(RootCause::of).toList();
            boolean lasts = incident.partitions().stream().anyMatch(spell -> spell.span().lasts());
            Urgency urgency = lasts ? Urgency.DOWN : fault.span().lasts() ? Urgency.AT_RISK : Urgency.OVER;
            return Assessment
                .of(urgency,
                    Stream.concat(recorded.stream(), Stream.of(RootCause.own(AccountDiagnoses.class, incident.time()))).toList(),
                    PostMortem.cause(incident, analysis).orElseThrow() + " " + PostMortem.headline(incident, analysis))
                .at(SpanWords.listed(fault.span().from())).about(fault.nodes())
                .blaming(new Blame(CauseKind.NOT_SHOWN, fault.nodes()))
                .affecting(incident.impact().stream().flatMap(topic -> topic.partitions().stream()).map(Entity::name).toList())
                .because("All links that failed have this broker in common. It kept its heartbeats, so it was not fenced.")
                .shownBy(List.of(Chronology.source(fault.evidence())))
                .needs(Action.of(fault.span().lasts() ? Action.Type.CHECK : Action.Type.FOLLOW_UP, fault.nodes(),
                    "Check the network between this broker and the others, on the listener for replication, and its load."));
        });
    }
}
