package kraftaudit.audit.facts.account;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Factor;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.TopicImpact;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.account.facts.VoterStep;
import kraftaudit.replay.account.facts.When;

/** An incident as a few short fields, for the top of the window or of a picture. {@link PostMortem} has the sentences. */
public record Glance(IncidentAccount incident, Analysis analysis) {
    private static final int MOST_TOPICS = 2;

    /** @param note a word or two beside the name, such as the basis */
    public record Field(String name, String note, String value) {
    }

    public List<Field> fields() {
        return Stream.of(Optional.of(cause()), worse(), Optional.of(began()), Optional.of(lasted()), Optional.of(affected()),
            Optional.of(lost())).flatMap(Optional::stream).toList();
    }

    /** What the headline is about: the outage of the worst topic, or else the delay of the quorum, or else the faults. */
    public Span worst() {
        return incident.impact().stream().filter(TopicImpact::isCertain).map(TopicImpact::longest).findFirst()
            .or(() -> longestDelay().map(QuorumSpell::span))
            .or(() -> incident.impact().stream().map(TopicImpact::longest).findFirst()).orElse(incident.span());
    }

    private Optional<QuorumSpell> longestDelay() {
        return incident.heldUp().stream().max(Comparator.comparingLong(spell -> spell.span().atLeast(filesEnd())));
    }

    private long filesEnd() {
        return Accounts.of(analysis).filesEnd();
    }

    private FaultWords words() {
        return new FaultWords(Nodes.of(analysis.whole()));
    }

    private static Field field(String name, String note, String clause) {
        return new Field(name, note, IncidentWords.sentence(clause).replaceFirst("\\.$", ""));
    }

    private Field cause() {
        List<Fault> faults = Trigger.faults(incident.triggers());
        List<VoterStep> changes = incident.triggers().stream().filter(Trigger.OfVoterChange.class::isInstance)
            .map(trigger -> ((Trigger.OfVoterChange) trigger).change()).toList();
        String clause = Stream.concat(changes.stream().map(words()::clause),
            faults.isEmpty() ? Stream.empty() : Stream.of(words().clause(faults))).collect(Collectors.joining(", and "));
        return field("Cause", Stream.concat(changes.stream().map(VoterStep::evidence), faults.stream().map(Fault::evidence))
            .map(Evidence::basis).max(Comparator.naturalOrder()).map(basis -> basis.name().toLowerCase(Locale.ROOT)).orElse(""),
            clause.isEmpty() ? "the files do not show it" : clause);
    }

    private Optional<Field> worse() {
        // Without an outage of partitions, the delay of the quorum is the incident itself.
        boolean isOfTopics = incident.impact().stream().anyMatch(TopicImpact::isCertain);
        List<String> all = incident.factors().stream()
            .filter(factor -> (isOfTopics || !(factor instanceof Factor.NobodyCouldFence)) && !isCause(factor))
            .sorted(Comparator.comparing(factor -> !comesFirst(factor))).map(this::clause).distinct().toList();
        return all.stream().findFirst()
            .map(first -> field("Made worse by", all.size() > 1 ? "and " + (all.size() - 1) + " more" : "", first));
    }

    /** A removal that is the cause itself has its own field. */
    private boolean isCause(Factor factor) {
        return factor instanceof Factor.OtherVoterRemoved(VoterStep change)
            && incident.triggers().contains(new Trigger.OfVoterChange(change));
    }

    private static boolean comesFirst(Factor factor) {
        return factor instanceof Factor.NobodyCouldFence || factor instanceof Factor.OtherVoterRemoved;
    }

    private String clause(Factor factor) {
        Nodes nodes = words().nodes();
        return switch (factor) {
            case Factor.NoVoterToSpare(Fault away, When _) -> words().clause(away) + ", so no voter was spare";
            case Factor.OtherVoterRemoved(VoterStep change) -> nodes.brief(change.removed())
                + " was removed while a voter was away";
            case Factor.FewerVoters(VoterStep change) -> "the earlier removal of " + nodes.brief(change.removed());
            case Factor.NoReplicaToSpare(Fault away) -> words().clause(away) + " before";
            case Factor.RolledTooEarly(Fault stopped, Fault _) -> nodes.brief(stopped.nodes()) + " was stopped too early";
            case Factor.NobodyCouldFence(QuorumSpell spell, List<Trigger> _) -> new ImpactWords(filesEnd()).clause(spell);
            case Factor.OtherFault(Fault fault) -> words().clause(fault);
        };
    }

