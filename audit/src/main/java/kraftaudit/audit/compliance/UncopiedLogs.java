package kraftaudit.audit.compliance;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.When;
import kraftaudit.audit.controllers.RepeatedElection;
import kraftaudit.audit.controllers.Rollback;
import kraftaudit.audit.controllers.SuccessiveLogs;
import kraftaudit.audit.history.WipedMetadata;
import kraftaudit.audit.quorum.Extent;
import kraftaudit.audit.quorum.Extents;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.NodeLog.RaftLine;
import kraftaudit.replay.traces.RaftMessage;
import kraftaudit.replay.traces.StaticList;

/** Finds a second metadata log that was not copied, from the brokers' partitions and the elections in the text logs. */
final class UncopiedLogs {
    private static final String WIPED = "The cluster had an earlier metadata log, which was wiped.";
    /** A node logs a commit at most this long after the record was written. */
    private static final long COMMIT_MS = 2000;
    private static final NextStep COPY_AND_AUDIT = NextStep.of("Run `kraft-audit audit` on current copies of all controllers. If "
        + "that controller has rejoined the quorum, begin the period after that.");

    private final Analysis analysis;
    private final Branch main;
    private final long start;
    private final long end;

    /** The cluster must have a branch. */
    UncopiedLogs(Analysis analysis) {
        this.analysis = analysis;
        main = analysis.cluster().main().orElseThrow();
        LogClock clock = new LogClock(analysis.cluster(), main);
        start = clock.start().orElse(0);
        end = clock.end().orElse(Long.MAX_VALUE);
    }

    boolean isAnyLogged() {
        return elections().anyMatch(RepeatedElection::leads);
    }

    /** Whether what was logged at a time belongs to a log that was wiped before this one began. */
    boolean isOfEarlierLog(long time) {
        return elections().filter(RepeatedElection::leads).mapToLong(one -> one.line().time().utc().orElse(Long.MAX_VALUE))
            .anyMatch(wiped -> time < wiped && wiped < start);
    }

    /** A wipe is not repaired while brokers still have the partitions of the earlier log. */
    Stream<Ruling> wipes() {
        List<Integer> brokers = beginsAtZero() ? WipedMetadata.brokersShowing(analysis) : List.of();
        Stream<Ruling> byPartitions = brokers.stream().map(broker -> Judgement.fail(WIPED, RuleControls.AUDIT)
            .shownBy("broker " + broker + " has partitions of topics that this log never had").during(Extent.ALWAYS));
        boolean areBothCopied = SuccessiveLogs.of(analysis).all().size() > 1;
        return areBothCopied ? byPartitions : Stream.concat(byPartitions, elections().flatMap(one -> judge(one).stream()));
    }

    /** A static leader whose list needs nobody of the quorum's majority can commit records of its own. */
    Stream<Ruling> ofOtherLists() {
        return analysis.textLogs().nodes().stream().flatMap(node -> node.raftLines().stream().filter(this::ledApart)
            .map(line -> Judgement.incomplete(name(node) + " led with its own list of voters, so the quorum may have split.",
                COPY_AND_AUDIT).shownBy(line.line().toString()).during(untilRejoined(node, line))));
    }

    private boolean ledApart(RaftLine line) {
        long time = line.time().utc().orElse(-1);
        if (!(line.message() instanceof RaftMessage.Led led) || line.mayBeForged() || time < start || time > end
            || hasEpoch(led.epoch())) {
            return false;
        }
        Extent then = extent(time, time);
        return main.spans().stream().filter(span -> span.source() == VoterSource.STATIC)
            .filter(span -> Extent.of(span.from(), span.to()).overlaps(then)).flatMap(span -> span.voters().stream())
            .anyMatch(voters -> StaticList.canElectApart(voters.ids(), led.voters()));
    }

    private boolean hasEpoch(int epoch) {
        return main.held().ranges().stream().anyMatch(range -> range.epoch() == epoch);
    }

    private static String name(NodeLog node) {
        return node.nodeId().stream().mapToObj(id -> "Controller " + id).findFirst().orElse("A controller");
    }

    private boolean beginsAtZero() {
        return main.held().epochAt(0).isPresent();
    }

