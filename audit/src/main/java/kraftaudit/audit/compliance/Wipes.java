package kraftaudit.audit.compliance;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.When;
import kraftaudit.audit.controllers.SuccessiveLogs;
import kraftaudit.audit.history.WipedMetadata;
import kraftaudit.audit.quorum.Extent;
import kraftaudit.audit.quorum.Extents;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.NodeLog.RaftLine;
import kraftaudit.replay.traces.RaftMessage;

/** The signs of another metadata log of which there is no copy: the brokers' partitions, and elections in the text logs. */
final class Wipes {
    private static final String WIPED = "The cluster had an earlier metadata log, which was wiped.";

    private final Analysis analysis;
    private final Branch main;
    private final long start;
    private final long end;

    /**
     * A node that keeps its files can only be elected in a higher epoch than all those before its last start.
     *
     * @param passed the highest commit that the node had seen before
     */
    private record RepeatedElection(NodeLog node, Commit passed, int epoch, RaftLine line) {
        String evidence() {
            return line.line() + " shows the election for an epoch that this node had already passed";
        }
    }

    private record Commit(int epoch, long endOffset, long time) {
    }

    /** The cluster must have a branch. */
    Wipes(Analysis analysis) {
        this.analysis = analysis;
        main = analysis.cluster().main().orElseThrow();
        LogClock clock = new LogClock(analysis.cluster(), main);
        start = clock.start().orElse(0);
        end = clock.end().orElse(Long.MAX_VALUE);
    }

    boolean isAnyLogged() {
        return elections().findAny().isPresent();
    }

    /** A wipe is not repaired while brokers still have the partitions of the earlier log. */
    Stream<Ruling> all() {
        List<Integer> brokers = beginsAtZero() ? WipedMetadata.brokersShowing(analysis) : List.of();
        Stream<Ruling> byPartitions = brokers.stream().map(broker -> Judgement.fail(WIPED, RuleControls.AUDIT)
            .shownBy("broker " + broker + " has partitions of topics that this log never had").during(Extent.ALWAYS));
        boolean areBothCopied = SuccessiveLogs.of(analysis).all().size() > 1;
        return areBothCopied ? byPartitions : Stream.concat(byPartitions, elections().flatMap(one -> judge(one).stream()));
    }

    private boolean beginsAtZero() {
        return main.held().epochAt(0).isPresent();
    }

    /** The other log came before this one, after it, or beside it. */
    private Optional<Ruling> judge(RepeatedElection election) {
        long time = election.line().time().millis();
        if (election.line().time().utc().isEmpty()) {
            return Optional.of(Judgement.fail("A text log shows that a metadata log was wiped, at an unknown time.",
                NextStep.of("Give the time zone of the text logs with --log-zone.")).shownBy(election.evidence())
                .during(Extent.ALWAYS));
        }
        if (election.passed().time() < start && (beginsAtZero() || time < start || fitsThisLog(election))) {
            NextStep step = NextStep.of("Find out why the controllers were formatted again. To check the new log by itself, "
                + "begin with --since " + Instant.ofEpochMilli(Extents.startOfSecond(start)) + ".");
            return Optional.of(Judgement.fail(WIPED, step).shownBy(election.evidence()).during(Extent.of(Long.MIN_VALUE, -1)))
                .filter(any -> beginsAtZero());
        }
        if (time > end) {
            return Optional.of(Judgement.fail("A text log shows that the metadata log was wiped after these records.",
                NextStep.of("Copy the controllers again.")).shownBy(election.evidence()).during(Extent.from(Long.MAX_VALUE)));
        }
        String node = election.node().nodeId().stream().mapToObj(id -> "Controller " + id).findFirst().orElse("A controller");
        return Optional.of(Judgement.fail(node + " led a second metadata log" + When.text(" from ", time) + " on.",
            NextStep.of("Copy that controller too, and follow the steps of `kraft-audit audit`.")).shownBy(election.evidence())
            .during(extent(time, rejoined(election))));
    }

    private boolean fitsThisLog(RepeatedElection election) {
        return election.epoch() >= main.held().epochAt(main.held().startOffset()).orElse(0);
    }

    /** When the node next followed a leader, and saw this log committed beyond what it had seen before. */
    private long rejoined(RepeatedElection election) {
        return election.node().raftLines().stream().dropWhile(line -> line != election.line())
            .dropWhile(line -> !(line.message() instanceof RaftMessage.Followed))
            .filter(line -> line.message() instanceof RaftMessage.Committed commit && !line.mayBeForged()
                && commit.endOffset() > election.passed().endOffset()
                && main.held().epochAt(commit.endOffset() - 1).equals(OptionalInt.of(commit.epoch())))
            .mapToLong(line -> line.time().millis()).findFirst().orElse(Long.MAX_VALUE);
    }

    private Extent extent(long from, long until) {
        Extents log = new Extents(analysis.cluster());
        try {
            return log.at(from).through(until > end ? Extent.ALWAYS : log.at(until));
        } catch (IOException unreadable) {
            return Extent.ALWAYS;
        }
    }

    private Stream<RepeatedElection> elections() {
        return analysis.textLogs().nodes().stream().flatMap(log -> electionsIn(log).stream());
    }

    private static List<RepeatedElection> electionsIn(NodeLog log) {
        List<RepeatedElection> all = new ArrayList<>();
        Optional<Commit> committed = Optional.empty();
        Optional<Commit> beforeStart = Optional.empty();
        for (RaftLine line : log.raftLines().stream().filter(one -> !one.mayBeForged()).toList()) {
            if (line.message() == RaftMessage.Break.START) {
                beforeStart = committed;
            } else if (line.message() instanceof RaftMessage.Committed commit) {
                committed = committed.filter(highest -> highest.epoch() > commit.epoch())
                    .or(() -> Optional.of(new Commit(commit.epoch(), commit.endOffset(), line.time().millis())));
            } else if (line.message() instanceof RaftMessage.Entered now && now.leads()
                && now.epoch() <= beforeStart.map(Commit::epoch).orElse(-1)) {
                all.add(new RepeatedElection(log, beforeStart.orElseThrow(), now.epoch(), line));
                committed = Optional.empty();
                beforeStart = Optional.empty();
            }
        }
        return all;
    }
}
