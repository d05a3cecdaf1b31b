package kraftaudit.audit.compliance;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.quorum.Extent;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.QuorumHealth;
import kraftaudit.replay.nodes.Interval;
import kraftaudit.replay.traces.ControllerRegistration;
import kraftaudit.replay.traces.RaftMessage;

/**
 * The times in which the log is silent and no node is shown to have kept running. If all machines go back to snapshots, their
 * files show nothing but such a time, so a PASS cannot rule that out.
 */
final class Blackouts {
    /** A node that finds another log than its own halts within this time. */
    private static final long HALTS_WITHIN_MS = 10_000;
    private static final long REGISTERS_WITHIN_MS = 30_000;

    private final Analysis analysis;
    private final LogState log;

    private Blackouts(Analysis analysis) {
        this.analysis = analysis;
        log = analysis.cluster().main().orElseThrow().state();
    }

    /** The oldest first. */
    static List<Interval> in(QuorumTable period) {
        return period.parts().stream().filter(part -> part.cluster().cluster().main().isPresent())
            .flatMap(part -> new Blackouts(part.cluster().analysis()).within(part.period().extent()).stream()).distinct()
            .toList();
    }

    private List<Interval> within(Extent period) {
        return QuorumHealth.withoutLeader(analysis.cluster()).stream().filter(silence -> extent(silence).overlaps(period))
            .filter(silence -> !hasLeaderKeptRunning(silence.ended().orElseThrow()) && !hasWitness(silence))
            .map(Blackouts::time).filter(time -> !isExplained(time)).toList();
    }

    private static Interval time(Episode silence) {
        return new Interval(silence.began().time(), silence.ended().orElseThrow().time());
    }

    private static Extent extent(Episode silence) {
        return new Extent(silence.from().offset() + 1, silence.ended().orElseThrow().at().offset(), time(silence));
    }

    /** Whether the leader that ended the silence went on without registering, as only an old process does. */
    private boolean hasLeaderKeptRunning(Cause elected) {
        long offset = elected.at().offset();
        int level = Optional.ofNullable(log.features().get(LogState.METADATA_VERSION)).flatMap(steps -> steps.at(offset).value())
            .orElse(0);
        boolean goesOn = analysis.cluster().copies().stream().flatMap(copy -> copy.epochs().stream()).anyMatch(term ->
            term.epoch() == elected.at().epoch() && term.lastTimestamp() > elected.time() + REGISTERS_WITHIN_MS);
        boolean registers = log.events().only(Event.RegisterController.class).anyMatch(start ->
            start.controllerId() == elected.node() && start.at().epoch() == elected.at().epoch());
        return elected.node() >= 0 && level >= ControllerRegistration.FIRST_LEVEL && goesOn && !registers;
    }

    /** A controller or a broker that ran throughout, and then went on with the next leader, would have noticed another log. */
    private boolean hasWitness(Episode silence) {
        Interval time = time(silence);
        int epoch = silence.ended().orElseThrow().at().epoch();
        for (NodeLog node : analysis.textLogs().nodes()) {
            OptionalLong joined = node.raftLines().stream().filter(line -> !line.mayBeForged() && enters(line, epoch))
                .flatMapToLong(line -> line.time().utc().stream()).filter(at -> at >= time.first()).min();
            if (joined.isPresent() && node.processes().stream().anyMatch(one -> wentOn(one, time.first(), joined.getAsLong()))) {
                return true;
            }
        }
        return false;
    }

    private static boolean enters(NodeLog.RaftLine line, int epoch) {
        return line.message() instanceof RaftMessage.Entered entered && entered.epoch() >= epoch;
    }

    private static boolean wentOn(KafkaProcess process, long since, long joined) {
        long last = process.last().utc().orElse(-1);
        boolean halted = process.ending().filter(Ending::isFailure).isPresent() && last < joined + HALTS_WITHIN_MS;
        return process.first().utc().orElse(Long.MAX_VALUE) <= since && last >= joined && !halted;
    }

    private boolean isExplained(Interval time) {
        return analysis.lineage().breaks().stream().anyMatch(event -> event.during().overlaps(time));
    }
}
