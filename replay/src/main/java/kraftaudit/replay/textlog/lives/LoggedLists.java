package kraftaudit.replay.textlog.lives;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.textlog.NodeLog;

/** Takes the static voters of epochs whose election record is gone from the text logs of their leaders. */
public final class LoggedLists {
    private LoggedLists() {
    }

    /** Whether text logs could add to the voters of a cluster. */
    public static boolean areWanted(CaptureHistory cluster) {
        return cluster.branches().stream()
            .filter(branch -> branch.held().startOffset() > 0 || !branch.held().gaps().isEmpty())
            .flatMap(branch -> branch.spans().stream()).anyMatch(span -> span.source() == VoterSource.STATIC);
    }

    /** @param logs those of this cluster */
    public static CaptureHistory addedTo(CaptureHistory cluster, TextLogs logs) {
        Map<Integer, StaticList> lists = new HashMap<>();
        Set<Integer> disputed = new HashSet<>();
        // A leader that has made its quorum dynamic lists the later voters when it steps down.
        long dynamicSince = cluster.branches().stream().flatMap(branch -> branch.state().voters().steps().stream())
            .filter(step -> step.value().isPresent() && step.cause().timestamp() > 0).mapToLong(step -> step.cause().timestamp())
            .min().orElse(Long.MAX_VALUE);
        for (NodeLog log : logs.nodes()) {
            of(log, dynamicSince).forEach((epoch, list) -> {
                if (!lists.computeIfAbsent(epoch, first -> list).ids().equals(list.ids()) || !mayHaveLed(log, epoch, cluster)) {
                    disputed.add(epoch);
                }
            });
        }
        lists.keySet().removeAll(disputed);
        return Replay.withLoggedLists(cluster, lists);
    }

    /** If a node enters an epoch that it had passed, its earlier lines belong to a log that was wiped. */
    private static Map<Integer, StaticList> of(NodeLog log, long dynamicSince) {
        NavigableMap<Integer, StaticList> lists = new TreeMap<>();
        for (NodeLog.RaftLine line : log.raftLines()) {
            switch (line.message()) {
                case RaftMessage.Entered entered -> lists.tailMap(entered.epoch()).clear();
                case RaftMessage.Led led when !line.mayBeForged() && line.time().millis() < dynamicSince
                    && log.nodeId().stream().anyMatch(led.voters()::contains) -> {
                    lists.put(led.epoch(), new StaticList(led.voters(), StaticList.Basis.LEADER, line.line().toString()));
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                    RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> { }
            }
        }
        return lists;
    }

    private static boolean mayHaveLed(NodeLog log, int epoch, CaptureHistory cluster) {
        return cluster.copies().stream().flatMap(copy -> copy.scan().quorumState().flatMap(FileReading::value).stream())
            .filter(state -> state.leaderEpoch() == epoch && state.leaderId().isPresent())
            .allMatch(state -> state.leaderId().equals(log.nodeId()));
    }
}
