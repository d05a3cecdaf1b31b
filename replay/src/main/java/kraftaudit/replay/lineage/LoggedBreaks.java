package kraftaudit.replay.lineage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.traces.ForcedVoters;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog;

/** Finds the breaks that no two metadata logs prove, by comparing one with the text logs and the partition folders. */
final class LoggedBreaks {
    /** A leader logs its election and writes its record at once, by the same clock. */
    static final long AT_ONCE_MS = 5000;
    /** The nodes of one restore start within this time of each other. */
    private static final long ONE_RESTORE_MS = 600_000;
    private static final long SHORTEST_RESTORE_MS = 10_000;
    /** A node that has kept the log from before a wipe meets a leader of the new one within this time. */
    private static final long FINDS_LEADER_MS = 60_000;

    private final CaptureHistory history;
    private final Branch main;
    private final LogPlaces places;
    private final NavigableMap<Integer, Event.LeaderChange> elections = new TreeMap<>();
    private final LoggedSplits splits;

    private LoggedBreaks(CaptureHistory history) {
        this.history = history;
        main = history.main().orElseThrow();
        places = new LogPlaces(history);
        main.state().elections().forEach(one -> elections.put(one.at().epoch(), one));
        splits = new LoggedSplits(main, places, elections);
    }

    static List<Break> of(CaptureHistory history, TextLogs logs) {
        if (logs.nodes().isEmpty() && history.branches().size() == 1 || history.main().isEmpty()) {
            return List.of();
        }
        LoggedBreaks finder = new LoggedBreaks(history);
        Stream<Break> ofCommits = logs.nodes().stream().flatMap(node -> LoggedCommit.in(node).stream()
            .filter(commit -> commit.line().time().millis() >= finder.places.start() || finder.precedesLog(commit))
            .flatMap(commit -> finder.lostCommit(node, commit).stream()));
        Stream<Break> ofLeaders = logs.nodes().stream().flatMap(finder.splits::in);
        Stream<Break> ofRegressions = finder.regressions(logs).stream();
        Stream<Break> ofChanges = logs.nodes().stream().flatMap(node -> finder.forgottenChanges(node).stream());
        Stream<Break> ofTails = history.branches().stream().skip(1).flatMap(tail -> finder.lostTail(tail).stream());
        List<Break> distinct = new ArrayList<>();
        Stream.of(ofCommits, ofLeaders, ofRegressions, ofChanges, ofTails).flatMap(found -> found)
            .sorted(Comparator.comparing(Break::doubt).thenComparing(LoggedBreaks::isRoughlyDated)
                .thenComparingLong(one -> -one.reached()))
            .forEachOrdered(one -> {
                if (distinct.stream().noneMatch(known -> finder.areSame(known, one) || wasUndoneBy(known, one))) {
                    distinct.add(one);
                }
            });
        boolean wasWiped = distinct.stream().anyMatch(one -> one.kind() == Break.Kind.WIPE && one.isCertain());
        return distinct.stream().filter(one -> !wasWiped || !isTooQuick(one))
            .map(one -> isTooQuick(one) ? finder.withOpenKind(one) : one).toList();
    }

    /** The lines that would show a wipe at the start of this log can be missing. */
    private Break withOpenKind(Break restore) {
        boolean isYoung = main.held().epochAt(0).isPresent() && restore.time() - places.start() < FINDS_LEADER_MS;
        return !isYoung || restore.fork().orElseThrow().byRecovery() ? restore
            : new Break(Break.Kind.RESTORE_OR_WIPE, restore.doubt(), restore.basis(),
                Interval.at(places.start()).with(restore.during()), Optional.empty(), restore.reached(), restore.nodes(),
                restore.holders(), restore.sources());
    }

    /** No backup is restored in so short a pause. The node that logged the commit was still following the log before a wipe. */
    private static boolean isTooQuick(Break event) {
        return event.kind() == Break.Kind.RESTORE && event.fork().filter(fork -> fork.keptTime() >= 0)
            .filter(fork -> event.time() - fork.keptTime() < SHORTEST_RESTORE_MS).isPresent();
    }

    private static boolean isRoughlyDated(Break event) {
        return event.kind().isSuccession() && event.during().first() < event.time() && event.during().hasEnd();
    }

    /** A leader of the time that a restore undid is not in this log, and neither is a change of its static voters. */
    private static boolean wasUndoneBy(Break restore, Break suspected) {
        return !suspected.isCertain() && suspected.kind() == Break.Kind.SPLIT && suspected.time() < restore.time()
            && restore.fork().filter(fork -> fork.keptTime() < suspected.time()).isPresent();
    }

    /** Every node logs the same restore, each at its own time. */
    private boolean areSame(Break known, Break other) {
        if (!known.kind().isSuccession() || !other.kind().isSuccession()) {
            return known.nodes().equals(other.nodes()) && known.during().overlaps(other.during());
        }
        if (isRoughlyDated(other)) {
            return known.during().overlaps(other.during());
        }
        if (known.fork().isPresent() && other.fork().isPresent()) {
            return known.fork().equals(other.fork());
        }
        return Math.abs(known.time() - other.time()) < ONE_RESTORE_MS
            && places.offsetAt(known.time()) == places.offsetAt(other.time());
    }

