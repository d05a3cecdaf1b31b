package kraftaudit.audit.views.incidents;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.Chronology;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.Account;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Factor;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.account.facts.VoterStep;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.state.Entity;

/**
 * The account of a cluster in JSON. Every fact has an interval for each of its ends, a basis and a source.
 *
 * @param links     the times when two nodes lost contact, and nothing shows which was at fault
 * @param losses    the worst first
 * @param incidents the worst first
 */
public record AccountDocument(List<NodeFact> nodes, List<LinkFact> links, List<QuorumFact> quorum, List<PartitionFact> partitions,
                              List<LossFact> losses, List<IncidentSummary> incidents) {
    /** The interval in which something happened. A bound is null if it is unknown. */
    public record Between(Optional<String> earliest, Optional<String> latest) {
        static Between of(When when) {
            return new Between(Times.iso(when.earliest()), Times.iso(when.latest()));
        }

        static Optional<Between> endOf(Span span) {
            return span.until().map(Between::of);
        }
    }

    /**
     * @param states the truth is one of these
     * @param reason what a line of its text log or its disk states
     * @param peers  the nodes that it did not reach
     * @param until  when it worked again; null if the files end before that
     * @param rule   by which an INFERRED fact follows from its source
     */
    public record NodeFact(int node, List<NodeState> states, Optional<String> reason, List<Integer> peers, Between from,
                           Optional<Between> until, Evidence.Basis basis, String source, Optional<Inference> rule) {
        static NodeFact of(Fault fault) {
            Evidence evidence = fault.evidence();
            return new NodeFact(fault.nodes().getFirst(), List.copyOf(fault.states()), fault.reason().map(Enum::name),
                Stream.concat(fault.reach().controllers().stream(), fault.reach().brokers().stream()).distinct().sorted()
                    .toList(),
                Between.of(fault.span().from()), Between.endOf(fault.span()), evidence.basis(), Chronology.source(evidence),
                evidence.rule());
        }
    }

    public record LinkFact(List<Integer> nodes, Between from, Optional<Between> until, Evidence.Basis basis, String source,
                           Optional<Inference> rule) {
        static LinkFact of(Fault fault) {
            return new LinkFact(fault.nodes(), Between.of(fault.span().from()), Between.endOf(fault.span()),
                fault.evidence().basis(), Chronology.source(fault.evidence()), fault.evidence().rule());
        }
    }

    public record QuorumFact(QuorumSpell.State state, Between from, Optional<Between> until, Evidence.Basis basis, String source,
                             Optional<Inference> rule) {
        static QuorumFact of(QuorumSpell spell) {
            return new QuorumFact(spell.state(), Between.of(spell.span().from()), Between.endOf(spell.span()),
                spell.evidence().basis(), Chronology.source(spell.evidence()), spell.evidence().rule());
        }
    }

    /**
     * A time in which some partitions took no writes with acks=all.
     *
     * @param certain false if clients and followers may still have reached the broker
     * @param routine whether it is what an orderly restart does to partitions without a replica to spare
     */
    public record PartitionFact(List<String> partitions, PartitionSpell.State state, boolean certain, boolean routine,
                                Between from, Optional<Between> until, Evidence.Basis basis, String source,
                                Optional<Inference> rule) {
        static PartitionFact of(PartitionSpell spell) {
            return new PartitionFact(spell.partitions().stream().map(Entity::name).toList(), spell.state(), spell.isCertain(),
                spell.isRoutine(), Between.of(spell.span().from()), Between.endOf(spell.span()), spell.evidence().basis(),
                Chronology.source(spell.evidence()), spell.evidence().rule());
        }
    }

    /**
     * @param partitions one if it is certain; none for the metadata log
     * @param certain   false if the loss is only possible
     * @param count     of offsets; null if it is not known
     * @param leader    the node under which they were written
     * @param committedAtLeast how many of the offsets were certainly committed, if that is only a part of them
     */
    public record LossFact(List<String> partitions, Loss.Kind kind, boolean certain, OptionalLong firstOffset,
                           OptionalLong lastOffset, OptionalLong count, OptionalInt leader, Between written, Evidence.Basis basis,
                           String source, Optional<Inference> rule, OptionalLong committedAtLeast) {
        static LossFact of(Loss loss) {
            return new LossFact(loss.partitions(), loss.kind(), loss.isCertain(), loss.first(), loss.last(), loss.count(),
                loss.leader(), Between.of(loss.written()), loss.evidence().basis(), Chronology.source(loss.evidence()),
                loss.evidence().rule(), loss.committedPart());
        }
    }

    /**
     * @param kind   FAULT or VOTER_CHANGE for a cause. For a factor: NO_VOTER_TO_SPARE, OTHER_VOTER_REMOVED,
     *               FEWER_VOTERS, NO_REPLICA_TO_SPARE, ROLLED_TOO_EARLY, NOBODY_COULD_FENCE or OTHER_FAULT
     * @param nodes  those at which it lies
     * @param link   two nodes, if it lies with one of them or between them
     * @param states those that the nodes can have had
     */
    public record Reason(String kind, List<Integer> nodes, List<NodeState> states, List<Integer> link) {
        static Reason of(String kind, List<Trigger> triggers) {
            List<Fault> faults = Trigger.faults(triggers);
            Stream<Integer> changed = triggers.stream().flatMap(trigger -> switch (trigger) {
                case Trigger.OfVoterChange(VoterStep change) -> Stream.concat(change.added().stream(), change.removed().stream());
                case Trigger.OfFault(Fault fault) -> fault.isOfLink() ? Stream.empty() : fault.nodes().stream();
            });
            return new Reason(kind, changed.distinct().sorted().toList(),
                faults.stream().flatMap(fault -> fault.states().stream()).distinct().sorted().toList(),
                faults.stream().filter(Fault::isOfLink).findFirst().map(Fault::nodes).orElse(List.of()));
        }

        static Reason of(Factor factor) {
            return switch (factor) {
                case Factor.NoVoterToSpare(Fault away, _) -> of("NO_VOTER_TO_SPARE", away);
                case Factor.OtherVoterRemoved(VoterStep change) -> new Reason("OTHER_VOTER_REMOVED", change.removed(),
                    List.of(), List.of());
                case Factor.FewerVoters(VoterStep change) -> new Reason("FEWER_VOTERS", change.removed(), List.of(), List.of());
                case Factor.NoReplicaToSpare(Fault away) -> of("NO_REPLICA_TO_SPARE", away);
                case Factor.RolledTooEarly(_, Fault earlier) -> of("ROLLED_TOO_EARLY", earlier);
                case Factor.NobodyCouldFence(_, List<Trigger> triggers) -> of("NOBODY_COULD_FENCE", triggers);
                case Factor.OtherFault(Fault fault) -> of("OTHER_FAULT", fault);
            };
        }

        private static Reason of(String kind, Fault fault) {
            return of(kind, List.of(new Trigger.OfFault(fault)));
        }
    }

    /** @param cause null if the files do not show it */
    public record IncidentSummary(int number, String summary, Between from, Optional<Between> until, Optional<Reason> cause,
                                  List<Reason> factors) {
    }

    static AccountDocument of(ChosenIncidents chosen, IncidentPages pages) {
        Analysis analysis = chosen.analysis();
        Account account = Accounts.of(analysis);
        Predicate<Span> isInPeriod = span -> span.core().overlaps(analysis.times());
        List<Fault> faults = account.faults().stream().filter(fault -> isInPeriod.test(fault.span())).toList();
        List<IncidentAccount> incidents = chosen.accounts();
        return new AccountDocument(faults.stream().filter(fault -> !fault.isOfLink()).map(NodeFact::of).toList(),
            faults.stream().filter(Fault::isOfLink).map(LinkFact::of).toList(),
            account.quorum().stream().filter(spell -> isInPeriod.test(spell.span())).map(QuorumFact::of).toList(),
            account.partitions().stream().filter(spell -> isInPeriod.test(spell.span())).map(PartitionFact::of).toList(),
            account.losses().stream().filter(loss -> Interval.at(loss.time()).overlaps(analysis.times())).map(LossFact::of)
                .toList(),
            incidents.stream().map(incident -> summary(pages.numberOf(incident).orElseThrow(), incident, analysis)).toList());
    }

    private static IncidentSummary summary(int number, IncidentAccount incident, Analysis analysis) {
        Optional<Reason> cause = incident.triggers().stream().findFirst()
            .map(first -> Reason.of(first instanceof Trigger.OfFault ? "FAULT" : "VOTER_CHANGE", incident.triggers()));
        return new IncidentSummary(number, PostMortem.headline(incident, analysis), Between.of(incident.span().from()),
            Between.endOf(incident.span()), cause, incident.factors().stream().map(Reason::of).toList());
    }
}
