package kraftaudit.replay.account.nodes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.FailedCalls.Purpose;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.NodeLog;

/**
 * Who failed to reach whom, and when. A node that is cut off keeps logging that it cannot reach the controllers, a frozen one
 * logs nothing, and one whose process is gone refuses connections.
 */
final class Contacts {
    /** A node that cannot reach a controller logs that at least this often. */
    static final long REPEATED_WITHIN_MS = 4_500;
    /** A node that wakes up finds its open calls timed out, so the last moment proves nothing. */
    private static final long WAKING_MS = 500;
    /** A call that times out this long after a moment was sent after it: the quorum's requests wait for 2 s. */
    static final long SENT_AFTER_MS = 2_500;
    /** A broker that is out of touch for about this long is fenced. */
    private static final long ISOLATED_MS = 8_000;
    static final long SOON_MS = 10_000;
    /** One answer between two timeouts can be the end of a cut. */
    private static final int ANSWERS_OF_SLOW_LINK = 3;

    private final List<Call> all;
    private final TimeIndex<Call> byStart = new TimeIndex<>();
    private final long end;

    /** @param log the caller's */
    private record Call(int caller, FailedCalls failed, NodeLog log) {
        long logEnd() {
            return log.last().millis();
        }

        boolean isToController() {
            return failed.purpose() != Purpose.REPLICATION;
        }

        boolean followsGap() {
            long first = failed.first().millis();
            return log.coverage().covers(Lines.LIFE, first, first)
                && !log.coverage().covers(Lines.LIFE, first - REPEATED_WITHIN_MS, first);
        }

        boolean goesOnAt(long time) {
            return failed.first().millis() < time - WAKING_MS && failed.last().millis() > time - REPEATED_WITHIN_MS;
        }
    }

    /** A text log whose time zone is unknown explains nothing. */
    Contacts(TextLogs logs) {
        all = logs.nodes().stream().filter(log -> log.nodeId().isPresent() && log.last().utc().isPresent())
            .flatMap(Contacts::calls).toList();
        all.forEach(call -> byStart.add(call, call.failed().first().millis(), call.failed().first().millis()));
        end = logs.nodes().stream().flatMapToLong(log -> log.last().utc().stream()).max().orElse(0);
    }

    private static Stream<Call> calls(NodeLog log) {
        return log.failedCalls().stream().map(failed -> new Call(log.nodeId().getAsInt(), failed, log));
    }

    /** The time of the last line in any log. */
    long end() {
        return end;
    }

    private Stream<Call> toControllersBy(int node) {
        return all.stream().filter(call -> call.caller() == node && call.isToController());
    }

    /** The calls that show a node to be running at a time, and alone in failing to reach the leader of the quorum. */
    Optional<FailedCalls> isolation(int node, Term term, long time) {
        int leader = term.leader();
        if (leader == node) {
            return Optional.empty();
        }
        if (refusesOthers(term, node, time)) {
            // The address of the leader can be wrong, or its port closed.
            return toControllersBy(node).filter(call -> call.goesOnAt(time)).map(Call::failed)
                .filter(failed -> failed.timedOut() && missesLeader(failed, term)).findFirst();
        }
        if (othersMiss(leader, node, time)) {
            // Several nodes can be cut off at once. A leader that stays one is heard by a majority.
            return toControllersBy(node).filter(call -> call.goesOnAt(time)).map(Call::failed)
                .filter(failed -> missesLeader(failed, term)).findFirst();
        }
        // Fetches are the more frequent calls, so they show best when it began.
        return toControllersBy(node).filter(call -> call.goesOnAt(time)).map(Call::failed)
            .filter(failed -> failed.peer() < 0 ? failed.timedOut() || missedLeaderBefore(node, term, time)
                : failed.peer() != node && !othersMiss(failed.peer(), node, time))
            .min(Comparator.comparing(failed -> failed.purpose() != Purpose.QUORUM));
    }

    /** Otherwise the node may never have learned of this leader, because its bootstrap servers are gone. */
    private boolean missedLeaderBefore(int node, Term term, long time) {
        return toControllersBy(node).map(Call::failed).anyMatch(failed -> failed.peer() == term.leader()
            && failed.last().millis() > term.elected() && failed.first().millis() < time);
    }

    /** Whether a leader refused another node's connections during its term, and that node's log ends before they stopped. */
    private boolean refusesOthers(Term term, int except, long time) {
        return all.stream().filter(call -> call.caller() != except && call.isToController() && !call.failed().timedOut())
            .filter(call -> call.failed().peer() == term.leader() && call.failed().last().millis() > term.elected())
            .anyMatch(call -> call.logEnd() < time && call.goesOnAt(call.logEnd()));
    }