    /** A commit in an epoch before that of offset 0 belongs to a log that was wiped, so it counts although it is older. */
    private boolean precedesLog(LoggedCommit commit) {
        return main.held().epochAt(0).stream().anyMatch(first -> commit.epoch() < first);
    }

    /** The leader of the next epoch must have had everything that was committed. */
    private Optional<Break> lostCommit(NodeLog node, LoggedCommit commit) {
        return Optional.ofNullable(elections.higherEntry(commit.epoch())).map(Map.Entry::getValue)
            .filter(next -> next.at().offset() < commit.highWatermark() && commit.time() < next.at().timestamp())
            .filter(next -> !splits.isOfOtherQuorum(node, commit, next))
            .flatMap(next -> restoreSince(commit.time(), next, commit.highWatermark(), commit.line()));
    }

    private Optional<Break> lostTail(Branch tail) {
        return elections.values().stream().filter(next -> tail.forkOffset().equals(OptionalLong.of(next.at().offset())))
            .findFirst().flatMap(next -> CreatedTopic.lastOn(tail, history)
                .filter(topic -> topic.at().timestamp() < next.at().timestamp())
                .flatMap(topic -> restore(next, topic.at().offset() + 1, topic.source()))
                .or(() -> Optional.ofNullable(elections.lowerEntry(next.at().epoch()))
                    .flatMap(before -> MajorityTail.of(tail, before.getValue(), next, history))
                    .flatMap(held -> restore(next, held.end(), "the copy " + held.copy()))));
    }

    /**
     * The log went back between a commit and an election. If the copies have a gap after the line of that commit, and then
     * records from before the election, it went back in that gap.
     */
    private Optional<Break> restoreSince(long committed, Event.LeaderChange latest, long reached, NodeLog.RaftLine line) {
        Event.LeaderChange election = firstSince(committed, latest);
        long logged = line.time().millis();
        long next = places.offsetAt(logged);
        Optional<Break> atElection = restore(election, reached, line.line().toString());
        if (places.covers(logged) || next >= election.at().offset()) {
            return atElection;
        }
        return atElection.map(shown -> new Break(Break.Kind.RESTORE_OR_WIPE, shown.doubt(), shown.basis(),
            Interval.at(logged).with(Interval.at(places.timeOf(next))), Optional.empty(), reached, shown.nodes(), List.of(),
            shown.sources()));
    }

    /** A restored quorum can use the epoch of that time again, so it may have gone back several elections earlier. */
    private Event.LeaderChange firstSince(long time, Event.LeaderChange latest) {
        return elections.headMap(latest.at().epoch(), false).descendingMap().values().stream()
            .takeWhile(election -> election.at().timestamp() > time + AT_ONCE_MS)
            .reduce(latest, (later, earlier) -> earlier);
    }

