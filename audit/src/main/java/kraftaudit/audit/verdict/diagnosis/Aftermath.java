package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Unnoticed;
import kraftaudit.audit.facts.account.UnnoticedWords;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.history.DiscardedWrites;
import kraftaudit.audit.facts.words.ClockWords;
import kraftaudit.audit.facts.words.DiscardWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;

/**
 * What the faults of a diagnosis meant for clients, and what else an account of them has to say.
 *
 * @param wentOffline whether partitions went offline, which the summary says already
 * @param isOver      whether the summary is about the past. Otherwise the present outage has it to itself
 */
record Aftermath(Analysis analysis, List<Incident> incidents, List<Absence> faults, Unnoticed impact, boolean wentOffline,
    boolean isOver) {
    static Aftermath of(Analysis analysis, List<Assessment> assessments) {
        List<Incident> incidents = assessments.stream().flatMap(one -> one.incident().stream()).distinct().toList();
        Stream<Absence> unrecorded = assessments.stream().flatMap(one -> one.rootCauses().stream())
            .filter(RootCause.OfFault.class::isInstance).map(root -> ((RootCause.OfFault) root).fault());
        List<Absence> absences = Stream.concat(incidents.stream().flatMap(one -> one.absences().stream()), unrecorded).toList();
        Unnoticed impact = Unnoticed.of(incidents, absences, analysis);
        return new Aftermath(analysis, incidents, absences, impact, incidents.stream().anyMatch(one -> !one.offline().isEmpty()),
            assessments.get(0).urgency() == Urgency.OVER);
    }

    /** A sentence to follow the summary. */
    Optional<String> inSummary() {
        return wentOffline ? beforeOffline().filter(any -> isOver) : UnnoticedWords.clause(impact).map(IncidentWords::sentence);
    }

    private Optional<String> beforeOffline() {
        return UnnoticedWords.clause(impact).map(clause -> "Before Kafka noticed, " + clause + ".");
    }

    /** What does not belong to the cause: the time before partitions went offline, discarded changes, and the clocks. */
    List<String> further(OptionalLong time) {
        Stream<String> before = wentOffline && !isOver ? beforeOffline().stream() : Stream.empty();
        Stream<String> discarded = incidents.stream().flatMap(one -> DiscardedWrites.of(analysis).in(one).stream())
            .filter(Discard::isNotable).limit(1).map(lost -> IncidentWords.sentence(DiscardWords.clause(lost)));
        Stream<String> clocks = incidents.isEmpty() && faults.isEmpty() ? Stream.empty()
            : time.stream().boxed().flatMap(at -> ClockWords.at(analysis, at).stream());
        return Stream.of(before, discarded, clocks).flatMap(sentences -> sentences).toList();
    }

    boolean stoppedWork() {
        return impact.isCertain() || wentOffline
            || incidents.stream().anyMatch(one -> !one.of(Episode.Type.NO_QUORUM_LEADER).isEmpty());
    }
}
