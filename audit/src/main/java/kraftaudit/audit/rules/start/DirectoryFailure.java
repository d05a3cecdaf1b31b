package kraftaudit.audit.rules.start;

import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.rules.AwayAtEnd;
import kraftaudit.reader.node.Disk;
import kraftaudit.replay.plan.crash.Liveness;

/** Whether a failed log directory stops a node, and what shows that it did. */
final class DirectoryFailure {
    private DirectoryFailure() {
    }

    /** A broker goes on without a directory, unless that holds the metadata log or is its last. */
    static boolean needs(BrokerCopy node, Disk disk) {
        return disk.hasMetadataLog() || node.whole() && node.node().disks().stream().filter(Disk::servedBroker).count() <= 1;
    }

    /** Makes a problem that keeps its node down the cause of what other rules say about the node's absence. */
    static Problem explainingOutage(Analysis analysis, Problem problem) {
        if (problem.effect() != Problem.Effect.REFUSES || analysis.replicas().liveness(problem.node()) == Liveness.RUNNING) {
            return problem;
        }
        return problem.assessed(own -> own.joining(new AwayAtEnd(analysis).of(problem.node())).as(Assessment.Role.CAUSE));
    }

    /** @param message an id of the catalogue of messages */
    static boolean endedWith(Analysis analysis, BrokerCopy node, String message) {
        boolean knownDown = analysis.replicas().liveness(node.id()).isKnownDown();
        return analysis.textLogs().ofNode(node.id()).stream()
            .filter(log -> !LogTrouble.isOutdated(analysis.cluster(), log)).flatMap(log -> LogTrouble.of(log).stream())
            .filter(trouble -> trouble.kind() == LogTrouble.Kind.DOWN && (knownDown || !trouble.mayBeForged()))
            .anyMatch(trouble -> trouble.cause().filter(cause -> cause.is(message)).isPresent());
    }
}
