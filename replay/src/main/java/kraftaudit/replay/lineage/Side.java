package kraftaudit.replay.lineage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.traces.VoterDisks;

/** Copies whose committed records fit into one log. */
final class Side {
    private final List<CommittedLog> logs = new ArrayList<>();
    /** The copy that has committed the most. Other copies are compared with it, and with the records that lead up to it. */
    private CommittedLog furthest;
    /** Where it leaves the newest log, if a copy shows that. The tails of two restores can fit together, but differ in this. */
    private OptionalLong fork;

    private Side(CommittedLog first, OptionalLong fork) {
        this.fork = fork;
        furthest = first;
        logs.add(first);
    }

    /** Goes through the copies by time, and begins a new side with each that fits none. The side that wrote last comes last. */
    static List<Side> sort(List<CommittedLog> all) {
        List<Side> sides = new ArrayList<>();
        List<CommittedLog> byTime = all.stream().sorted(Comparator.comparingLong(CommittedLog::lastTime)).toList();
        Optional<HeldOffsets> newest = byTime.stream().reduce((earlier, later) -> later).map(CommittedLog::branch);
        for (CommittedLog log : byTime) {
            OptionalLong fork = log.forkFrom(newest.orElseThrow());
            sides.stream().filter(side -> side.furthest.against(log) == CommittedLog.Contradiction.NONE)
                .filter(side -> !log.descendsFromRivalOf(side.furthest) && !side.furthest.descendsFromRivalOf(log))
                .filter(side -> fork.isEmpty() || side.fork.isEmpty() || side.fork.equals(fork))
                .max(Comparator.<Side, Boolean>comparing(side -> side.furthest.history() == log.history()
                    && side.furthest.overlaps(log)).thenComparing(side -> side.sharesDiskWith(log))
                    .thenComparingLong(Side::lastTime))
                .ifPresentOrElse(side -> side.add(log, fork), () -> sides.add(new Side(log, fork)));
        }
        sides.sort(Comparator.comparingLong(Side::lastTime));
        return sides;
    }

    private void add(CommittedLog log, OptionalLong ownFork) {
        fork = ownFork.isPresent() ? ownFork : fork;
        logs.add(log);
        if (!log.spans().isEmpty() && log.end() >= furthest.end() || furthest.spans().isEmpty()) {
            furthest = log;
        }
    }

    private boolean sharesDiskWith(CommittedLog log) {
        return dynamicVoters(furthest).anyMatch(voter -> dynamicVoters(log).anyMatch(voter::sameVoter));
    }

    private static Stream<Voter> dynamicVoters(CommittedLog log) {
        return log.copy().state().voters().at(log.end() - 1).value().stream().flatMap(set -> set.voters().stream());
    }

    List<CommittedLog> logs() {
        return Collections.unmodifiableList(logs);
    }

    Stream<CommittedLog> logsOf(int node) {
        return logs.stream().filter(log -> log.copy().id().nodeId().equals(OptionalInt.of(node)));
    }

    /** Adds a copy of an earlier side if it has only their common past, so that the next break finds it. */
    void inherit(CommittedLog log) {
        boolean isPast = log.history() == furthest.history() && log.isOn(furthest.branch());
        if (isPast && logs.stream().noneMatch(own -> own == log)) {
            logs.add(log);
        }
    }

    /** When it added the node of a copy to its voters with another disk, if that was after the copy's last record. */
    OptionalLong newDiskAfter(CommittedLog log) {
        long last = CopyDates.lastWritten(log.copy()).orElseThrow();
        Map<Voter, Long> added = Standings.additions(furthest.copy().state());
        return added.keySet().stream()
            .filter(voter -> log.copy().id().nodeId().equals(OptionalInt.of(voter.id()))
                && !VoterDisks.isOf(voter, log.copy().id()))
            .mapToLong(added::get).filter(time -> time > last).min();
    }

    CommittedLog furthest() {
        return furthest;
    }

    long lastTime() {
        return furthest.lastTime();
    }

    Stream<EpochSpan> spans() {
        return logs.stream().flatMap(log -> log.spans().stream());
    }

    /** The strongest contradiction between a log and any of these. */
    CommittedLog.Contradiction against(CommittedLog other) {
        return logs.stream().map(other::against).max(Comparator.naturalOrder()).orElseThrow();
    }

