package kraftaudit.replay.quorum.changes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.sightings.BlindSpot;
import kraftaudit.replay.quorum.sightings.CheckedZones;
import kraftaudit.replay.quorum.sightings.NodeReplay;
import kraftaudit.replay.quorum.sightings.Sighting;
import kraftaudit.replay.quorum.sightings.UnchangedOffsets;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.witness.Blackouts;
import kraftaudit.replay.quorum.witness.Handover;
import kraftaudit.replay.quorum.witness.RiskyMoment;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/** The voters records that nodes logged, and that no copy holds any more: they were truncated, or retention took them. */
final class LoggedChanges {
    /** By how much the clocks of two nodes may differ. */
    private static final long SKEW_MS = 5000;
    /** How exact the time of a change has to be. */
    private static final long EXACT_MS = 5000;
    private static final int UNKNOWN_EPOCH = -1;
    private final QuorumEvidence quorum;
    private final CaptureHistory cluster;
    private final Branch main;
    private final LogClock clock;
    private final List<Break> breaks;
    /** For each record, the best witness first. */
    private final Map<RaftMessage.Voters, List<Sighting>> sightings = new LinkedHashMap<>();
    private final List<NodeReplay.Abort> aborts = new ArrayList<>();
    /** For each epoch, the lines that show a commit in it, by their end offset. */
    private final Map<Integer, NavigableMap<Long, RaftLine>> commits = new HashMap<>();
    private final List<UnchangedOffsets> unchanged = new ArrayList<>();
    private final Set<RaftMessage.Voters> upgrades = new HashSet<>();
    private final Map<Integer, List<RaftLine>> linesByNode = new HashMap<>();
    private final List<RaftLine> wentBack = new ArrayList<>();
    private final NavigableMap<Long, Event.LeaderChange> elections = new TreeMap<>();

    /** The cluster must have a branch. */
    LoggedChanges(QuorumEvidence quorum, List<Break> breaks) {
        this.quorum = quorum;
        this.breaks = breaks;
        cluster = quorum.cluster();
        main = cluster.main().orElseThrow();
        main.state().elections().forEach(election -> elections.put(election.at().offset(), election));
        // Older lines are of a history that was formatted away.
        long created = elections.containsKey(0L) ? elections.get(0L).at().timestamp() - SKEW_MS : 0;
        clock = new LogClock(cluster, main);
        for (NodeLog log : quorum.textLogs().nodes()) {
            List<RaftLine> lines = CheckedZones.of(log, main, clock).stream()
                .filter(line -> line.message() instanceof RaftMessage.Break || line.time().utc().orElse(created) >= created)
                .toList();
            NodeReplay node = new NodeReplay(lines);
            node.sightings().forEach(one -> sightings.computeIfAbsent(one.record(), first -> new ArrayList<>()).add(one));
            aborts.addAll(node.aborts());
            upgrades.addAll(node.upgrades());
            unchanged.add(new UnchangedOffsets(lines));
            lines.forEach(this::note);
            log.nodeId().ifPresent(id -> linesByNode.computeIfAbsent(id, first -> new ArrayList<>()).addAll(lines));
        }
        sightings.values().forEach(same -> same.sort(Comparator.comparing((Sighting one) -> one.line().mayBeForged())
            .thenComparing(one -> one.arrival() != Sighting.Arrival.WRITTEN).thenComparing(one -> one.line().time())));
    }

    private void note(RaftLine line) {
        switch (line.message()) {
            case RaftMessage.Committed commit when !line.mayBeForged() -> {
                commits.computeIfAbsent(commit.epoch(), epoch -> new TreeMap<>()).putIfAbsent(commit.endOffset(), line);
            }
            case RaftMessage.Left left when left.led() && !line.mayBeForged() -> {
                commits.computeIfAbsent(left.epoch(), epoch -> new TreeMap<>()).putIfAbsent(left.highWatermark(), line);
            }
            case RaftMessage.WentBack _ -> wentBack.add(line);
            case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.Committed _, RaftMessage.Left _, RaftMessage.Waits _,
                RaftMessage.LacksMajority _, RaftMessage.Aborted _, RaftMessage.OfController _, RaftMessage.Configured _,
                RaftMessage.LastLine _, RaftMessage.Break _ -> { }
        }
    }

