package kraftaudit.replay.lineage;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.textlog.NodeLog;

/** Finds the leaders in the text logs that led another log, at a time that the copied one covers. */
record LoggedSplits(Branch main, LogPlaces places, Map<Integer, Event.LeaderChange> elections) {
    /** A log begins with a LeaderChange record, and in a dynamic quorum with its kraft.version and its voters. */
    private static final int FIRST_BATCH = 3;

    Stream<Break> in(NodeLog node) {
        return node.raftLines().stream().filter(line -> !line.mayBeForged() && line.time().utc().orElse(-1) >= places.start())
            .filter(line -> line.time().millis() <= places.end())
            .flatMap(line -> secondLeader(node, line).or(() -> otherList(node, line)).stream());
    }

    /** An epoch has one leader. If the copied log had elected its own before, no restore has used the epoch again. */
    private Optional<Break> secondLeader(NodeLog node, NodeLog.RaftLine line) {
        if (!(line.message() instanceof RaftMessage.Entered entered) || !entered.leads()) {
            return Optional.empty();
        }
        return Optional.ofNullable(elections.get(entered.epoch()))
            .filter(own -> node.nodeId().orElse(own.leaderId()) != own.leaderId())
            .filter(own -> own.at().timestamp() + LoggedBreaks.AT_ONCE_MS < line.time().millis())
            .filter(own -> nextCommit(node, line).filter(commit -> commit.epoch() == entered.epoch()).isPresent())
            .map(own -> begunBy(node, line));
    }

    /** A static leader whose list needs nobody of the quorum's majority can commit records of its own. */
    private Optional<Break> otherList(NodeLog node, NodeLog.RaftLine line) {
        if (!(line.message() instanceof RaftMessage.Led led) || main.held().endOfEpoch(led.epoch(), Long.MAX_VALUE - 1) > 0) {
            return Optional.empty();
        }
        boolean isApart = spansAt(places.offsetAt(line.time().millis())).filter(span -> span.source() == VoterSource.STATIC)
            .flatMap(span -> span.voters().stream()).anyMatch(voters -> StaticList.canElectApart(voters.ids(), led.voters()));
        if (!isApart) {
            return Optional.empty();
        }
        boolean committedNothing = nextCommit(node, line)
            .filter(commit -> commit.epoch() > led.epoch() && elections.containsKey(commit.epoch())).isPresent();
        return committedNothing ? Optional.empty() : Optional.of(split(node, line, Break.Doubt.ONLY_ONE_NODE));
    }

    /** Whether static voters could commit something without any voter of an election, so that none of those had to go back. */
    boolean isOfOtherQuorum(NodeLog node, LoggedCommit commit, Event.LeaderChange election) {
        List<Integer> voters = election.voters().stream().map(VoterKey::id).toList();
        long others = commit.voters().stream().filter(id -> !voters.contains(id)).count();
        return others > commit.voters().size() / 2 && !voters.contains(node.nodeId().orElse(-1))
            && spansAt(election.at().offset()).anyMatch(span -> span.source() == VoterSource.STATIC);
    }

    /** If the same voters elected this leader while the copied log stood still, they were wiped or restored. */
    Break begunBy(NodeLog node, NodeLog.RaftLine election) {
        Break split = split(node, election, Break.Doubt.NONE);
        long then = places.offsetAt(split.time());
        // The line of an election also lists the voters.
        Optional<List<Integer>> sameVoters = node.raftLines().stream().dropWhile(line -> line != election).limit(2)
            .flatMap(line -> line.message() instanceof RaftMessage.Led led ? Stream.of(led.voters()) : Stream.empty())
            .filter(listed -> spansAt(then).flatMap(span -> span.voters().stream())
                .anyMatch(voters -> !StaticList.canElectApart(voters.ids(), listed))).findFirst();
        boolean stoodStill = !main.held().epochAt(then - 1).equals(main.held().epochAt(then));
        if (sameVoters.isEmpty() || !stoodStill || !split.during().hasEnd()) {
            return split;
        }
        Optional<Break.Fork> fork = nextCommit(node, election).filter(first -> first.endOffset() <= FIRST_BATCH)
            .map(first -> new Break.Fork(0, -1, false));
        return new Break(Break.Kind.INTERLUDE, split.doubt(), split.basis(), split.during(), fork, 0, sameVoters.get(), List.of(),
            split.sources());
    }

    private Stream<VoterSpan> spansAt(long highWatermark) {
        return main.spans().stream().filter(span -> span.from() <= highWatermark && highWatermark <= span.to());
    }

    /** Empty if the text log has a gap before it. */
    private static Optional<RaftMessage.Committed> nextCommit(NodeLog node, NodeLog.RaftLine after) {
        return node.raftLines().stream().dropWhile(line -> line != after).map(NodeLog.RaftLine::message)
            .takeWhile(message -> message != RaftMessage.Break.GAP).filter(RaftMessage.Committed.class::isInstance)
            .map(RaftMessage.Committed.class::cast).findFirst();
    }

    private Break split(NodeLog node, NodeLog.RaftLine first, Break.Doubt doubt) {
        long began = first.time().millis();
        return new Break(Break.Kind.SPLIT, doubt, Break.Basis.TEXT_LOG,
            new Interval(began, Math.max(began, places.rejoined(node, first))), Optional.empty(), 0,
            node.nodeId().stream().boxed().toList(), List.of(), List.of(first.line().toString()));
    }
}
