package kraftaudit.replay.quorum.timing;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.LaterRecords;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;

/**
 * The time after the last record in which the files show that nothing was committed. A quorum without a leader writes nothing,
 * so its log ends where the outage begins.
 *
 * <p>Every commit needs a majority of the voters. So nothing was committed for as long as too few of them can have had a leader.
 */
public final class SilentEnd {
    private final QuorumEvidence quorum;
    private final CaptureHistory cluster;
    private final Branch main;
    private final boolean assumesLateCopies;

    /** In milliseconds since 1970; -1 if there is no such time. */
    private record Ends(long shown, long assumed) {
    }

    private SilentEnd(QuorumEvidence quorum, Branch main, boolean assumesLateCopies) {
        this.quorum = quorum;
        this.main = main;
        this.assumesLateCopies = assumesLateCopies;
        cluster = quorum.cluster();
    }

    private static Ends ends(QuorumEvidence quorum) {
        return quorum.derived(Ends.class, self -> self.cluster().main()
            .map(main -> new Ends(new SilentEnd(self, main, false).find(), new SilentEnd(self, main, true).find()))
            .orElse(new Ends(-1, -1)));
    }

    /** In milliseconds since 1970; -1 if the files show no such time. */
    public static long until(QuorumEvidence quorum) {
        return ends(quorum).assumed();
    }

    /** The same without the assumption that stopped nodes were copied after the last line of any text log. */
    public static long shownUntil(QuorumEvidence quorum) {
        return ends(quorum).shown();
    }

    private long find() {
        Optional<VoterSet> voters = main.lastVoters().filter(set -> !set.voters().isEmpty());
        boolean isOnlyLog = !cluster.conflict() && quorum.generation().endedBy().isEmpty()
            && quorum.lineage().doubt().isEmpty();
        if (voters.isEmpty() || !isOnlyLog || LaterRecords.areLikely(cluster, voters)) {
            return -1;
        }
        // The voters before a change that is not final can still elect a leader without it.
        long first = main.state().voters().at(main.provenEnd() - 1).offset();
        Stream<VoterSet> earlier = main.state().voters().steps().stream().filter(step -> step.offset() >= first)
            .flatMap(step -> step.value().stream());
        return Stream.concat(voters.stream(), earlier).mapToLong(this::withoutMajorityUntil).min().orElseThrow();
    }

    /** Half of the voters only count if the last leader is among them. Otherwise it can have removed one of them, and gone on. */
    private long withoutMajorityUntil(VoterSet voters) {
        long[] ascending = voters.voters().stream().mapToLong(this::withoutLeaderUntil).sorted().toArray();
        if (ascending.length == 0) {
            return -1;
        }
        Optional<Integer> leader = Optional.ofNullable(Leaders.all(quorum, main).get(lastEpoch())).map(Leader::id);
        long ofLeader = voters.voters().stream().filter(voter -> leader.equals(Optional.of(voter.id())))
            .mapToLong(this::withoutLeaderUntil).findAny().orElse(-1);
        return Math.max(ascending[ascending.length - voters.majority()], Math.min(ofLeader, ascending[voters.majority() - 1]));
    }

    private long withoutLeaderUntil(Voter voter) {
        long logged = quorum.textLogs().ofNode(voter.id()).stream().mapToLong(this::withoutLeaderUntil).min().orElse(-1);
        boolean wasStopped = cluster.lacksFrom(voter).isPresent() && cluster.series().copiesOf(voter).stream()
            .allMatch(copy -> copy.held().lastEpoch().orElse(-1) <= lastEpoch());
        return wasStopped ? Math.max(logged, copied(voter)) : logged;
    }

    /** The node has left the last epoch with no higher high watermark than the log's end, and has had no leader since. */
    private long withoutLeaderUntil(NodeLog log) {
        long until = -1;
        boolean hasLeft = false;
        // One line can say that the node left one leader and follows the next.
        LogLine lastEntry = null;
        for (NodeLog.RaftLine line : log.raftLines()) {
            switch (line.message()) {
                case RaftMessage.Left left when !line.mayBeForged() -> hasLeft = left.epoch() == lastEpoch()
                    && left.highWatermark() <= main.held().endOffset() && !line.line().equals(lastEntry);
                case RaftMessage.Break kind when kind != RaftMessage.Break.GAP -> { }
                case RaftMessage.Entered _, RaftMessage.Break _ -> {
                    hasLeft = false;
                    lastEntry = line.line();
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                    RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _ -> { }
            }
            until = hasLeft ? line.time().utc().orElse(until) : until;
        }
        return until;
    }

    /** Unless {@code collect} noted the time, we can only assume that the nodes were copied after the last line of any log. */
    private long copied(Voter voter) {
        OptionalLong noted = cluster.series().copiesOf(voter).stream()
            .flatMap(copy -> copy.scan().copyNotes().flatMap(FileReading::value).stream())
            .mapToLong(notes -> notes.from().toEpochMilli()).max();
        if (noted.isPresent() || !assumesLateCopies) {
            return noted.orElse(-1);
        }
        return quorum.textLogs().nodes().stream().filter(log -> log.nodeId().isPresent())
            .flatMapToLong(log -> log.last().utc().stream()).max().orElse(-1);
    }

    private int lastEpoch() {
        return main.held().lastEpoch().orElse(-1);
    }
}
