package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.nodes.Rhythm;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.cluster.Journal;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.ForcedVoters;
import kraftaudit.replay.copy.traces.Silences;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.Value;
import kraftaudit.replay.textlog.Ending;

/** Finds the episodes of the quorum and its controllers. */
public final class QuorumHealth {
    /** This many leaders within {@link #STORM_MS} are a storm. A rolling restart of five controllers causes at most five. */
    public static final int STORM = 6;
    public static final long STORM_MS = 60 * Thresholds.MINUTE;
    /** A leader that is stopped has shut down this soon after its last record. */
    private static final long SHUTDOWN_MS = 10 * Thresholds.SECOND;

    private final CaptureHistory history;
    private final Branch main;
    private final List<LogPieces.Piece> log;
    private final List<Event.LeaderChange> leaders;
    private final List<Episode> episodes = new ArrayList<>();
    /** The shortest pause that means something in this log. */
    private long least;

    private QuorumHealth(CaptureHistory history) {
        this.history = history;
        this.main = history.main().orElseThrow();
        this.log = LogPieces.of(history, main);
        this.leaders = main.state().elections().toList();
    }

    /** The same, with what the text logs of the cluster's nodes say about the stops of leaders. */
    public static List<Episode> of(CaptureHistory history, Health health, List<Change> changes, Map<Branch, Journal> branches,
                                   TextLogs logs) {
        QuorumHealth quorum = new QuorumHealth(history);
        if (!quorum.log.isEmpty()) {
            quorum.silences();
            branches.forEach(quorum::branch);
            changes.forEach(quorum::change);
            quorum.storms(logs);
            quorum.voters(health);
        }
        return quorum.episodes;
    }

    private void add(Episode.Type type, long amount, Cause began, Cause ended) {
        episodes.add(Episode.ofNode(type, began.node(), amount, began, Optional.ofNullable(ended)));
    }

    /** -1 if the log begins within the epoch. */
    private int leaderOf(int epoch) {
        int index = Sorted.first(leaders.size(), i -> leaders.get(i).at().epoch() >= epoch);
        return index < leaders.size() && leaders.get(index).at().epoch() == epoch ? leaders.get(index).leaderId() : -1;
    }

    private Cause cause(Cause.Type type, RecordAt at) {
        return new Cause(type, leaderOf(at.epoch()), new Origin(at.offset(), at.epoch(), at.timestamp(), false));
    }

    private static Origin last(Run run) {
        return new Origin(run.endOffset() - 1, run.epoch(), run.lastTimestamp(), false);
    }

    /** A pause means something only if leaders write NoOps much more often than that, or if the voters restarted in it. */
    private void silences() {
        boolean noOps = log.stream().map(LogPieces.Piece::scan).anyMatch(Silences::hasNoOps);
        least = Silences.shortest(log.stream().map(LogPieces.Piece::run).toList());
        Map<Long, ForcedVoters> forced = forcedByEnd();
        for (int i = 1; i < log.size(); i++) {
            if (!beginsEpoch(i) || noOps && isIdleTerm(i - 1) || forced.containsKey(log.get(i).run().baseOffset())) {
                continue;
            }
            Run before = log.get(i - 1).run();
            Run run = log.get(i).run();
            long pause = run.stepAfter(before);
            for (int term = i; noOps && isIdleTerm(term); term++) {
                pause += log.get(term + 1).run().stepAfter(run);
                run = log.get(term + 1).run();
            }
            boolean isPaced = noOps && !Silences.lacksNoOps(before);
            if (isPaced ? pause >= least : pause >= Thresholds.NO_LEADER && beginsWithNewProcesses(run)) {
                Cause began = new Cause(Cause.Type.LAST_RECORD, leaderOf(before.epoch()), last(before));
                add(Episode.Type.NO_QUORUM_LEADER, isPaced ? 0 : 1, began, cause(Cause.Type.QUORUM_LEADER, run.firstBatch()));
            }
        }
        forced.values().forEach(this::aroundForced);
        episodes.sort(Comparator.comparingLong(silence -> silence.from().offset()));
    }

    private Map<Long, ForcedVoters> forcedByEnd() {
        Map<Long, ForcedVoters> byEnd = new TreeMap<>();
        ForcedVoters.in(main.copies().stream().flatMap(name -> history.copy(name).stream()).toList())
            .forEach(forced -> byEnd.putIfAbsent(forced.endOffset(), forced));
        return byEnd;
    }

