package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.LoggedProgress;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.copy.traces.Resignation;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/**
 * Finds what the text logs say about the commit of each voters record. Epochs and offsets are used again after a restore, so a
 * node's lines only count while the last voters record that it logged is in this log.
 */
public final class LoggedCommits {
    /** Failed calls that are closer together than this are one {@link FailedCalls}. */
    private static final long SHORT_PAUSE_MS = 5000;
    private static final long JITTER_MS = 1000;

    private final Branch main;
    private final NodeLog log;
    private final Map<Cause, LoggedProgress> progress;
    private final List<Resignation> resignations;

    private Optional<Latest> latest = Optional.empty();
    private Optional<RaftMessage.LacksMajority> complaint = Optional.empty();
    private List<Integer> behind = List.of();
    /** Whether the node is reading its own log at a start, instead of fetching. */
    private boolean isStarting;
    private boolean leads;
    /** -1 until a line names it. */
    private int epoch = -1;

    /** The node's latest voters record, and its line about it. */
    private record Latest(Cause record, VoterSet voters, NodeLog.RaftLine line) {
    }

    private LoggedCommits(Branch main, NodeLog log, Map<Cause, LoggedProgress> progress, List<Resignation> resignations) {
        this.main = main;
        this.log = log;
        this.progress = progress;
        this.resignations = resignations;
    }

    /** @param logs those of this cluster */
    public static CaptureHistory addedTo(CaptureHistory cluster, TextLogs logs) {
        Map<Cause, LoggedProgress> progress = new HashMap<>();
        List<Resignation> resignations = new ArrayList<>();
        for (Branch main : cluster.main().stream().toList()) {
            for (NodeLog log : logs.nodes()) {
                LoggedCommits node = new LoggedCommits(main, log, progress, resignations);
                log.raftLines().stream().filter(line -> !line.mayBeForged()).forEach(node::accept);
                node.addFailedCalls();
            }
        }
        return Replay.withLoggedProgress(cluster, progress, resignations);
    }

    private void accept(NodeLog.RaftLine line) {
        RaftMessage message = line.message();
        switch (message) {
            case RaftMessage.Voters voters -> read(line, voters);
            case RaftMessage.Break _, RaftMessage.Truncated _ -> {
                latest = Optional.empty();
                isStarting = message == RaftMessage.Break.START;
                leads = false;
                epoch = -1;
            }
            case RaftMessage.LoadsCheckpoint _ -> latest = Optional.empty();
            case RaftMessage.Entered entered -> {
                isStarting = false;
                leads = entered.leads();
                epoch = entered.epoch();
            }
            case RaftMessage.LacksMajority lacks -> complaint = Optional.of(lacks);
            case RaftMessage.Committed commit -> passed(line, commit.endOffset());
            case RaftMessage.Waits waits -> {
                behind = waits.behind();
                passed(line, waits.highWatermark());
                if (isOfItsEpoch()) {
                    heldUp(line, waits.highWatermark(), false);
                }
            }
            case RaftMessage.Left left -> {
                passed(line, left.highWatermark());
                if (left.led()) {
                    steppedDown(line, left);
                    leads = false;
                }
            }
            case RaftMessage.Dynamic _, RaftMessage.FailedAppend _, RaftMessage.Loads _, RaftMessage.Initialized _,
                RaftMessage.Led _, RaftMessage.Followed _, RaftMessage.Wrote _, RaftMessage.Aborted _, RaftMessage.WentBack _,
                RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _ -> { }
        }
    }

    private void read(NodeLog.RaftLine line, RaftMessage.Voters voters) {
        Step<VoterSet> step = main.state().voters().at(voters.offset());
        boolean isInThisLog = step.offset() == voters.offset()
            && step.value().map(VoterSet::ids).equals(Optional.of(voters.voters().ids()));
        latest = isInThisLog ? Optional.of(new Latest(step.cause(), voters.voters(), line)) : Optional.empty();
        behind = List.of();
        if (isInThisLog && !isStarting && !leads && log.nodeId().isPresent() && line.time().utc().isPresent()) {
            add(known -> known.withFetch(log.nodeId().getAsInt(), line.time().millis() + line.time().inexact()));
        }
    }

