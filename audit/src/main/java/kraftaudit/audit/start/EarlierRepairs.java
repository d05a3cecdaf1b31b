package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.Where;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.fix.MetadataRepair;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.audit.start.Problem.Effect;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.crash.Liveness;
import kraftaudit.replay.crash.RepairBatch;

/** N06: the traces of a repair that one of our plans made or began. */
final class EarlierRepairs {
    private EarlierRepairs() {
    }

    static List<Problem> of(Analysis analysis) {
        List<Problem> found = new ArrayList<>();
        List<BrokerCopy> blocked = analysis.replicas().nodes().stream()
            .filter(node -> BrokerCopy.history(node.node(), analysis.cluster()).filter(BrokerCopy::isBlocked).isPresent())
            .toList();
        blocked.forEach(node -> found.add(Problem.of(CrashChecks.RULE, Effect.ENDANGERS, node,
            "a repair was begun there and not finished", CrashChecks.FOLLOW_THE_PLAN).assessed(assessment -> assessment
                .because("The file " + MetadataRepair.BLOCK
                    + " in its metadata log folder keeps it from starting until then."))));
        marks(analysis).filter(any -> blocked.isEmpty()).forEach(mark -> found.add(done(analysis, mark)));
        return found;
    }

    /** The last record of each repair in the metadata log. */
    static Stream<Event.ProducerIds> marks(Analysis analysis) {
        return analysis.cluster().main().stream().flatMap(main -> main.state().events().only(Event.ProducerIds.class))
            .filter(RepairBatch::isSignature);
    }

    private static Problem done(Analysis analysis, Event.ProducerIds mark) {
        String what = "someone ran a kraft-audit repair script on the metadata log, some time after "
            + TimeWords.second(mark.at().timestamp());
        Assessment assessment = Assessment.of(Urgency.OVER, mark, IncidentWords.sentence(what)).at(mark.at().timestamp())
            .because("The repair is in leader epoch " + mark.at().epoch() + ".")
            .because("The repair made the most complete replicas the leaders. Kafka may call the first elections after it "
                + "unclean, but they lose nothing.");
        if (mark.at().offset() == analysis.last().offset()) {
            Nodes nodes = Nodes.of(analysis);
            assessment = Assessment.of(Urgency.DOWN, Liveness.LOST_TAIL, "The repair is in the metadata log, and no quorum has "
                + "started from it yet.").as(Assessment.Role.CAUSE).needs(Action.start(nodes.all()));
        }
        return new Problem(CrashChecks.RULE, Effect.NOTE, -1, Where.nowhere(), what, List.of(), Optional.of(assessment));
    }
}
