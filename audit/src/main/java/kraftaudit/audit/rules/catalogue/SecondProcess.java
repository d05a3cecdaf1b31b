package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;

/**
 * Kafka was started a second time on the directory of the only voter. That process elects itself and writes to the metadata log
 * before it finds its port taken, and the first one goes on writing in its earlier epoch.
 */
final class SecondProcess {
    private SecondProcess() {
    }

    /** Empty unless the start failed on its port, and the metadata log shows another process at the same time. */
    static Optional<Assessment> of(LogTrouble trouble, Analysis analysis) {
        List<Integer> node = trouble.node().nodeId().stream().boxed().toList();
        Optional<LogEvent> portInUse = trouble.cause().filter(event -> event.is("PORT_IN_USE"));
        if (portInUse.isEmpty() || node.isEmpty() || !QuorumSigns.atEnd(analysis).voters().equals(node)) {
            return Optional.empty();
        }
        return trouble.node().processes().stream().filter(process -> process.ending().filter(Ending::isFailure).isPresent())
            .filter(process -> isDuring(portInUse.get(), process) && trouble.node().events().stream()
                .anyMatch(event -> event.is("ELECTION") && isDuring(event, process) && isIgnored(event, analysis)))
            .findFirst().map(process -> assess(Nodes.of(analysis).name(node), node, process, portInUse.get()));
    }

    private static boolean isDuring(LogEvent event, KafkaProcess process) {
        return process.first().compareTo(event.first()) <= 0 && event.first().compareTo(process.last()) <= 0;
    }

    /** Whether records of an earlier epoch were written after the election. They can lie behind the damage. */
    private static boolean isIgnored(LogEvent election, Analysis analysis) {
        long epoch = election.field(Field.EPOCH).map(Long::parseLong).orElse(0L);
        long time = election.first().utc().orElse(Long.MAX_VALUE);
        return analysis.cluster().series().current().stream().flatMap(copy -> copy.scan().segments().stream())
            .flatMap(segment -> segment.runs().stream()).anyMatch(run -> run.epoch() < epoch && run.lastTimestamp() > time);
    }

    private static Assessment assess(String name, List<Integer> node, KafkaProcess second, LogEvent portInUse) {
        return Assessment.of(Urgency.ACT_NOW, SecondProcess.class, "Two Kafka processes wrote to the metadata log of " + name
                + ", and damaged it.").as(Assessment.Role.CAUSE_OF_ALL).about(node).at(second.first().utc().orElse(-1))
            .blaming(new Blame(CauseKind.ADMIN_ACTION, node)).shownBy(List.of(portInUse.line().toString()))
            .because("A second process started at " + LogWords.time(second.first()) + ", elected itself, and then found its port "
                + "in use (" + portInUse.line() + ").")
            .because("The first process went on writing to the same file, in its earlier epoch.")
            .needs(Action.of(Action.Type.STOP, node, "Stop every Kafka process that uses this directory, which takes the quorum "
                + "down. Make sure that only one service starts Kafka, and keep its ports as they are."))
            .needs(Action.recover(new Purpose.Recovery(node), "Take a new copy, and keep it. This command changes nothing, and "
                + "shows how to start from the intact records, and what may be lost."));
    }
}
