package kraftaudit.audit.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import kraftaudit.audit.English;
import kraftaudit.audit.Family;
import kraftaudit.audit.start.NextStart;
import kraftaudit.audit.start.Problem;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;

/**
 * Something that a first line can be about.
 *
 * @param words  whole sentences; built only for those that are told
 * @param change the change of the voters that the words name
 */
record Concern(Level level, Supplier<String> words, Optional<Transition> change) {
    Concern(Level level, Supplier<String> words) {
        this(level, words, Optional.empty());
    }

    /** What matters most comes first. */
    enum Level {
        /** Act now to prevent a loss. */
        ACT_NOW,
        LOST,
        /** Something is down or cannot start. */
        DOWN,
        AT_RISK,
        /** An incident that is over. */
        OVER,
        /** The files cannot tell whether it is trouble. */
        UNCERTAIN
    }

    static Concern of(Incident incident, Overview overview) {
        Level level = Level.OVER;
        if (incident.mayLoseData()) {
            level = Level.LOST;
        } else if (incident.outageLasts()) {
            level = Level.DOWN;
        } else if (incident.type() == Incident.Type.VOTERS_BEHIND && incident.of(Episode.Type.VOTER_DOWN).isEmpty()) {
            level = Level.UNCERTAIN;
        } else if (incident.lasts()) {
            level = Level.AT_RISK;
        }
        return new Concern(level, () -> overview.headline(incident));
    }

    /** The problems of nodes. Of those that forbid a start, the worst is told, and the other nodes are named. */
    static List<Concern> of(NextStart start) {
        List<Problem> problems = start.problems().stream()
            .filter(problem -> (problem.effect() != Problem.Effect.NOTE || problem.node() < 0)
                && problem.rule().startsWith(Family.N.name())).toList();
        List<Concern> concerns = new ArrayList<>();
        problems.stream().filter(problem -> problem.effect().forbidsStart()).findFirst().ifPresent(worst -> {
            List<String> others = start.nodes().stream().filter(node -> node.id() != worst.node()
                && node.result() == NextStart.Result.DO_NOT_START).map(NextStart.NodeStart::name).toList();
            concerns.add(new Concern(Level.ACT_NOW, () -> IncidentWords.sentence(start.words(worst))
                + (others.isEmpty() ? "" : " Do not start " + English.and(others) + " either.")));
        });
        boolean told = !concerns.isEmpty();
        problems.stream().filter(problem -> !told || problem.effect() == Problem.Effect.REFUSES).forEach(problem -> {
            Level level = switch (problem.effect()) {
                case LOST -> Level.LOST;
                case REFUSES, BROKEN -> Level.DOWN;
                case NOTE -> Level.OVER;
                default -> Level.AT_RISK;
            };
            concerns.add(new Concern(level, () -> IncidentWords.sentence(start.words(problem))));
        });
        return concerns;
    }
}
