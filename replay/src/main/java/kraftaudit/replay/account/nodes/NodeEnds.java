package kraftaudit.replay.account.nodes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.replay.account.nodes.NodeEnd.State;
import kraftaudit.replay.account.nodes.NodeEnd.Vote;
import kraftaudit.replay.account.nodes.NodeSigns.Sign;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/**
 * Decides how each node is at the end. The newest process counts: a broker that the metadata shows as shut down may be starting
 * again, or run as a mere controller.
 *
 * @param leader    that of the last epoch in the metadata log
 * @param endTime   that of the last metadata record; negative if there is none
 * @param otherDisk the voters whose copies have another directory id than the quorum knows
 * @param otherSide the nodes that have committed other records than the main branch
 * @param leftEpoch the nodes whose quorum-state names the leader of a later epoch than their own log has
 * @param cutShort  the nodes whose last segment is missing from the copy, which so shows nothing about their fetches
 */
public record NodeEnds(QuorumAtEnd quorum, Optional<Integer> leader, long endTime, TextLogs logs, boolean isLeaderless,
                       Set<Integer> otherDisk, Set<Integer> otherSide, Set<Integer> leftEpoch, Set<Integer> cutShort,
                       List<Term> terms) {
    /** A node fetches twice a second, and a starting broker logs every two seconds. */
    private static final long STALE_MS = 30_000;
    private static final long FOLLOWS_MS = 5_000;

    private record Condition(State state, long since) {
        /** A broker can be out of service long before its last process ends. */
        Condition notBefore(long alive) {
            return since > 0 && alive - since > NodeStates.SAME_MOMENT_MS ? new Condition(state, alive) : this;
        }
    }

    /**
     * @param signs empty if the node was not copied
     * @param broker its broker's last phase
     * @param since when that began; negative if it is unknown
     */
    public NodeEnd of(NodeHistory node, Chronicle chronicle, Optional<NodeSigns> signs, Broker.Phase broker, long since) {
        Optional<KafkaProcess> newest = newest(node.id(), signs);
        long outOfService = broker.isDown() ? since : -1;
        boolean hasOnlyCheckpoints = cutShort.contains(node.id()) && endTime >= 0 && leader.isEmpty()
            && !has(signs, Sign.SEEN_RUNNING);
        boolean isShown = !hasOnlyCheckpoints && (signs.isPresent() || broker != Broker.Phase.UNREGISTERED || newest.isPresent());
        Condition condition = newest.flatMap(process -> byProcess(node, process, signs, outOfService))
            .or(() -> leftCluster(node, signs))
            .or(() -> broker == Broker.Phase.STARTING ? byRegistration(signs, outOfService) : Optional.empty())
            .orElseGet(() -> byOtherSigns(node, isShown, outOfService));
        boolean onlyFetches = broker == Broker.Phase.ONLINE && !quorum.voters().contains(node.id());
        if (onlyFetches && signs.isPresent() && isBehind(signs.get(), condition.state())) {
            condition = new Condition(State.BEHIND, signs.get().lastRecord());
        }
        boolean failed = condition.state() == State.FAILED_START || condition.state() == State.HALTED;
        CauseKind cause = failed ? CauseKind.of(newest.orElseThrow().ending().orElseThrow())
            : chronicle.blame(node).kind();
        Optional<Absence> fault = chronicle.lasting(node.id());
        if (!cause.isShown() && fault.isEmpty() && condition.state() == State.DOWN && broker == Broker.Phase.FENCED) {
            // Kafka records no controlled shutdown of a broker that leads nothing.
            cause = node.last().map(Absence::cause).filter(CauseKind.STOPPED::equals).orElse(cause);
        }
        if (fault.isPresent() && (condition.state() == State.DOWN || condition.state() == State.UNHEARD)) {
            condition = new Condition(condition.state(), fault.get().from());
        }
        boolean isOnlyFenced = !cause.isShown() && newest.flatMap(KafkaProcess::ending).isEmpty() && node.unanswered().isEmpty();
        if (condition.state() == State.DOWN && isOnlyFenced && signs.isPresent() && fetchesSince(signs.get(), outOfService)) {
            condition = new Condition(State.UP, -1);
        } else if (condition.state() == State.DOWN) {
            condition = condition.notBefore(lastSignOfLife(signs, newest, cause));
        }
        return new NodeEnd(node.id(), condition.state(), condition.since(), condition.state() == State.UP ? CauseKind.NOT_SHOWN
            : cause, newest.flatMap(KafkaProcess::startup), vote(node, condition.state(), signs, newest), broker);
    }

    /** A node that is only out of reach goes on logging, so its text log counts only if the process is known to have died. */
    private static long lastSignOfLife(Optional<NodeSigns> signs, Optional<KafkaProcess> newest, CauseKind cause) {
        long lastRecord = signs.map(NodeSigns::lastRecord).orElse(-1L);
        if (newest.isEmpty() || cause != CauseKind.KILLED && cause != CauseKind.POWER_LOSS) {
            return lastRecord;
        }
        return Math.max(lastRecord, newest.get().last().utc().orElse(-1));
    }

    /** Whether a node has followed the metadata log to its end, well after its broker went out of service. */
    private boolean fetchesSince(NodeSigns copy, long outOfService) {
        boolean hasStopped = copy.has(Sign.SAID_STOPPED) || copy.has(Sign.SOME_DISK_CLOSED);
        return !hasStopped && outOfService > 0 && copy.lastRecord() - outOfService > FOLLOWS_MS
            && endTime - copy.lastRecord() < FOLLOWS_MS;
    }

    /** Empty if the node's own metadata log goes on long after its text log, which then shows an earlier time. */
    private Optional<KafkaProcess> newest(int node, Optional<NodeSigns> signs) {
        long lastRecord = signs.map(NodeSigns::lastRecord).orElse(-1L);
        return logs.ofNode(node).stream().max(Comparator.comparing(NodeLog::last)).flatMap(NodeLog::current)
            .filter(process -> lastRecord - latest(process.last()) <= Absences.SLACK_MS);
    }

    /** The latest time that a line can have been written at. One without a timestamp can be of any time. */
    private static long latest(LogTime time) {
        return time.utc().orElse(time.written() > 0 ? time.written() + Absences.WESTERNMOST_MS : Long.MAX_VALUE);
    }

    /** A node whose log goes on under another cluster id is down in this cluster, unless other files show that it is back. */
    private Optional<Condition> leftCluster(NodeHistory node, Optional<NodeSigns> signs) {
        long lastRecord = signs.map(NodeSigns::lastRecord).orElse(endTime);
        return logs.ofNode(node.id()).stream().max(Comparator.comparing(NodeLog::last))
            .filter(log -> log.continuedIn().filter(later -> later.last().millis() > lastRecord).isPresent())
            .filter(log -> node.liveness() != Liveness.RUNNING)
            .map(log -> new Condition(State.DOWN, Math.max(log.last().utc().orElse(-1), signs.isPresent() ? lastRecord : -1)));
    }

    /** Empty if the text log leaves it open. */
    private Optional<Condition> byProcess(NodeHistory node, KafkaProcess process, Optional<NodeSigns> signs, long outOfService) {
        boolean seenRunning = has(signs, Sign.SEEN_RUNNING);
        if (process.ending().isPresent()) {
            Ending ending = process.ending().get();
            State state = switch (ending.kind()) {
                case FAILED_START -> State.FAILED_START;
                case HALTED -> State.HALTED;
                case STOPPED, SHUTDOWN_UNFINISHED, VANISHED, NOT_SHOWN -> State.DOWN;
            };
            // The text log can be copied after collect has looked for the process.
            long ended = ending.at().utc().orElse(-1);
            boolean endedSinceSeen = seenRunning && ended > signs.orElseThrow().lastNote();
            boolean runsAgain = node.liveness() == Liveness.RUNNING && !endedSinceSeen;
            return runsAgain ? Optional.empty() : Optional.of(new Condition(state, ended));
        }
        // Connections are refused until a start has finished, so that shows no failure.
        boolean hasFailed = node.failure().filter(absence -> absence.isUnheard() || process.startup().isEmpty()).isPresent();
        if (hasFailed || has(signs, Sign.SAID_STOPPED) && !seenRunning) {
            return Optional.empty();
        }
        long last = process.last().utc().orElse(-1);
        if (process.startup().isPresent()) {
            boolean endsWithQuorum = quorum.hasNoLeader() && last - endTime <= STALE_MS;
            boolean goesOn = seenRunning || last > 0 && latestTime() - last <= STALE_MS && !endsWithQuorum;
            return Optional.of(new Condition(goesOn ? State.STARTING : State.PERHAPS_STARTING, process.first().utc().orElse(-1)));
        }
        // Its broker is out of service, and yet a process has finished starting since.
        long ready = process.ready().flatMap(time -> time.utc().stream().boxed().findFirst()).orElse(-1L);
        boolean isBack = outOfService > 0 && ready > outOfService && node.unanswered().isEmpty();
        return isBack ? Optional.of(new Condition(State.UP, ready)) : Optional.empty();
    }

    /** Its broker has registered, and has not been unfenced since. */
    private static Optional<Condition> byRegistration(Optional<NodeSigns> signs, long registered) {
        if (has(signs, Sign.SEEN_RUNNING)) {
            return Optional.of(new Condition(State.STARTING, registered));
        }
        return has(signs, Sign.SAID_STOPPED) ? Optional.empty() : Optional.of(new Condition(State.PERHAPS_STARTING, registered));
    }

    private long latestTime() {
        return logs.nodes().stream().flatMapToLong(log -> log.last().utc().stream()).reduce(endTime, Math::max);
    }

    /** @param isShown whether any file or record is about the node */
    private Condition byOtherSigns(NodeHistory node, boolean isShown, long outOfService) {
        long since = node.last().map(Absence::from).orElse(outOfService);
        if (node.failure().isPresent()) {
            return new Condition(node.failure().get().isUnheard() ? State.UNHEARD : State.DOWN, since);
        }
        if (node.liveness().isKnownDown()) {
            return new Condition(State.DOWN, since);
        }
        if (node.liveness().mayBeDown()) {
            return new Condition(node.liveness() == Liveness.WAITING ? State.WAITING : State.PERHAPS_DOWN, since);
        }
        if (node.unanswered().isPresent()) {
            return new Condition(State.UNANSWERED, node.unanswered().get().missed());
        }
        if (quorum.forgetful().contains(node.id())) {
            return new Condition(State.NO_LOG, -1);
        }
        if (quorum.down().contains(node.id()) || quorum.silent().contains(node.id())) {
            return new Condition(State.UNANSWERED, since);
        }
        return new Condition(isShown || leader.equals(Optional.of(node.id())) ? State.UP : State.NOT_SHOWN, -1);
    }

    private Vote vote(NodeHistory history, State state, Optional<NodeSigns> signs, Optional<KafkaProcess> newest) {
        int node = history.id();
        if (!quorum.voters().contains(node)) {
            return Vote.NONE;
        }
        if (state == State.NOT_SHOWN) {
            return Vote.NOT_SHOWN;
        }
        if (state != State.UP && state != State.STARTING && state != State.WAITING) {
            return Vote.AWAY;
        }
        if (otherSide.contains(node)) {
            return Vote.OTHER_SIDE;
        }
        if (otherDisk.contains(node)) {
            return Vote.OTHER_DISK;
        }
        if (state == State.WAITING || endTime < 0 || isLeaderless && quorum.campaigning().contains(node)) {
            return Vote.NO_LEADER;
        }
        if (signs.isPresent() && isStuck(signs.get(), newest, history.isMissedAsVoter() ? Stalls.BEHIND_MS : STALE_MS)) {
            return Vote.STUCK;
        }
        if (isLeaderless || quorum.campaigning().contains(node)) {
            return Vote.NO_LEADER;
        }
        if (leader.equals(Optional.of(node))) {
            return Vote.LEADS;
        }
        boolean isCurrent = signs.filter(copy -> endTime - copy.lastRecord() <= STALE_MS).isPresent();
        return isCurrent && !history.isMissedAsVoter() ? Vote.FOLLOWS : Vote.NOT_SHOWN;
    }

    /**
     * Whether the node ran without fetching while the others went on writing for {@code patience} milliseconds. A text log that
     * ends after the metadata log is not enough to show this, because it may have been copied later.
     */
    private boolean isStuck(NodeSigns copy, Optional<KafkaProcess> newest, long patience) {
        long ranUntil = copy.has(Sign.SEEN_RUNNING) ? copy.lastNote() : -1;
        if (leftEpoch.contains(copy.id())) {
            ranUntil = newest.stream().flatMapToLong(process -> process.last().utc().stream()).reduce(ranUntil, Math::max);
        }
        long waitsSince = Math.max(nextWrite(copy.lastRecord()), copy.lastStart());
        return !cutShort.contains(copy.id()) && waitsSince > 0 && Math.min(ranUntil, endTime) - waitsSince > patience;
    }

    /** While the quorum has no leader, there is nothing to fetch. */
    private long nextWrite(long time) {
        return terms.stream().filter(term -> term.last() <= time).flatMapToLong(term -> term.successor().stream())
            .reduce(time, Math::max);
    }

    /**
     * Without a leader no broker fetches anything, but one that works logs its attempts. One that waits after a crash can have
     * lost its last records instead of missing them.
     */
    private boolean isBehind(NodeSigns copy, State state) {
        if (state != State.UP && state != State.WAITING || cutShort.contains(copy.id())) {
            return false;
        }
        long last = copy.lastRecord();
        boolean missedRecords = state == State.UP && Math.min(endTime, copy.lastNote()) - last >= Stalls.BEHIND_MS;
        boolean isSilent = isLeaderless && logs.ofNode(copy.id()).stream().flatMapToLong(log -> log.last().utc().stream()).max()
            .stream().anyMatch(line -> line <= last);
        return copy.has(Sign.SEEN_RUNNING) && last > 0 && copy.lastNote() - last > STALE_MS && (missedRecords || isSilent);
    }

    private static boolean has(Optional<NodeSigns> signs, Sign sign) {
        return signs.filter(copy -> copy.has(sign)).isPresent();
    }
}
