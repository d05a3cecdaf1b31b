package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.ClientOutage;
import kraftaudit.audit.facts.history.ClientOutages;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.history.DiscardedWrites;
import kraftaudit.audit.facts.words.ClientWords;
import kraftaudit.audit.facts.words.ClockWords;
import kraftaudit.audit.facts.words.DiscardWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.nodes.Absence;

/** What the faults of a diagnosis meant for clients, and what else an account of them has to say. */
record Aftermath(Analysis analysis, List<Incident> incidents, List<Absence> faults, List<ClientOutage> outages) {
    static Aftermath of(Analysis analysis, List<Assessment> assessments) {
        List<Incident> incidents = assessments.stream().flatMap(one -> one.incident().stream()).distinct().toList();
        Stream<Absence> unrecorded = assessments.stream().flatMap(one -> one.rootCauses().stream())
            .filter(RootCause.OfFault.class::isInstance).map(root -> ((RootCause.OfFault) root).fault());
        List<Absence> absences = Stream.concat(incidents.stream().flatMap(one -> one.absences().stream()), unrecorded).toList();
        return new Aftermath(analysis, incidents, absences, absences.isEmpty() ? List.of()
                : ClientOutages.of(analysis).during(absences));
    }

    /** A sentence to follow the summary, with its leading space. Partitions that went offline are in the summary already. */
    String felt() {
        boolean isTold = incidents.stream().anyMatch(one -> !one.offline().isEmpty());
        return isTold ? "" : ClientWords.sentence(outages, analysis.last()).map(sentence -> " " + sentence).orElse("");
    }

    /** The reasons of a diagnosis, followed by discarded changes and a difference between the clocks. */
    List<String> after(List<String> why, OptionalLong time) {
        Stream<String> before = felt().isEmpty() ? ClientWords.clause(outages.stream()
            .flatMap(one -> one.episodes().stream()).toList(), analysis.last())
            .map(clause -> "Before Kafka noticed, " + ClientWords.condition(outages) + clause + ".").stream() : Stream.empty();
        Stream<String> discarded = incidents.stream().flatMap(one -> DiscardedWrites.of(analysis).in(one).stream())
            .filter(Discard::isNotable).limit(1).map(lost -> IncidentWords.sentence(DiscardWords.clause(lost)));
        Stream<String> clocks = incidents.isEmpty() && faults.isEmpty() ? Stream.empty()
            : time.stream().boxed().flatMap(at -> ClockWords.at(analysis, at).stream());
        return Stream.of(why.stream(), before, discarded, clocks).flatMap(sentences -> sentences).toList();
    }

    boolean stoppedWork() {
        return outages.stream().anyMatch(ClientOutage::isCertain) || incidents.stream()
            .anyMatch(one -> !one.offline().isEmpty() || !one.of(Episode.Type.NO_QUORUM_LEADER).isEmpty());
    }
}
