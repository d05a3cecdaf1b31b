package kraftaudit.replay.quorum.witness;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.folder.DirectoryNotes;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.evidence.Registrations.Registration;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.NodeLog;

/** The signs that a node was restarted during a pause of the log. Any one of them overrules that node as a witness. */
record Restarts(QuorumEvidence quorum) {
    /** A process that has waited for a leader registers within this time of the election. */
    private static final long REGISTERS_WITHIN_MS = 15_000;

    boolean during(Handover pause, int node) {
        Interval time = pause.pause();
        Stream<Long> logged = quorum.textLogs().ofNode(node).stream().flatMap(Restarts::startsIn);
        return Stream.concat(logged, boots(node)).anyMatch(start -> time.overlaps(Interval.at(start)))
            || registersAgain(pause, node);
    }

    private static Stream<Long> startsIn(NodeLog log) {
        Stream<NodeLog.RaftLine> ofRaft = log.raftLines().stream().filter(line -> line.message() == RaftMessage.Break.START
            || line.message() instanceof RaftMessage.Initialized);
        return Stream.concat(log.processes().stream().filter(KafkaProcess::startSeen).map(KafkaProcess::first),
            ofRaft.map(NodeLog.RaftLine::time)).flatMap(time -> time.utc().stream().boxed());
    }

    /** {@code collect} notes since when the machine has been up. */
    private Stream<Long> boots(int node) {
        return quorum.cluster().series().of(node).stream().flatMap(copy -> copy.scan().directory().files().stream())
            .filter(file -> file.kind() == FileKind.COPY_NOTES).flatMap(file -> DirectoryNotes.read(file).upSince().stream())
            .map(Instant::toEpochMilli);
    }

    private boolean registersAgain(Handover pause, int node) {
        List<Registration> own = Registrations.of(quorum).all().stream().filter(one -> one.node() == node).toList();
        return own.stream().filter(one -> one.logged() && one.from() >= pause.offset())
            .filter(one -> one.at().timestamp() <= pause.began() + REGISTERS_WITHIN_MS)
            .anyMatch(next -> own.stream().anyMatch(one -> one.controller() == next.controller() && one.from() < pause.offset()));
    }
}
