package kraftaudit.audit.timing;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.analysis.Analysis;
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
 * files show nothing but such a time, so no answer can rule that out.
 */
public final class Blackouts {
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
    public static List<Episode> of(Analysis analysis) {
        record Found(List<Episode> silences) {
        }
        return analysis.derived(Found.class,
            whole -> new Found(whole.cluster().main().isEmpty() ? List.of() : new Blackouts(whole).all())).silences();
    }

    private List<Episode> all() {
        return QuorumHealth.withoutLeader(analysis.cluster()).stream()
            .filter(silence -> !hasLeaderKeptRunning(silence.ended().orElseThrow()) && !hasWitness(silence))
            .filter(silence -> !isExplained(time(silence))).toList();
    }

    /** From the last record before the silence to the first one after it. */
    public static Interval time(Episode silence) {
        return new Interval(silence.began().time(), silence.ended().orElseThrow().time());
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