    private Field began() {
        When from = incident.partitions().stream().filter(PartitionSpell::isCertain).map(spell -> spell.span().from())
            .reduce(When::orSooner).orElse(worst().from());
        long listed = SpanWords.listed(from);
        return field("Began", Times.second(listed).split(" ")[0], SpanWords.at(from, listed).replaceFirst("^at ", ""));
    }

    private Field lasted() {
        int affected =
            incident.impact().stream().filter(TopicImpact::isCertain).mapToInt(topic -> topic.partitions().size()).sum();
        return field("Lasted", affected > 1 ? "the worst" : "", SpanWords.duration(worst(), filesEnd()));
    }

    private Field affected() {
        List<TopicImpact> certain = incident.impact().stream().filter(TopicImpact::isCertain).toList();
        Optional<QuorumSpell> delay = longestDelay();
        if (certain.isEmpty() && delay.isPresent()) {
            int doubtful = incident.impact().stream().mapToInt(topic -> topic.partitions().size()).sum();
            return field("Affected", "", "the quorum: " + (delay.get().state() == QuorumSpell.State.NO_COMMITS ? "no" : "late")
                + " commits" + (doubtful == 0 ? "" : "; perhaps " + Names.count(doubtful, "partition")));
        }
        List<TopicImpact> topics = certain.isEmpty() ? incident.impact() : certain;
        if (topics.isEmpty()) {
            return field("Affected", "", "no outage is shown");
        }
        String names = topics.size() > MOST_TOPICS ? Names.count(topics.size(), "topic")
            : English.and(topics.stream().map(topic -> Names.topic(topic.topic())).toList());
        int affected = topics.stream().mapToInt(topic -> topic.partitions().size()).sum();
        return field("Affected", whom(topics), (certain.isEmpty() ? "perhaps " : "") + Names.count(affected, "partition")
            + " of " + names + leaderless(topics, affected) + longerDelay());
    }

    /** The other fields are about the partitions, so they would hide that the quorum was in trouble for longer. */
    private String longerDelay() {
        boolean isFactor = incident.factors().stream().anyMatch(Factor.NobodyCouldFence.class::isInstance);
        return longestDelay().filter(spell -> !isFactor && spell.span().atLeast(filesEnd()) > worst().atLeast(filesEnd()))
            .map(spell -> "; " + new ImpactWords(filesEnd()).clause(spell)).orElse("");
    }

    /** The headline also counts those whose writes only waited, and they can far outnumber the ones that stopped all clients. */
    private String leaderless(List<TopicImpact> topics, int affected) {
        if (topics.stream().allMatch(TopicImpact::stoppedAllClients)) {
            return "";
        }
        long count = incident.partitions().stream().filter(spell -> spell.isCertain() && spell.state().stopsAllClients())
            .flatMap(spell -> spell.partitions().stream()).distinct().count();
        String howMany = count == affected ? "all" : Names.number(count);
        return count == 0 ? "" : "; " + howMany + " had no working leader";
    }

    private String whom(List<TopicImpact> topics) {
        if (topics.stream().allMatch(TopicImpact::stoppedAllClients)) {
            return "all clients";
        }
        return incident.partitions().stream().noneMatch(spell -> spell.state().stopsAllClients()) ? "only acks=all" : "";
    }

    private Field lost() {
        Optional<Loss> metadata = incident.losses().stream().filter(loss -> loss.kind() == Loss.Kind.COMMITTED_METADATA)
            .findFirst();
        return field("Lost", "", LostWords.worst(incident.losses())
            .or(() -> metadata.map(loss -> "committed " + LostWords.range(loss)))
            .or(() -> incident.lostChanges().stream().findFirst().map(words()::lost))
            .orElseGet(() -> new LostWords(words().nodes(), -1).summary(incident).split("\\. ")[0]));
    }
}