    List<NodeReplay.Abort> aborts() {
        return aborts;
    }

    List<BlindSpot> blindSpots() {
        return BlindSpot.all(main.state(), linesByNode);
    }

    /** The voters that a node had before a record. */
    Optional<VoterSet> before(long offset, VoterSet voters) {
        return before(sightings.getOrDefault(new RaftMessage.Voters(Effect.comparable(voters), offset), List.of()));
    }

    private static Optional<VoterSet> before(List<Sighting> same) {
        return same.stream().flatMap(one -> one.before().stream()).findFirst();
    }

    /** A record that a copy holds is only included if the text logs show its epoch and its loss. */
    List<QuorumChange> all() {
        List<QuorumChange> attempts = new ArrayList<>();
        sightings.forEach((record, same) -> {
            Set<Integer> recorded = recordedIn(record);
            byWritingEpoch(same, recorded).forEach((epoch, ofOneWrite) -> {
                if (!recorded.contains(epoch)) {
                    attempt(ofOneWrite).ifPresent(attempts::add);
                } else if (cluster.status(record.offset(), epoch) == Status.UNPROVEN) {
                    attempt(ofOneWrite).filter(one -> one.epoch().isPresent() && one.isLost())
                        .ifPresent(attempts::add);
                }
            });
        });
        return attempts;
    }

    /**
     * A change that is repeated can get the offset of the lost one, in a later epoch. Each sighting belongs to the last write
     * that the node can have seen. A write that neither a copy nor its leader's log shows has the key {@link #UNKNOWN_EPOCH}.
     */
    private static Map<Integer, List<Sighting>> byWritingEpoch(List<Sighting> same, Set<Integer> recorded) {
        NavigableSet<Integer> writes = new TreeSet<>(recorded);
        same.stream().filter(one -> one.arrival() == Sighting.Arrival.WRITTEN).forEach(one -> writes.add(one.epoch()));
        boolean earlierWrite = writes.isEmpty() || same.stream().anyMatch(one -> one.truncated().isPresent())
            && same.stream().anyMatch(one -> one.latestEpoch() < writes.first());
        if (earlierWrite) {
            writes.add(UNKNOWN_EPOCH);
        }
        return same.stream().collect(Collectors.groupingBy(one -> writes.floor(Math.max(one.latestEpoch(), writes.first())),
            TreeMap::new, Collectors.toList()));
    }

    /** The epochs in which copies hold a record. */
    private Set<Integer> recordedIn(RaftMessage.Voters record) {
        return cluster.branches().stream().map(branch -> branch.state().voters().at(record.offset()))
            .filter(step -> step.offset() == record.offset() && step.cause().kind() == Cause.Kind.RECORD && has(step, record))
            .map(step -> step.cause().epoch()).collect(Collectors.toSet());
    }

    private static boolean has(Step<VoterSet> step, RaftMessage.Voters record) {
        return step.value().map(Effect::comparable).equals(Optional.of(record.voters()));
    }

    private Optional<QuorumChange> attempt(List<Sighting> same) {
        if (same.isEmpty() || same.get(0).record().offset() < ChangeVerdicts.FIRST_BATCH_END) {
            return Optional.empty();
        }
        Sighting best = same.get(0);
        RaftMessage.Voters record = best.record();
        Sighting timed = best.line().time().utc().isPresent() ? best : same.stream()
            .filter(one -> one.arrival() == Sighting.Arrival.AT_ONCE && one.line().time().utc().isPresent()).findFirst()
            .orElse(best);
        OptionalLong time = timed.line().time().utc();
        Step<VoterSet> inLog = main.state().voters().at(record.offset() - 1);
        Optional<VoterSet> before = before(same);
        if (before.isEmpty() && has(inLog, record)) {
            // It can be the content of a checkpoint, without the line that says so.
            return Optional.empty();
        }
        if (before.isEmpty() && main.held().epochAt(record.offset() - 1).isPresent() && inLog.cause().epoch() <= best.epoch()) {
            before = inLog.value().filter(set -> Effect.comparable(set).changeTo(record.voters()).isOneStep());
        }
        Optional<Effect> meant = before.isEmpty() && upgrades.contains(record) ? Optional.of(Effect.toDynamic(record.voters()))
            : Effect.between(before, record.voters());
        return meant.map(effect -> new QuorumChange(record.offset(), time.orElse(Long.MAX_VALUE),
            timed.arrival() == Sighting.Arrival.LATER && !followsEndOfEpoch(timed) ? OptionalLong.empty() : time,
            best.arrival() == Sighting.Arrival.WRITTEN ? OptionalInt.of(best.epoch()) : OptionalInt.empty(), effect,
            new SeenIn.Lines(best.line().line(), best.line().mayBeForged(), truncations(same)), fate(same)));
    }