    /** Until when a node's calls to the other voters timed out without a pause, after a period in which they began to. */
    long timeOutUntil(int node, long from, long to) {
        long until = to;
        for (FailedCalls failed : toControllersBy(node).map(Call::failed).toList()) {
            boolean goesOn = failed.last().millis() > from && failed.first().millis() <= until + REPEATED_WITHIN_MS;
            if (goesOn && failed.purpose() == Purpose.QUORUM && failed.timedOut()) {
                until = Math.max(until, failed.last().millis());
            }
        }
        return until;
    }

    /**
     * The times when a voter alone had timeouts on its fetches, although the leaders kept answering its requests for votes. Only
     * small messages get through in time, so its link is slow and not cut. Each time is one row of calls, to whichever node led.
     */
    List<FailedCalls> slowLinks(int node) {
        List<FailedCalls> timeouts = toControllersBy(node).map(Call::failed)
            .filter(failed -> failed.purpose() == Purpose.QUORUM && failed.timedOut())
            .sorted(Comparator.comparing(FailedCalls::first)).toList();
        List<FailedCalls> rows = new ArrayList<>();
        for (FailedCalls next : timeouts) {
            boolean goesOn = !rows.isEmpty() && continues(rows.getLast(), next);
            rows.add(goesOn ? joined(rows.removeLast(), next) : next);
        }
        return rows.stream().filter(row -> showSlowLink(row) && !othersTimeOutToo(node, row)).toList();
    }

    /** Timeouts without any answer can be an earlier cut, so only a short pause joins them to the next. */
    private static boolean continues(FailedCalls row, FailedCalls next) {
        return next.first().millis() - row.last().millis() <= (row.answers() > 0 ? SOON_MS : REPEATED_WITHIN_MS);
    }

    static boolean showSlowLink(FailedCalls calls) {
        return calls.answers() >= ANSWERS_OF_SLOW_LINK;
    }

    private static FailedCalls joined(FailedCalls row, FailedCalls next) {
        return new FailedCalls(row.peer(), row.purpose(), true, row.first(), Collections.max(List.of(row.last(), next.last())),
            row.line(), row.answers() + next.answers(), row.waited());
    }

    /** If the fetches of several nodes time out from the same moment on, the leader or the whole network may be slow. */
    private boolean othersTimeOutToo(int node, FailedCalls row) {
        return all.stream().filter(call -> call.caller() != node && call.isToController()).map(Call::failed)
            .anyMatch(failed -> failed.timedOut() && failed.peer() != node && failed.last().millis() >= row.first().millis()
                && failed.first().millis() <= row.first().millis() + REPEATED_WITHIN_MS);
    }

    /** The slow link of a voter at a time. */
    Optional<FailedCalls> slowLink(int node, long time) {
        return slowLinks(node).stream().filter(row -> row.first().millis() < time && time - row.last().millis() <= SOON_MS)
            .findFirst();
    }

    /** Whether fetches failed for long while the leader that they went to wrote on. */
    static boolean missesLeader(FailedCalls failed, Term term) {
        boolean duringTerm = Math.max(failed.first().millis(), term.elected() + SENT_AFTER_MS) <= lastMiss(failed, term);
        return failed.purpose() == Purpose.QUORUM && failed.peer() == term.leader() && term.paced() && duringTerm
            && failed.last().millis() - failed.first().millis() >= ISOLATED_MS;
    }

    /** A leader writes on for a moment after it has lost its followers. */
    static long lastMiss(FailedCalls failed, Term term) {
        return Math.min(failed.last().millis(), term.last() - SENT_AFTER_MS);
    }

    /**
     * The calls that show a node still to be waiting for a former leader at a time. The others had timeouts with that leader too,
     * and no call of the node to any other controller fails. A bootstrap address can be that of the same leader.
     */
    Optional<FailedCalls> waitFor(Term former, int node, long time) {
        List<FailedCalls> own = toControllersBy(node).filter(call -> call.goesOnAt(time)).map(Call::failed)
            .filter(failed -> failed.peer() >= 0).toList();
        boolean onlyToIt = own.stream().allMatch(failed -> failed.peer() == former.leader() && failed.timedOut());
        boolean othersToo = othersMiss(former.leader(), node, former.successor().orElseThrow() + SENT_AFTER_MS);
        return own.stream().findFirst().filter(any -> onlyToIt && othersToo);
    }