    /** No leader wrote forced voters, so the outage began before them, and lasted until the next election. */
    private void aroundForced(ForcedVoters forced) {
        int epoch = forced.first().epoch();
        Cause began = new Cause(Cause.Type.LAST_RECORD, leaderOf(epoch),
            new Origin(forced.first().offset() - 1, epoch, forced.leaderEnd(), false));
        leaders.stream().filter(next -> next.at().offset() == forced.endOffset()).forEach(next -> {
            Origin elected = new Origin(next.at().offset(), next.at().epoch(), next.at().timestamp(), false);
            add(Episode.Type.NO_QUORUM_LEADER, 0, began, new Cause(Cause.Type.QUORUM_LEADER, next.leaderId(), elected));
        });
    }

    private boolean beginsEpoch(int piece) {
        return piece > 0 && piece < log.size() && log.get(piece).run().baseOffset() == log.get(piece - 1).run().endOffset()
            && log.get(piece).run().epoch() != log.get(piece - 1).run().epoch();
    }

    /** Whether a leader was replaced with nothing but its election in the log. The outage goes on through such a term. */
    private boolean isIdleTerm(int piece) {
        return beginsEpoch(piece) && beginsEpoch(piece + 1) && log.get(piece).run().batches() == 1;
    }

    /** Whether a leader and a majority of several voters register anew as soon as its epoch has begun. */
    private boolean beginsWithNewProcesses(Run first) {
        List<Event.RegisterController> all = main.state().events().only(Event.RegisterController.class).toList();
        Set<Integer> known = all.stream().filter(registered -> registered.at().offset() < first.baseOffset())
            .map(Event.RegisterController::controllerId).collect(Collectors.toSet());
        Set<Integer> restarted = all.stream().filter(registered -> registered.at().epoch() == first.epoch())
            .filter(registered -> registered.at().timestamp() - first.firstBatch().timestamp() <= Thresholds.NO_LEADER)
            .map(Event.RegisterController::controllerId).filter(known::contains).collect(Collectors.toSet());
        return leaders.stream().filter(change -> change.at().epoch() == first.epoch() && change.voters().size() > 1)
            .anyMatch(change -> restarted.contains(change.leaderId()) && 2 * restarted.size() > change.voters().size());
    }

    /**
     * The epochs that began because a leader was stopped in order. The metadata log shows that if the leader's next process
     * registers, which controllers only do from Kafka 3.7 on. Its text log also shows a stop without a restart.
     */
    private Set<Integer> handovers(TextLogs logs) {
        List<Term> terms = Term.of(history, main);
        TimeIndex<Episode> restarts = new TimeIndex<>();
        Episode.only(Episode.Type.CONTROLLER_RESTART, episodes)
            .forEach(restart -> restarts.add(restart, restart.began().time(), restart.began().time()));
        Map<Integer, TimeIndex<Ending>> stops = new HashMap<>();
        terms.forEach(term -> stops.computeIfAbsent(term.leader(), node -> orderlyStops(logs, node)));
        return IntStream.range(1, terms.size())
            .filter(i -> restarts.near(terms.get(i - 1).last(), terms.get(i - 1).last() + Thresholds.GRACE)
                .anyMatch(restart -> Intent.isHandoverFor(restart, terms.get(i - 1)))
                || endedWithStop(terms.get(i - 1), stops.get(terms.get(i - 1).leader())))
            .mapToObj(i -> terms.get(i).epoch()).collect(Collectors.toSet());
    }

    /** A text log whose time zone is unknown shows none. */
    private static TimeIndex<Ending> orderlyStops(TextLogs logs, int node) {
        TimeIndex<Ending> stops = new TimeIndex<>();
        logs.processes(node).flatMap(process -> process.ending().stream()).filter(ending -> ending.kind() == Ending.Kind.STOPPED)
            .forEach(stop -> stop.at().utc().ifPresent(time -> stops.add(stop, time, time)));
        return stops;
    }

