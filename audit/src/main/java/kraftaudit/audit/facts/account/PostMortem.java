package kraftaudit.audit.facts.account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Entity;

/**
 * The page of one incident, in sentences. The text, the Markdown and the HTML report print the same.
 *
 * @param losses    a table with its header; empty if there are none
 * @param questions what the files leave open
 */
public record PostMortem(String headline, String period, String cause, List<String> factors, List<String> impact, String lost,
                         List<List<String>> losses, List<Chronology.Entry> chronology, List<String> questions) {
    /** A name and its lines, as they stand at the top of the page. */
    public record Field(String name, List<String> lines) {
    }

    /** @param most how many topics, losses and factors are listed */
    public static PostMortem of(IncidentAccount incident, Analysis analysis, int most) {
        return of(incident, analysis, most, Chronology.of(incident, Nodes.of(analysis.whole())));
    }

    /** For a list of incidents. The chronology of a large one takes as long as all the rest. */
    public static PostMortem withoutChronology(IncidentAccount incident, Analysis analysis, int most) {
        return of(incident, analysis, most, List.of());
    }

    private static PostMortem of(IncidentAccount incident, Analysis analysis, int most, List<Chronology.Entry> chronology) {
        Nodes nodes = Nodes.of(analysis.whole());
        long filesEnd = Accounts.of(analysis).filesEnd();
        long named = SpanWords.listed(incident.span().from());
        FaultWords faults = new FaultWords(nodes);
        WhyWords why = new WhyWords(faults, named, filesEnd);
        ImpactWords impact = new ImpactWords(filesEnd);
        LostWords lost = new LostWords(nodes, named);
        return new PostMortem(headline(incident, analysis), SpanWords.period(incident.span()),
            why.cause(incident.triggers()).orElse("The files do not show it."),
            limited(factors(incident, analysis), most, "factor"),
            impact(incident, impact, analysis, most),
            incident.lostChanges().stream().map(change -> IncidentWords.sentence(faults.lost(change)) + " ").distinct()
                .collect(Collectors.joining()) + lost.summary(incident) + (incident.losses().size() > most
                ? " The table has the worst " + most + " of " + Names.number(incident.losses().size()) + " rows." : ""),
            lost.table(incident.losses(), most), chronology, questions(incident, faults, most));
    }

    /** The worst thing about it, as a sentence. */
    public static String headline(IncidentAccount incident, Analysis analysis) {
        Nodes nodes = Nodes.of(analysis.whole());
        List<Fault> faults = Trigger.faults(incident.triggers());
        return IncidentWords
            .sentence(LostWords.worst(incident.losses()).filter(_ -> incident.hasSeriousLoss() || incident.faults().isEmpty())
                .or(() -> new ImpactWords(Accounts.of(analysis).filesEnd()).worst(incident)).orElseGet(
                    () -> faults.isEmpty() ? possibleLoss(incident) : new FaultWords(nodes).clause(faults)));
    }

    private static String possibleLoss(IncidentAccount incident) {
        List<Loss> open = incident.losses().stream().filter(Loss::mayHaveCostMessages).toList();
        return Accounts.mayLoseCommitted(incident) || open.isEmpty() ? "a new leader may lack committed messages"
            : LostWords.possible(open);
    }

    /** Its cause and the worst thing about it, with the date. */
    public static String summary(IncidentAccount incident, Analysis analysis) {
        Optional<String> harm = LostWords.worst(incident.losses()).filter(_ -> incident.impact().isEmpty())
            .or(() -> new ImpactWords(Accounts.of(analysis).filesEnd()).worst(incident));
        return cause(incident, analysis).map(cause -> cause + harm.map(words -> " " + IncidentWords.sentence(words)).orElse(""))
            .or(() -> harm.map(words -> IncidentWords.sentence(words + ", starting " + SpanWords.at(incident.span().from(), -1))))
            .orElseGet(() -> headline(incident, analysis));
    }

    /** The same for another of its faults. */
    public static String summary(Fault other, IncidentAccount incident, Analysis analysis) {
        long filesEnd = Accounts.of(analysis).filesEnd();
        return cause(List.of(new Trigger.OfFault(other)), analysis).orElseThrow() + " "
            + IncidentWords.sentence(new ImpactWords(filesEnd).worst(other, incident)
                .orElseGet(() -> "it was away " + SpanWords.length(other.span(), filesEnd)));
    }

    /** The summary of an incident of the records. For a fault of replication, those name only the follower. */
    public static String summary(Incident recorded, Analysis analysis) {
        return Accounts.correcting(recorded, analysis).map(account -> summary(account, analysis))
            .orElseGet(() -> IncidentWords.summary(recorded));
    }

    /** What made it worse, as sentences. */
    public static List<String> factors(IncidentAccount incident, Analysis analysis) {
        WhyWords why = new WhyWords(new FaultWords(Nodes.of(analysis.whole())), SpanWords.listed(incident.span().from()),
            Accounts.of(analysis).filesEnd());
        return incident.factors().stream().map(why::factor).distinct().toList();
    }

    /** What happened to a node or a link, without a time. */
    public static String clause(Fault fault, Analysis analysis) {
        return new FaultWords(Nodes.of(analysis.whole())).clause(List.of(fault));
    }

    /** A sentence; empty if the files do not show the cause. */
    public static Optional<String> cause(IncidentAccount incident, Analysis analysis) {
        return cause(incident.triggers(), analysis);
    }

    private static Optional<String> cause(List<Trigger> triggers, Analysis analysis) {
        return new WhyWords(new FaultWords(Nodes.of(analysis.whole())), -1, Accounts.of(analysis).filesEnd()).cause(triggers);
    }

    private static List<String> limited(List<String> all, int most, String noun) {
        return all.size() <= most ? all : Stream
            .concat(all.stream().limit(most), Stream.of("and " + Names.count(all.size() - most, "more " + noun))).toList();
    }

    private static List<String> impact(IncidentAccount incident, ImpactWords words, Analysis analysis, int most) {
        List<String> lines = new ArrayList<>();
        incident.impact().stream().limit(most)
            .forEach(topic -> lines.add(words.topic(topic, analysis.end().flatMap(end -> end.topic(topic.topic().name()))
                .filter(topic.topic()::equals).map(Entity::partitionCount).orElse(0))));
        if (incident.impact().size() > most) {
            lines.add("and " + Names.count(incident.impact().size() - most, "more topic"));
        }
        words.withoutLeader(incident).ifPresent(lines::add);
        lines.addAll(limited(incident.heldUp().stream().map(words::clause).toList(), most, "time"));
        incident.quorum().stream().filter(spell -> !spell.holdsUpWrites())
            .max(Comparator.comparingLong(spell -> spell.span().atLeast(words.filesEnd())))
            .ifPresent(spell -> lines.add(words.clause(spell)));
        return lines.isEmpty() ? List.of("No outage of a partition or of the quorum is shown.") : lines;
    }

    private static List<String> questions(IncidentAccount incident, FaultWords faults, int most) {
        List<String> questions = new ArrayList<>(
            limited(faults.questions(incident.faults()).stream().map(IncidentWords::sentence).toList(), most, "fault"));
        List<Integer> unaware = incident.fencedUnawares();
        if (!unaware.isEmpty()) {
            questions.add("Whether clients went on using " + faults.nodes().brief(unaware) + ". A broker without contact to the "
                + "quorum does not learn that it has been fenced, and keeps serving the clients that still reach it.");
        }
        incident.perhapsFrozen().stream().limit(most).map(node -> faults.nodes().brief(List.of(node)))
            .forEach(name -> questions.add("Whether clients could read from " + name + ". If it was frozen, the partitions "
                + "that it led had no working leader."));
        if (!incident.unseen().isEmpty()) {
            questions.add("No text log of " + faults.nodes().brief(incident.unseen()) + " covers this time.");
        }
        return questions;
    }

    public List<Field> fields() {
        return Stream.of(new Field("When", List.of(period)), new Field("Cause", List.of(cause)),
            new Field("Made worse by", factors), new Field("Impact", impact), new Field("Lost", List.of(lost)))
            .filter(field -> !field.lines().isEmpty()).toList();
    }
}