    /** Whether a node ran at a time, and logged that it could not reach a controller. */
    boolean complains(int node, long time) {
        return toControllersBy(node).anyMatch(call -> call.goesOnAt(time));
    }

    /** Whether not even the first request on its new connections was answered in time. A busy controller still does that. */
    boolean failsToGreet(int node, long time) {
        return toControllersBy(node).anyMatch(call -> call.failed().purpose() == Purpose.GREETING && call.goesOnAt(time));
    }

    /** Connections to a broker's partitions that failed for some seconds of a period. */
    Optional<FailedCalls> failedReplication(int broker, long from, long until) {
        return all.stream().map(Call::failed).filter(failed -> failed.purpose() == Purpose.REPLICATION && failed.peer() == broker)
            .filter(failed -> !failed.timedOut() && failed.first().millis() > from)
            .filter(failed -> Math.min(until, failed.last().millis()) - failed.first().millis() > SENT_AFTER_MS).findFirst();
    }

    /**
     * Whether a follower could not connect to a broker when the follower's log or the broker's own ends. Failed calls also stop
     * when the caller goes down, and that repairs nothing.
     */
    boolean stillFailsToReplicateFrom(NodeLog broker) {
        long brokerEnd = broker.last().millis();
        return all.stream().filter(call -> call.failed().purpose() == Purpose.REPLICATION && !call.failed().timedOut())
            .filter(call -> call.failed().peer() == broker.nodeId().getAsInt())
            .anyMatch(call -> Math.min(brokerEnd, call.logEnd()) - call.failed().last().millis() < Unanswered.RETRY_MS);
    }

    /**
     * The calls that show a node to get its answers too late at a time, as others do.
     *
     * @param votesArrive whether elections are being won. Otherwise, its fetches of the metadata log have to get through
     */
    Optional<FailedCalls> delay(int node, int leader, long time, boolean votesArrive) {
        List<FailedCalls> own = toControllersBy(node).filter(call -> call.goesOnAt(time)).map(Call::failed).toList();
        boolean fetches = toControllersBy(node).map(Call::failed).noneMatch(failed -> failed.purpose() == Purpose.QUORUM
            && failed.first().millis() < time && failed.last().millis() > time - SOON_MS);
        boolean connected = own.stream().allMatch(FailedCalls::timedOut) && (votesArrive || fetches);
        return own.stream().findFirst().filter(any -> connected && othersMiss(leader, node, time));
    }

    /**
     * The calls that show the leader to be cut off in one direction: it won its election while the calls of several nodes to it
     * timed out, they still do, and no call to another controller does.
     */
    Optional<FailedCalls> oneWay(int node, int leader, long elected, long time) {
        List<Call> timeouts = timeoutsOnlyTo(leader,
            call -> call.failed().first().millis() < time && call.failed().last().millis() > elected - REPEATED_WITHIN_MS);
        if (!severalCallers(timeouts, call -> call.goesOnAt(elected))) {
            return Optional.empty();
        }
        return timeouts.stream().filter(call -> call.caller() == node && call.goesOnAt(time)).map(Call::failed).findFirst();
    }

    /** The timeouts of other nodes' calls to a controller in a period; none if a call to any other controller timed out too. */
    private List<Call> timeoutsOnlyTo(int controller, Predicate<Call> inPeriod) {
        List<Call> timeouts = all.stream().filter(call -> call.isToController() && call.failed().timedOut())
            .filter(call -> call.failed().peer() >= 0 && call.failed().peer() != call.caller()).filter(inPeriod).toList();
        boolean onlyToIt = timeouts.stream().allMatch(call -> call.failed().peer() == controller);
        return onlyToIt ? timeouts : List.of();
    }

    private static boolean severalCallers(List<Call> calls, Predicate<Call> counted) {
        return calls.stream().filter(counted).map(Call::caller).distinct().count() > 1;
    }

    boolean othersMiss(int peer, int except, long time) {
        return all.stream().anyMatch(call -> call.caller() != except && call.isToController()
            && call.failed().peer() == peer && call.goesOnAt(time));
    }

