package kraftaudit.replay.lives;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.Resignation;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.traces.RaftMessage;

/** Finds the last high watermarks of leaders in their text logs, where these show whether a voter change was committed. */
public final class LoggedResignations {
    private LoggedResignations() {
    }

    /** @param logs those of this cluster */
    public static CaptureHistory addedTo(CaptureHistory cluster, TextLogs logs) {
        List<Resignation> resignations = cluster.main().stream()
            .flatMap(main -> logs.nodes().stream().flatMap(log -> of(log, main).stream())).toList();
        return Replay.withResignations(cluster, resignations);
    }

    private static List<Resignation> of(NodeLog log, Branch main) {
        List<Resignation> resignations = new ArrayList<>();
        Optional<RaftMessage.Voters> latestVoters = Optional.empty();
        Optional<RaftMessage.LacksMajority> complaint = Optional.empty();
        for (NodeLog.RaftLine line : log.raftLines()) {
            RaftMessage message = line.message();
            if (line.mayBeForged()) {
                continue;
            }
            if (message instanceof RaftMessage.Voters voters) {
                latestVoters = Optional.of(voters);
            } else if (message instanceof RaftMessage.Break || message instanceof RaftMessage.Truncated) {
                latestVoters = Optional.empty();
            } else if (message instanceof RaftMessage.LacksMajority lacks) {
                complaint = Optional.of(lacks);
            } else if (message instanceof RaftMessage.Left left && left.led()) {
                if (latestVoters.isPresent() && addsToProofs(left, latestVoters.get(), main)) {
                    List<Integer> silent = silentVoters(log, latestVoters.get().voters(), complaint);
                    resignations.add(new Resignation(left.epoch(), left.highWatermark(), silent, line.line().toString()));
                }
                complaint = Optional.empty();
            }
        }
        return resignations;
    }

    /** Epochs are used again after a restore, so the line only counts if the leader's last voters record is in this log. */
    private static boolean addsToProofs(RaftMessage.Left left, RaftMessage.Voters latest, Branch main) {
        Step<VoterSet> step = main.state().voters().at(latest.offset());
        boolean isInThisLog = step.offset() == latest.offset()
            && step.value().map(VoterSet::ids).equals(Optional.of(latest.voters().ids()))
            && main.held().endOfEpoch(left.epoch(), Long.MAX_VALUE - 1) > latest.offset();
        boolean wasCommitted = left.highWatermark() > latest.offset();
        return isInThisLog && (!wasCommitted || latest.offset() >= main.exposedEnd());
    }

    private static List<Integer> silentVoters(NodeLog leader, VoterSet voters, Optional<RaftMessage.LacksMajority> complaint) {
        if (complaint.isEmpty() || leader.nodeId().isEmpty()) {
            return List.of();
        }
        return voters.ids().stream().filter(id -> id != leader.nodeId().getAsInt() && !complaint.get().fetched().contains(id))
            .toList();
    }
}