    /**
     * A voter change is written only after the one before it is committed. So a node that had two, and later leads an epoch
     * that begins below both without truncating its log, has been given an older one.
     */
    private List<Break> forgottenChanges(NodeLog node) {
        List<Break> found = new ArrayList<>();
        NavigableMap<Long, NodeLog.RaftLine> held = new TreeMap<>();
        NavigableMap<Long, NodeLog.RaftLine> beforeStart = new TreeMap<>();
        for (NodeLog.RaftLine line : node.raftLines().stream().filter(one -> !one.mayBeForged()).toList()) {
            switch (line.message()) {
                case RaftMessage.Voters voters when line.time().utc().orElse(-1) >= places.start() -> {
                    held.put(voters.offset(), line);
                }
                case RaftMessage.Break kind when kind == RaftMessage.Break.START -> {
                    beforeStart.putAll(held);
                    held.clear();
                }
                case RaftMessage.Truncated _, RaftMessage.Break _ -> {
                    held.clear();
                    beforeStart.clear();
                }
                case RaftMessage.Entered now when now.leads() && elections.containsKey(now.epoch()) -> {
                    Event.LeaderChange election = elections.get(now.epoch());
                    NavigableMap<Long, NodeLog.RaftLine> gone = beforeStart.tailMap(election.at().offset(), true);
                    if (gone.size() > 1 && Math.abs(line.time().millis() - election.at().timestamp()) <= AT_ONCE_MS) {
                        restore(election, gone.lowerKey(gone.lastKey()) + 1, gone.lastEntry().getValue().line().toString())
                            .ifPresent(found::add);
                    }
                    beforeStart.clear();
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                    RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _ -> { }
            }
        }
        return found;
    }

    private Optional<Break> restore(Event.LeaderChange election, long reached, String source) {
        long offset = election.at().offset();
        if (history.conflict() || offset >= main.provenEnd()) {
            return Optional.empty();
        }
        List<Integer> voters = election.grantingVoters().stream().map(VoterKey::id).sorted().toList();
        boolean byRecovery = history.copies().stream().flatMap(copy -> copy.epochs().stream())
            .anyMatch(span -> span.endOffset() == offset && span.startIsHere() && span.leaderChange().isEmpty());
        return Optional.of(new Break(offset == 0 ? Break.Kind.WIPE : Break.Kind.RESTORE, Break.Doubt.NONE, Break.Basis.TEXT_LOG,
            Interval.at(election.at().timestamp()), Optional.of(new Break.Fork(offset, places.timeOf(offset - 1), byRecovery)),
            reached, voters, holdersOfTail(election.at()), List.of(source)));
    }

    /** The nodes whose current copies have other records in the place of an election, unless they were copied before it. */
    private List<Integer> holdersOfTail(RecordAt election) {
        return history.series().current().stream()
            .filter(copy -> copy.held().divergence(main.held()).equals(OptionalLong.of(election.offset())))
            .filter(copy -> CopyDates.of(copy).noted().filter(noted -> noted.toEpochMilli() < election.timestamp()).isEmpty())
            .flatMap(copy -> copy.id().nodeId().stream().boxed()).distinct().toList();
    }

    /** A log that went back stays below the old high watermark for a while, so only the first line that shows it dates it. */
    private List<Break> regressions(TextLogs logs) {
        List<Regression> byTime = logs.nodes().stream().flatMap(node -> Regression.in(node).stream())
            .sorted(Comparator.comparingLong(Regression::time)).toList();
        List<Break> found = new ArrayList<>();
        long wentBack = Long.MIN_VALUE;
        for (Regression back : byTime) {
            boolean isKnown = !back.enters() && back.passed().time().millis() < wentBack;
            Optional<Break> event = explain(back).filter(one -> !isKnown || one.kind() != Break.Kind.RESTORE_OR_WIPE);
            event.ifPresent(found::add);
            wentBack = event.filter(one -> one.isCertain() && one.kind().isSuccession()).map(Break::time).orElse(wentBack);
        }
        return found;
    }

    /** The other log came before this one, after it, beside it, or was its own lost continuation. */
    private Optional<Break> explain(Regression back) {
        if (back.line().time().utc().isEmpty()) {
            return back.leads() ? Optional.of(outsideLog(back, Interval.ALWAYS)) : Optional.empty();
        }
        Optional<Event.LeaderChange> election = Optional.ofNullable(elections.get(back.epoch()));
        long passed = back.passed().time().millis();
        if (!back.enters() && election.isEmpty() && back.leads() && !places.covers(back.time())) {
            return Optional.of(outsideLog(back, Interval.at(back.time())));
        }
        if (!back.enters()) {
            return election.filter(own -> passed >= places.start() && passed < own.at().timestamp())
                .filter(own -> own.at().offset() < back.reached())
                .flatMap(own -> restoreSince(passed, own, back.reached(), back.passed()));
        }
        election = election.filter(own -> back.node().nodeId().equals(OptionalInt.of(own.leaderId())));
        if (passed < places.start() && main.held().epochAt(0).isPresent()) {
            return Optional.of(new Break(Break.Kind.WIPE, Break.Doubt.NONE, Break.Basis.TEXT_LOG, Interval.at(places.start()),
                Optional.of(new Break.Fork(0, -1, false)), back.reached(), nodeOf(back.node()), List.of(),
                List.of(back.line().line().toString())));
        }
        if (election.filter(own -> followsForcedVoters(own.at().offset(), back.reached())).isPresent()) {
            return Optional.empty();
        }
        Optional<Break> restore = election.filter(own -> back.leads())
            .filter(own -> Math.abs(back.time() - own.at().timestamp()) <= AT_ONCE_MS)
            .flatMap(own -> restore(firstSince(passed, own), back.reached(), back.line().line().toString()));
        if (restore.isPresent()) {
            return restore;
        }
        if (!places.covers(back.time())) {
            return Optional.of(outsideLog(back, Interval.at(back.time())));
        }
        // A follower also goes back if only its own disk was restored, and the log shows that the quorum did not.
        return back.leads() ? Optional.of(splits.begunBy(back.node(), back.line())) : Optional.empty();
    }

    /** A forced survivor that had voted for itself wins its last epoch again, although it has kept all that it saw committed. */
    private boolean followsForcedVoters(long election, long reached) {
        return ForcedVoters.in(history.copies()).stream()
            .anyMatch(forced -> forced.endOffset() == election && reached <= forced.first().offset());
    }

    /** Without the records of that time, only a leader shows that a majority went back. */
    private static Break outsideLog(Regression back, Interval during) {
        return new Break(Break.Kind.RESTORE_OR_WIPE, back.leads() ? Break.Doubt.NONE : Break.Doubt.ONLY_ONE_NODE,
            Break.Basis.TEXT_LOG, during, Optional.empty(), back.reached(), nodeOf(back.node()), List.of(),
            List.of(back.line().line().toString()));
    }

    private static List<Integer> nodeOf(NodeLog log) {
        return log.nodeId().stream().boxed().toList();
    }
}