    /**
     * The calls that show a leader to be cut off when it resigned, while its successor answered the others: those between the two
     * that were sent soon afterwards and got no answer, or else those of several nodes to the leader until then.
     */
    Optional<FailedCalls> timeoutsAround(int leader, Term next, long resigned) {
        int successor = next.leader();
        if (othersMiss(successor, leader, resigned + REPEATED_WITHIN_MS)) {
            return Optional.empty();
        }
        if (next.elected() - resigned > SOON_MS) {
            // It may as well have been the others who were out of reach.
            return missedByOthers(leader, resigned);
        }
        return all.stream().filter(call -> call.caller() == leader && call.failed().peer() == successor
                || call.caller() == successor && call.failed().peer() == leader).map(Call::failed)
            .filter(failed -> failed.purpose() == Purpose.QUORUM && failed.timedOut())
            .filter(failed -> failed.last().millis() > resigned + SENT_AFTER_MS && failed.first().millis() < resigned + SOON_MS)
            .findFirst().or(() -> missedByOthers(leader, resigned));
    }

    /** Nobody has to call a former leader that finds its successor by itself, so there may be no later calls. */
    private Optional<FailedCalls> missedByOthers(int leader, long time) {
        List<Call> timeouts = timeoutsOnlyTo(leader, call -> call.goesOnAt(time));
        boolean severalFetchers = severalCallers(timeouts, call -> call.failed().purpose() == Purpose.QUORUM);
        return severalFetchers ? Optional.of(timeouts.getFirst().failed()) : Optional.empty();
    }

    /** Whether a node's own calls to other voters began to fail during an election, or soon after it. */
    boolean missedVoters(int node, long from, long elected) {
        return toControllersBy(node).map(Call::failed)
            .anyMatch(failed -> failed.purpose() == Purpose.QUORUM && failed.peer() != node && beganIn(failed, from, elected));
    }

    /** The end of the timeouts of other nodes' calls to a controller that began during an election, or soon after it. */
    OptionalLong lastTimeoutTo(int node, long from, long elected) {
        return all.stream().filter(call -> call.caller() != node && call.isToController()).map(Call::failed)
            .filter(failed -> failed.peer() == node && failed.timedOut() && beganIn(failed, from, elected))
            .mapToLong(failed -> failed.last().millis()).max();
    }

    private static boolean beganIn(FailedCalls failed, long from, long elected) {
        return failed.last().millis() > from && failed.first().millis() < elected + SOON_MS;
    }

    /** The first connections to a node that began to fail in a period. */
    Optional<FailedCalls> firstRefusal(int node, long from, long until) {
        return refusals(node, byStart.near(from, until))
            .filter(failed -> failed.first().millis() >= from && failed.first().millis() <= until)
            .min(Comparator.comparing(FailedCalls::first));
    }

    /** Whether the process that made some calls was already running at a time. Otherwise it had no connection to lose. */
    boolean callerRanAt(FailedCalls failed, long time) {
        return byStart.near(failed.first().millis(), failed.first().millis()).filter(call -> call.failed() == failed)
            .noneMatch(call -> Ends.startsBetween(call.log(), time, failed.first().millis()));
    }

    private static Stream<FailedCalls> refusals(int node, Stream<Call> calls) {
        return calls.filter(call -> call.caller() != node).map(Call::failed)
            .filter(failed -> failed.peer() == node && !failed.timedOut());
    }

    /** Connections to a node that began to fail right after its last sign of life. */
    Optional<FailedCalls> refusals(int node, long lastSign) {
        return refusals(node, lastSign, all.stream());
    }

    private static Optional<FailedCalls> refusals(int node, long lastSign, Stream<Call> calls) {
        return refusals(node, calls).filter(failed -> failed.last().millis() > lastSign + WAKING_MS)
            .filter(failed -> Math.abs(failed.first().millis() - lastSign) <= REPEATED_WITHIN_MS).findFirst();
    }

    /** The same without those that only seem to begin then, because the caller's earlier lines are missing. */
    Optional<FailedCalls> newRefusals(int node, long lastSign) {
        return refusals(node, lastSign, all.stream().filter(call -> !call.followsGap()));
    }

    /** A node's timeouts with the other controllers, in rows without a pause. Each row is in the order of sending. */
    List<List<FailedCalls>> timeoutRows(int node) {
        List<List<FailedCalls>> rows = new ArrayList<>();
        long until = Long.MIN_VALUE;
        for (FailedCalls next : toControllersBy(node).map(Call::failed).filter(one -> one.timedOut() && one.peer() != node)
            .sorted(Comparator.comparingLong(FailedCalls::unansweredSince)).toList()) {
            if (next.unansweredSince() - SENT_AFTER_MS > until) {
                rows.add(new ArrayList<>());
            }
            rows.getLast().add(next);
            until = Math.max(until, next.last().millis());
        }
        return rows;
    }
}