    /** A record beyond the surviving part of its epoch was written after that, so a line right after it has its time. */
    private boolean followsEndOfEpoch(Sighting one) {
        long end = one.epoch() < 0 ? 0 : main.held().endOfEpoch(one.epoch(), Long.MAX_VALUE - 1);
        try {
            return end > 0 && end <= one.record().offset() && one.line().time().millis() - clock.timeAt(end - 1) <= EXACT_MS;
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static List<LogLine> truncations(List<Sighting> same) {
        return same.stream().flatMap(one -> one.truncated().stream()).map(RaftLine::line).distinct().toList();
    }

    private Fate fate(List<Sighting> same) {
        Sighting best = same.get(0);
        long offset = best.record().offset();
        if (best.line().mayBeForged()) {
            return new Fate.Untrusted();
        }
        boolean replaced = main.isProven(offset) && !isUndecodable(offset);
        boolean dropped = replaced || same.stream().anyMatch(Sighting::overtaken);
        Optional<Fate.LoggedCommit> commit = same.stream().flatMap(one -> commit(one).stream()).findFirst();
        if (replaced && isUndone(same)) {
            return commit.or(() -> laterChange(best)).map(Fate.class::cast).orElse(new Fate.Restored());
        }
        if (commit.isPresent() && (dropped || main.held().epochAt(offset).isPresent() && !isUndecodable(offset))) {
            return new Fate.Contradicted(commit.get());
        }
        if (commit.isPresent()) {
            return commit.get();
        }
        Optional<LogLine> without = unchanged.stream().flatMap(node -> node.shownBy(offset).stream()).findFirst();
        if (cluster.conflict() || !dropped && without.isEmpty()) {
            return new Fate.Open(false, List.of());
        }
        if (truncations(same).isEmpty() && reachedMajority(same)) {
            return new Fate.HeldByMajority();
        }
        Optional<LogLine> onlySign = without.filter(line -> !dropped);
        Optional<Event.LeaderChange> next = elections.headMap(offset, true).descendingMap().values().stream().limit(1)
            .filter(election -> !recordedIn(best.record()).contains(election.at().epoch()) || replaced)
            .filter(election -> main.held().has(offset, election.at().epoch())).findFirst();
        List<Integer> emptied = emptied(same, next);
        if (!emptied.isEmpty()) {
            return new Fate.Forgotten(emptied, onlySign);
        }
        return truncations(same).isEmpty() && next.filter(election -> mayBeRestored(same, election)).isPresent()
            ? new Fate.Unwitnessed() : new Fate.Lost(next.stream().mapToInt(Event.LeaderChange::leaderId).findFirst(),
                replaced ? main.proofsOf(offset) : List.of(), onlySign);
    }

    /** A restore before an election drops records without a truncation. Text logs can still show that no majority had one. */
    private boolean mayBeRestored(List<Sighting> same, Event.LeaderChange election) {
        VoterSet voters = same.getFirst().record().voters();
        return Blackouts.of(quorum).stream().filter(blackout -> blackout.witness().isEmpty()).map(RiskyMoment::handover)
            .filter(pause -> pause.offset() == election.at().offset())
            .anyMatch(pause -> voters.ids().stream().filter(id -> !neverRead(id, same, pause)).count() >= voters.majority());
    }

    private boolean neverRead(int node, List<Sighting> same, Handover pause) {
        return Collections.disjoint(same.stream().map(Sighting::line).toList(), linesByNode.getOrDefault(node, List.of()))
            && quorum.textLogs().ofNode(node).stream().anyMatch(log -> log.last().utc().isPresent()
                && log.coverage().covers(Lines.QUORUM, pause.pause().first(), pause.pause().last()));
    }

    private boolean reachedMajority(List<Sighting> same) {
        VoterSet voters = same.get(0).record().voters();
        List<RaftLine> lines = same.stream().map(Sighting::line).toList();
        return voters.ids().stream().filter(id -> !Collections.disjoint(lines, linesByNode.getOrDefault(id, List.of())))
            .count() >= voters.majority();
    }

    /** Whether a restore took the record away, before any node had truncated it. */
    private boolean isUndone(List<Sighting> same) {
        Sighting best = same.get(0);
        long truncated = same.stream().flatMap(one -> one.truncated().stream()).mapToLong(line -> line.time().millis()).min()
            .orElse(Long.MAX_VALUE);
        return breaks.stream().filter(event -> event.kind() == Break.Kind.RESTORE && event.isCertain())
            .anyMatch(event -> event.undid(best.record().offset(), best.line().time().millis()) && truncated >= event.time());
    }

    /** A leader accepts a change only after the one before it is committed. */
    private Optional<Fate.LoggedCommit> laterChange(Sighting written) {
        return sightings.values().stream().flatMap(List::stream)
            .filter(next -> written.arrival() == Sighting.Arrival.WRITTEN && next.arrival() == Sighting.Arrival.WRITTEN)
            .filter(next -> next.epoch() == written.epoch() && next.record().offset() > written.record().offset())
            .filter(next -> !next.line().mayBeForged() && next.before().equals(Optional.of(written.record().voters())))
            .findFirst().map(next -> new Fate.NextChange(next.line().line()));
    }

    private boolean isUndecodable(long offset) {
        return main.state().events().from(offset).stream().limit(1).map(LogState.Sourced::event)
            .anyMatch(event -> event.at().offset() == offset && event instanceof Event.Undecodable);
    }

    /** A leader never truncates. So what a node got in an epoch is committed with any later record of that epoch. */
    private Optional<Fate.LoggedCommit> commit(Sighting one) {
        long offset = one.record().offset();
        Optional<RaftLine> inEpoch = Optional.ofNullable(commits.get(one.epoch())).map(ends -> ends.higherEntry(offset))
            .map(Map.Entry::getValue);
        Optional<Fate.LoggedCommit> logged = one.committed().or(() -> inEpoch).map(line -> new Fate.LaterOffset(line.line()));
        long endOfEpoch = one.epoch() < 0 ? 0 : main.held().endOfEpoch(one.epoch(), main.provenHeldEnd() - 1);
        if (logged.isEmpty() && endOfEpoch > offset && main.isProven(endOfEpoch - 1)) {
            return Optional.of(new Fate.LaterRecord(one.epoch()));
        }
        return logged;
    }

    /** The voters that lost their logs between the record and its truncation. */
    private List<Integer> emptied(List<Sighting> same, Optional<Event.LeaderChange> next) {
        Sighting best = same.get(0);
        VoterSet voters = best.record().voters();
        // If no line has the time of the record, it is only known to be younger than the voters before it.
        long earliest = main.state().voters().at(best.record().offset() - 1).cause().timestamp();
        long from = best.line().time().utc().stream().filter(time -> best.epoch() >= 0 || earliest < 0).findFirst()
            .orElse(earliest);
        long until = same.stream().flatMap(one -> one.truncated().stream()).flatMapToLong(line -> line.time().utc().stream())
            .min().orElse(Long.MAX_VALUE);
        Stream<Integer> logged = wentBack.stream().filter(line -> from <= line.time().millis() && line.time().millis() <= until)
            .map(line -> ((RaftMessage.WentBack) line.message()).node()).filter(voters::hasId);
        return Stream.concat(EmptiedVoters.since(from, Optional.of(voters), next, cluster.copies()).stream(), logged).distinct()
            .sorted().toList();
    }
}
