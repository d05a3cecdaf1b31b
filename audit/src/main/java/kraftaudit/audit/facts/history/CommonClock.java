package kraftaudit.audit.facts.history;

import java.util.List;
import java.util.Map;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.Skew;
import kraftaudit.replay.state.Origin;

/**
 * Converts the times of an account to the clock that most nodes had.
 *
 * @param behind for each node whose clock is known to have been slow, by how many milliseconds
 * @param skew   how far the records' times can be wrong, whether or not it is known whose clock was right
 */
public record CommonClock(List<Term> terms, Map<Integer, Long> behind, Skew skew) {
    public static CommonClock at(Analysis analysis, long time) {
        return analysis.cluster().main().map(main -> CommitTimes.of(analysis.quorum(), main)).map(times -> {
            Skew skew = times.skewAt(time);
            return new CommonClock(analysis.absences().terms(), skew.widest() == 0 ? Map.of() : times.slowClocksAt(time), skew);
        }).orElse(new CommonClock(List.of(), Map.of(), Skew.NONE));
    }

    /** The time of a line in a node's text log. */
    public long of(int node, long time) {
        return time + behind.getOrDefault(node, 0L);
    }

    /** A record has the time of its leader. */
    public long of(Origin record) {
        return behind.isEmpty() ? record.timestamp() : terms.stream().filter(term -> term.epoch() == record.epoch()).findFirst()
            .map(term -> of(term.leader(), record.timestamp())).orElse(record.timestamp());
    }

    /** The first node to miss another one is always the one with the slowest clock. */
    public long of(Absence absence) {
        return absence.isMissedLate() ? absence.from() + behind.values().stream().max(Long::compare).orElse(0L)
            : of(absence.node(), absence.from());
    }

    /** When an incident {@link Incident#began}, which either an absence or its first record dates. */
    public long of(Incident incident) {
        long began = incident.began();
        return incident.absences().stream().filter(absence -> absence.from() == began).mapToLong(this::of).findFirst()
            .orElseGet(() -> began + of(incident.from()) - incident.from().timestamp());
    }
}