    /** The other log came before this one, after it, or beside it. */
    private Optional<Ruling> judge(RepeatedElection election) {
        if (election.line().time().utc().isEmpty()) {
            return election.leads() ? Optional.of(undatedWipe(election)) : Optional.empty();
        }
        long time = election.line().time().millis();
        if (election.passed().time() < start && (beginsAtZero() || time < start || fitsThisLog(election))) {
            return beginsAtZero() ? Optional.of(earlierLog(election)) : Optional.empty();
        }
        if (time > end) {
            return Optional.of(laterLog(election));
        }
        if (!election.leads()) {
            return restoreInGap(election);
        }
        boolean isRollback = Rollback.all(analysis).stream().anyMatch(one -> Rollback.isSame(election, one.election()));
        return isRollback ? Optional.empty() : Optional.of(parallelLog(election));
    }

    /** Without the records of that time, nothing shows that only this node went back. */
    private Optional<Ruling> restoreInGap(RepeatedElection election) {
        long time = election.line().time().millis();
        Extent then = extent(time, time);
        if (main.held().epochAt(then.first() - 1).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(shownBy(election, Judgement.incomplete(name(election.node()) + " went back to an earlier epoch"
            + When.text(" at ", time) + ", so the quorum may have been restored from a backup.",
            NextStep.of("Add copies of the controllers that were taken soon after that.")),
            Extent.of(then.first(), then.last())));
    }

    private static Ruling undatedWipe(RepeatedElection election) {
        return shownBy(election, Judgement.fail("A text log shows that a metadata log was wiped, at an unknown time.",
            NextStep.of("Give the time zone of the text logs with --log-zone.")), Extent.ALWAYS);
    }

    private Ruling earlierLog(RepeatedElection election) {
        NextStep step = NextStep.of("Find out why the controllers were formatted again. To check the new log by itself, "
            + "begin with --since " + Instant.ofEpochMilli(Extents.startOfSecond(start)) + ".");
        // The copies of another history count in every period, so a later beginning does not help then.
        return shownBy(election, Judgement.fail(WIPED, analysis.neighbours().isEmpty() ? step : RuleControls.AUDIT),
            Extent.of(Long.MIN_VALUE, -1));
    }

    /** A follower also goes back if only its own disk was restored from a backup. */
    private static Ruling laterLog(RepeatedElection election) {
        NextStep step = NextStep.of("Copy the controllers again.");
        Judgement wiped = election.leads()
            ? Judgement.fail("A text log shows that the metadata log was wiped after these records.", step)
            : Judgement.incomplete("The metadata log may have been wiped after these records.", step);
        return shownBy(election, wiped, Extent.from(Long.MAX_VALUE));
    }

    private Ruling parallelLog(RepeatedElection election) {
        Extent led = untilRejoined(election.node(), election.line());
        String since = When.text(" from ", election.line().time().millis());
        return shownBy(election, Judgement.fail(name(election.node()) + " led a second metadata log" + since + " on.",
            COPY_AND_AUDIT), Extent.of(led.first(), led.last()));
    }

    private static Ruling shownBy(RepeatedElection election, Judgement judgement, Extent extent) {
        return judgement.shownBy(election.line().line() + " shows the election for an epoch that this node had already passed")
            .during(extent);
    }

    private boolean fitsThisLog(RepeatedElection election) {
        return main.state().events().only(Event.LeaderChange.class).anyMatch(own -> own.at().epoch() == election.epoch()
            && election.node().nodeId().equals(OptionalInt.of(own.leaderId())));
    }

    /** From a line until the node commits a current record of this log, or after a restart follows in its epoch. */
    private Extent untilRejoined(NodeLog node, RaftLine first) {
        List<RaftLine> later = node.raftLines().stream().dropWhile(line -> line != first).toList();
        long rejoined = Stream.concat(later.stream().filter(this::commitsThisLog).limit(1),
            later.stream().dropWhile(line -> line.message() != RaftMessage.Break.START).filter(this::followsThisLog).limit(1))
            .mapToLong(line -> line.time().millis()).min().orElse(Long.MAX_VALUE);
        return extent(first.time().millis(), rejoined);
    }

    private boolean commitsThisLog(RaftLine line) {
        long time = line.time().millis();
        return line.message() instanceof RaftMessage.Committed commit && !line.mayBeForged() && time <= end
            && main.held().epochAt(commit.endOffset() - 1).equals(OptionalInt.of(commit.epoch()))
            && extent(time - COMMIT_MS, time).overlaps(Extent.of(commit.endOffset(), commit.endOffset()));
    }

    private boolean followsThisLog(RaftLine line) {
        long time = line.time().millis();
        return line.message() instanceof RaftMessage.Entered entered && !entered.leads() && !line.mayBeForged()
            && main.held().epochAt(extent(time, time).last()).equals(OptionalInt.of(entered.epoch()));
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
        return RepeatedElection.all(analysis).stream();
    }
}
