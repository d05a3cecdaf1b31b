package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Unnoticed;
import kraftaudit.audit.facts.account.UnnoticedWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;

/**
 * Whether every partition always had a leader. While one has none, nobody can write to it or read from it.
 *
 * @param over whether leaders were missing, and are all back
 */
public record PartitionLeaders(State state, String reason, boolean over) implements Answer {
    private static final String NO_TRACE = ", but a broker that stops for a few seconds can leave no trace";

    /** What is known. */
    public enum State {
        /** The records give every partition a leader all the time, and no file shows that one was down. */
        ALWAYS("no gap found"),
        /** The same for a log that begins late. */
        NO_GAP_HERE("no gap here"),
        /** Some partition had no leader, or one that was down, for a while or at the end. */
        MISSING("MISSING"),
        /** No partition was ever created. */
        NO_PARTITIONS("no partitions"),
        /** Nothing was found, but not everything could be examined. */
        UNKNOWN("unknown");

        private final String word;

        State(String word) {
            this.word = word;
        }
    }

    /** The answer for a cluster. An orderly shutdown of all brokers at the end of the log does not count. */
    public static PartitionLeaders of(Analysis analysis) {
        List<Episode> ended = new ArrayList<>();
        List<Episode> lasting = new ArrayList<>();
        List<Episode> routine = new ArrayList<>();
        String shutdown = "";
        for (Incident incident : analysis.incidents()) {
            for (Episode episode : incident.of(Episode.Type.OFFLINE)) {
                if (incident.planned() && episode.lasts()) {
                    shutdown = shutdown.isEmpty() ? " before the shutdown at " + Times.second(episode.began().time())
                        : shutdown;
                } else {
                    (incident.planned() ? routine : episode.lasts() ? lasting : ended).add(episode);
                }
            }
        }
        List<String> clauses = new ArrayList<>();
        Stream.of(lasting, ended).forEach(episodes -> episodes.sort(Comparator.comparingLong(episode ->
            episode.from().offset())));
        if (!lasting.isEmpty()) {
            clauses.add(IncidentWords.lasting(Reach.of(lasting, analysis.last()), " offline"));
        }
        if (!ended.isEmpty()) {
            clauses.add(IncidentWords.ended(ended, analysis.last(), " offline"));
        }
        if (!routine.isEmpty()) {
            clauses.add("during routine operations, " + IncidentWords.ended(routine, analysis.last(), " offline"));
        }
        Unnoticed down = Unnoticed.of(analysis).leadersDown()
            .only(spell -> !spell.isRoutine() && spell.span().core().overlaps(analysis.times()));
        Unnoticed certain = down.only(PartitionSpell::isCertain);
        if (clauses.isEmpty()) {
            UnnoticedWords.clause(certain).ifPresent(clauses::add);
        }
        Coverage coverage = analysis.coverage();
        if (!clauses.isEmpty()) {
            return new PartitionLeaders(State.MISSING, String.join("; ", clauses),
                lasting.isEmpty() && !certain.lasts());
        } else if (!down.isEmpty()) {
            return new PartitionLeaders(State.UNKNOWN, UnnoticedWords.clause(down).orElseThrow(), false);
        } else if (!coverage.isComplete()) {
            return new PartitionLeaders(State.UNKNOWN, coverage.from().isEmpty() ? "no log could be examined"
                : "no partition lost its leader in the records that could be examined" + shutdown, false);
        } else if (!analysis.health().hasPartitions()) {
            return new PartitionLeaders(State.NO_PARTITIONS, "the log names no partition", false);
        }
        return new PartitionLeaders(coverage.from().orElseThrow().offset() == 0 ? State.ALWAYS : State.NO_GAP_HERE,
            shutdown.isEmpty() ? "the metadata log shows no partition without a leader" + NO_TRACE
                    : "no gap" + shutdown + NO_TRACE, false);
    }

    /** Whether some partition had no leader. */
    public boolean isMissing() {
        return state == State.MISSING;
    }

    @Override
    public String question() {
        return "Partition leaders";
    }

    @Override
    public String answer() {
        return over ? "outage over" : state.word;
    }
}