    /** A leader that only got its signal when another had taken over lost the lead for some other reason. */
    private static boolean endedWithStop(Term term, TimeIndex<Ending> stops) {
        long replaced = term.successor().orElse(term.last()) + Thresholds.SECOND;
        return stops.near(term.last(), term.last() + SHUTDOWN_MS)
            .filter(stop -> stop.at().millis() >= term.last() && stop.at().millis() <= term.last() + SHUTDOWN_MS)
            .anyMatch(stop -> stop.stated().stream().allMatch(signal -> signal.first().millis() <= replaced));
    }

    /** Planned handovers make no storm. Nor does the only voter of a quorum, which elects itself at every start. */
    private void storms(TextLogs logs) {
        Set<Integer> planned = leaders.size() < STORM ? Set.of() : handovers(logs);
        List<Event.LeaderChange> elected = leaders.stream()
            .filter(change -> change.voters().size() != 1 && !planned.contains(change.at().epoch())).toList();
        int first = -1;
        int last = -1;
        for (int i = STORM - 1; i < elected.size(); i++) {
            long from = elected.get(i - STORM + 1).at().timestamp();
            long apart = elected.get(i).at().timestamp() - from;
            if (from > 0 && apart >= 0 && apart <= STORM_MS) {
                if (i - STORM + 1 > last) {
                    storm(elected, first, last);
                    first = i - STORM + 1;
                }
                last = i;
            }
        }
        storm(elected, first, last);
    }

    private void storm(List<Event.LeaderChange> elected, int first, int last) {
        if (first >= 0) {
            int count = leaders.indexOf(elected.get(last)) - leaders.indexOf(elected.get(first)) + 1;
            RecordAt latest = elected.get(last).at();
            long interval = (latest.timestamp() - elected.get(last - STORM + 1).at().timestamp()) / (STORM - 1);
            long quiet = log.getLast().run().lastTimestamp() - latest.timestamp();
            add(Episode.Type.ELECTION_STORM, count, cause(Cause.Type.QUORUM_LEADER, elected.get(first).at()),
                Rhythm.hasEnded(interval, quiet) ? cause(Cause.Type.QUORUM_LEADER, latest) : null);
        }
    }

    private void branch(Branch branch, Journal journal) {
        long fork = branch.forkOffset().orElseThrow();
        Run end = LogPieces.of(history, branch).stream().reduce((one, next) -> next).orElseThrow().run();
        Origin first = journal.times().isEmpty() ? last(end) : journal.times().getFirst();
        Cause began = new Cause(Cause.Type.LAST_RECORD, leaderOf(first.epoch()), first);
        if (history.conflict() && branch.provenEnd() > fork) {
            // If that side changed nothing, the split shows in the first election after the fork.
            Optional<Cause> elected = Stream.concat(branch.state().elections(), leaders.stream())
                .map(Event::at).filter(at -> at.offset() >= fork && journal.times().isEmpty())
                .min(Comparator.comparingLong(RecordAt::timestamp)).map(at -> cause(Cause.Type.LAST_RECORD, at));
            add(Episode.Type.SPLIT, journal.count(), elected.orElse(began), null);
        } else if (journal.count() > 0 && history.status(first.offset(), first.epoch()) == Status.LOST) {
            // The next leader began at or below the first lost offset, so the episode ends with the last lost record.
            Cause ended = leaders.stream().filter(next -> next.at().epoch() > first.epoch()).findFirst()
                .map(next -> new Cause(Cause.Type.QUORUM_LEADER, next.leaderId(), new Origin(end.endOffset() - 1, end.epoch(),
                    Math.max(next.at().timestamp(), first.timestamp()), false))).orElse(began);
            add(Episode.Type.LOST_CHANGES, journal.count(), new Cause(Cause.Type.DISCARDED_CHANGE, began.node(), first), ended);
        }
    }

    private void change(Change change) {
        Entity entity = change.entity();
        if (change.action() != Action.CHANGED || change.at().checkpoint()) {
            return;
        }
        if (entity.kind() == Kind.CONTROLLER && change.has(Brokers.INCARNATION)) {
            Cause registered = new Cause(Cause.Type.REGISTERED, entity.nodeId(), change.at());
            add(Episode.Type.CONTROLLER_RESTART, 0, registered, registered);
        } else if (entity.kind() == Kind.FEATURE && entity.name().equals(LogState.METADATA_VERSION)
            && entity.value("level") instanceof Value.Number level) {
            Cause raised = new Cause(Cause.Type.CREATED, -1, change.at());
            add(Episode.Type.UPGRADE, level.number(), raised, raised);
        }
    }