    private void passed(NodeLog.RaftLine line, long highWatermark) {
        if (latest.isPresent() && highWatermark > latest.get().record().offset()) {
            add(known -> known.with(new LoggedProgress.Passed(highWatermark, line.line().toString())));
        }
    }

    /** A lost change can be repeated at the same offset, in a later epoch. */
    private boolean isOfItsEpoch() {
        return latest.isPresent() && (epoch < 0 || epoch == latest.get().record().epoch());
    }

    private void heldUp(NodeLog.RaftLine line, long highWatermark, boolean steppedDown) {
        if (latest.isEmpty() || highWatermark > latest.get().record().offset()) {
            return;
        }
        List<Integer> waitsFor = behind.isEmpty() ? silentVoters() : behind;
        long inexact = line.time().inexact() + latest.get().line().time().inexact();
        add(known -> known.with(new LoggedProgress.HeldUp(highWatermark, onClockOfRecords(line.time()), inexact, steppedDown,
            waitsFor, line.line().toString())));
    }

    /** The leader logs the record as it writes it, so the time of a later line needs no time zone. */
    private long onClockOfRecords(LogTime time) {
        LogTime written = latest.orElseThrow().line().time();
        return latest.get().record().timestamp() + Math.max(0, time.millis() - written.millis() - written.inexact());
    }

    /** For a node that still leads at the end of its log. */
    private void addFailedCalls() {
        if (!isOfItsEpoch() || !leads && epoch >= 0 || isStarting) {
            return;
        }
        long written = latest.orElseThrow().line().time().millis();
        for (int voter : latest.get().voters().ids()) {
            List<FailedCalls> calls = log.failedCalls().stream().filter(spell -> spell.purpose() == FailedCalls.Purpose.QUORUM
                && spell.peer() == voter && spell.last().millis() >= written).toList();
            unreached(calls, written).ifPresent(since -> add(known -> known.with(voter, since)));
        }
    }

    /**
     * A leader calls a voter that does not fetch twice in each fetch timeout. So the pauses between the failures show that
     * timeout, and a longer pause shows that the voter answered.
     */
    private Optional<LoggedProgress.Unreached> unreached(List<FailedCalls> calls, long written) {
        long pause = IntStream.range(1, calls.size())
            .mapToLong(i -> calls.get(i).first().millis() - calls.get(i - 1).last().millis()).max().orElse(0);
        boolean isRegular = IntStream.range(1, calls.size()).allMatch(i -> calls.get(i).first().equals(calls.get(i).last())
            && calls.get(i).first().millis() - calls.get(i - 1).first().millis() >= pause - JITTER_MS);
        long longest = isRegular ? Math.max(SHORT_PAUSE_MS, pause + JITTER_MS) : SHORT_PAUSE_MS;
        if (calls.isEmpty() || calls.get(0).first().millis() > written + longest) {
            return Optional.empty();
        }
        long until = onClockOfRecords(calls.get(isRegular ? calls.size() - 1 : 0).last());
        return Optional.of(new LoggedProgress.Unreached(until, until + longest, calls.get(0).line().toString()));
    }

    private void steppedDown(NodeLog.RaftLine line, RaftMessage.Left left) {
        if (latest.isPresent() && main.held().endOfEpoch(left.epoch(), Long.MAX_VALUE - 1) > latest.get().record().offset()) {
            long offset = latest.get().record().offset();
            heldUp(line, left.highWatermark(), true);
            if (left.highWatermark() <= offset || offset >= main.exposedEnd()) {
                resignations.add(new Resignation(left.epoch(), left.highWatermark()));
            }
        }
        complaint = Optional.empty();
    }

    private List<Integer> silentVoters() {
        if (complaint.isEmpty() || log.nodeId().isEmpty()) {
            return List.of();
        }
        return latest.orElseThrow().voters().ids().stream()
            .filter(id -> id != log.nodeId().getAsInt() && !complaint.get().fetched().contains(id)).toList();
    }

    private void add(UnaryOperator<LoggedProgress> more) {
        Cause record = latest.orElseThrow().record();
        progress.put(record, more.apply(progress.getOrDefault(record, LoggedProgress.NONE)));
    }
}