    /** The nodes that hold one of its records from an offset on, or have elected one of their leaders. */
    Set<Integer> nodesFrom(long offset) {
        Stream<Integer> holders = logs.stream().filter(log -> log.held().endOffset() > offset)
            .flatMap(log -> log.copy().id().nodeId().stream().boxed());
        Stream<Integer> electors = spans().filter(span -> span.startOffset() >= offset)
            .flatMap(span -> span.leaderChange().stream()).flatMap(election -> election.grantingVoters().stream())
            .map(VoterKey::id);
        return Stream.concat(holders, electors).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The nodes that have run on its records from an offset on, each with the last time that shows it. A controller registers
     * once it has loaded the log, and a broker that has registered is unfenced once it has caught up.
     */
    Map<Integer, Long> followersFrom(long offset) {
        Map<Integer, Long> seen = new HashMap<>();
        for (CommittedLog log : logs) {
            log.spans().stream().filter(span -> span.startOffset() >= offset).forEach(span -> log.leaders(span.epoch())
                .forEach(leader -> seen.merge(leader, span.lastTimestamp(), Math::max)));
            // A copy with only the common past can end in a tail of the other log.
            if (log.end() > offset) {
                log.copy().state().events().from(offset).stream().map(LogState.Sourced::event)
                    .forEach(event -> followerIn(event, offset).ifPresent(node -> seen.merge(node, event.at().timestamp(),
                        Math::max)));
            }
        }
        return seen;
    }

    /**
     * The brokers that its checkpoints show in service, with a process that another side does not know. Each has the time of the
     * last such checkpoint. This remains when retention has deleted the registration.
     */
    Map<Integer, Long> newBrokers(Side other) {
        Set<DirectoryId> known = other.logs.stream().flatMap(log -> brokersIn(log.copy().scan().scans()))
            .map(Event.RegisterBroker::incarnationId).collect(Collectors.toSet());
        return brokersIn(furthest.copy().scan().checkpoints())
            .filter(broker -> !broker.fenced() && !known.contains(broker.incarnationId()))
            .collect(Collectors.toMap(Event.RegisterBroker::brokerId, broker -> broker.at().timestamp(), Math::max));
    }

    private static Stream<Event.RegisterBroker> brokersIn(List<Scan> files) {
        return files.stream().flatMap(file -> file.events().stream()).filter(Event.RegisterBroker.class::isInstance)
            .map(Event.RegisterBroker.class::cast);
    }

    static OptionalInt followerIn(Event event, long offset) {
        return switch (event) {
            case Event.RegisterController controller -> OptionalInt.of(controller.controllerId());
            case Event.BrokerRegistrationChange change when change.fenced() < 0 && change.brokerEpoch() >= offset -> {
                yield OptionalInt.of(change.brokerId());
            }
            case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.OfBroker _, Event.UnregisterController _,
                Event.Unusable _ -> OptionalInt.empty();
        };
    }

    /** The controllers that voted for the leader whose epoch begins at an offset; empty if none begins there. */
    List<Integer> electorsAt(long offset) {
        return spans().filter(span -> span.startOffset() == offset).flatMap(span -> span.leaderChange().stream())
            .flatMap(election -> election.grantingVoters().stream()).map(VoterKey::id).toList();
    }

    /** The addresses with which its controllers last registered. */
    Map<Integer, List<Endpoint>> addresses() {
        Map<Integer, List<Endpoint>> byNode = new HashMap<>();
        registrations().filter(Event.RegisterController.class::isInstance).map(Event.RegisterController.class::cast)
            .forEach(registered -> byNode.put(registered.controllerId(), registered.endpoints()));
        return byNode;
    }

    /** Whether a copy is of a dedicated controller that voted once, and no longer does at the end of this side. */
    boolean hasRetired(CommittedLog log) {
        int node = log.copy().id().nodeId().orElse(-1);
        boolean hasVoted = log.voters().contains(node) || log.copy().state().voters().values().anyMatch(set -> set.hasId(node));
        return hasVoted && !furthest.voters().contains(node) && !hasBroker(node);
    }

    boolean hasBroker(int node) {
        return registrations().anyMatch(event -> event instanceof Event.RegisterBroker broker && broker.brokerId() == node);
    }

    private Stream<Event> registrations() {
        DirectoryScan files = furthest.copy().scan();
        return Stream.concat(files.checkpoints().stream(), files.segments().stream()).flatMap(scan -> scan.events().stream());
    }
}