    // ---- voters whose copies end early ----

    private void voters(Health health) {
        List<CopyHistory> newest = new ArrayList<>();
        Optional<VoterSet> voters = main.lastVoters();
        for (int voter : voters.map(set -> List.copyOf(set.ids())).orElse(List.of())) {
            history.series().current().stream().filter(copy -> copy.id().nodeId().equals(OptionalInt.of(voter))
                && lastRun(copy).isPresent())
                .max(Comparator.comparingLong(copy -> lastRun(copy).orElseThrow().lastTimestamp()))
                .ifPresent(newest::add);
        }
        // Observers may have been copied later; R07 is about that.
        List<Cause> ends = newest.stream().map(copy -> new Cause(Cause.Type.LAST_RECORD, copy.id().nodeId().getAsInt(),
            last(lastRun(copy).orElseThrow()))).toList();
        newest.stream().flatMap(copy -> lastRun(copy).stream()).max(Comparator.comparingLong(Run::lastTimestamp))
            .ifPresent(end -> newest.forEach(copy -> voter(copy.id().nodeId().getAsInt(), copy, end, health, ends)));
    }

    private static Optional<Run> lastRun(CopyHistory copy) {
        return copy.scan().segments().stream().flatMap(segment -> segment.runs().stream())
            .filter(run -> run.endOffset() == copy.held().endOffset() && run.lastTimestamp() > 0).findFirst();
    }

    /** @param ends the last record of each voter's copy */
    private void voter(int id, CopyHistory copy, Run end, Health health, List<Cause> ends) {
        Origin last = last(lastRun(copy).orElseThrow());
        long behind = end.lastTimestamp() - last.timestamp();
        if (behind < least || history.conflict() || wasSeenAfter(id, last, end)) {
            return;
        }
        Optional<Long> copied = copy.scan().copyNotes().flatMap(FileReading::value).map(notes ->
            notes.from().toEpochMilli() - last.timestamp());
        boolean fenced = health.episodes().stream().anyMatch(episode -> episode.node() == id && episode.lasts()
            && episode.type() == Episode.Type.BROKER_DOWN);
        if (history.options().wasStopped(id) || fenced || copied.orElse(0L) >= Thresholds.NO_LEADER) {
            add(Episode.Type.VOTER_DOWN, behind, new Cause(Cause.Type.LAST_RECORD, id, last), null);
        } else if (copied.isEmpty() && (behind >= Thresholds.EARLY_COPY || leaderOf(last.epoch()) == id
            && end.epoch() > last.epoch() || othersEndTogether(end))) {
            // The leader wrote the later records, so if its copy is as old, the copying is the likelier cause.
            Cause own = new Cause(Cause.Type.LAST_RECORD, id, last);
            Cause trigger = ends.stream().filter(other -> other.node() == leaderOf(end.epoch()) && other.time() <= own.time()
                && other.at().epoch() == end.epoch()).findFirst().orElse(own);
            episodes.add(new Episode(Episode.Type.VOTER_ENDS_EARLY, id, Optional.empty(), behind, trigger, own,
                    Optional.empty()));
        }
    }

    /** Whether two copies end where the last voter does, so that they were not taken one after the other from running nodes. */
    private boolean othersEndTogether(Run end) {
        return history.series().current().stream().flatMap(copy -> lastRun(copy).stream())
            .filter(run -> Math.abs(end.lastTimestamp() - run.lastTimestamp()) <= Thresholds.SECOND).count() > 1;
    }

    /** Whether the log shows that the node ran after its copy ends, which makes it an early copy. */
    private boolean wasSeenAfter(int id, Origin last, Run end) {
        return leaderOf(end.epoch()) == id || main.state().events().from(last.offset() + 1).stream().map(LogState.Sourced::event)
            .filter(event -> event.at().timestamp() - last.timestamp() >= Thresholds.NO_LEADER)
            .anyMatch(event -> event instanceof Event.RegisterController registered && registered.controllerId() == id
                || event instanceof Event.LeaderChange change && change.grantingVoters().stream().anyMatch(voter ->
                voter.id() == id));
    }
}
