package kraftaudit.audit.facts.account;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.facts.Factor;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.account.facts.VoterStep;
import kraftaudit.replay.account.facts.When;

/** The cause of an incident and what made it worse, as sentences. */
public record WhyWords(FaultWords faults, long named, long filesEnd) {
    /** Empty if the files do not show it. */
    public Optional<String> cause(List<Trigger> triggers) {
        return clause(triggers).map(IncidentWords::sentence);
    }

    private Optional<String> clause(List<Trigger> triggers) {
        List<Fault> own = new ArrayList<>();
        List<String> clauses = new ArrayList<>();
        for (Trigger trigger : triggers) {
            switch (trigger) {
                case Trigger.OfFault(Fault fault) -> own.add(fault);
                case Trigger.OfVoterChange(VoterStep change) -> clauses.add(at(When.at(change.time())) + ", "
                    + faults.clause(change) + ", and too few of the new voters acknowledged it");
            }
        }
        if (!own.isEmpty()) {
            clauses.add(dated(own));
        }
        return clauses.stream().reduce((first, second) -> first + ", and " + second);
    }

    private String dated(List<Fault> together) {
        return at(together.stream().map(fault -> fault.span().from()).reduce(When::orSooner).orElseThrow()) + ", "
            + faults.clause(together);
    }

    private String at(When when) {
        return SpanWords.at(when, named);
    }

    public String factor(Factor factor) {
        return IncidentWords.sentence(switch (factor) {
            case Factor.NoVoterToSpare(Fault away, When since) -> noneToSpare(away, since);
            case Factor.OtherVoterRemoved(VoterStep change) -> at(When.at(change.time())) + ", "
                + faults.nodes().brief(change.removed())
                + " was removed from the voters while another voter was away";
            case Factor.FewerVoters(VoterStep change) -> at(When.at(change.time())) + ", "
                + faults.nodes().brief(change.removed()) + " was removed from the voters, which left too few to spare";
            case Factor.NoReplicaToSpare(Fault away) -> dated(List.of(away)) + ", so the partitions had no replica to spare";
            case Factor.RolledTooEarly(Fault stopped, Fault earlier) -> tooEarly(stopped, earlier);
            case Factor.NobodyCouldFence(QuorumSpell spell, List<Trigger> triggers) -> "the quorum committed nothing "
                + SpanWords.length(spell.span(), filesEnd) + ", so nobody could fence a broker or shrink an ISR"
                + clause(triggers).map(why -> ". It stopped because, " + why).orElse("");
            case Factor.OtherFault(Fault fault) -> dated(List.of(fault));
        });
    }

    private String noneToSpare(Fault away, When since) {
        return dated(List.of(away)) + (since.equals(away.span().from()) ? ", which left no voter to spare"
            : ". No voter was left to spare from " + Times.second(since.latest(), named) + " on");
    }

    private String tooEarly(Fault stopped, Fault earlier) {
        return "the restarts went on too early: " + name(stopped) + " was stopped before " + name(earlier) + " was back"
            + (earlier.span().holdsAt(stopped.span().from().latest()) ? "" : " in sync");
    }

    private String name(Fault fault) {
        return faults.nodes().brief(fault.nodes());
    }
}
