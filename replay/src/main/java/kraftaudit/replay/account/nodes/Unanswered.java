package kraftaudit.replay.account.nodes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/**
 * A node whose text log stops without an ending, and which other nodes fail to reach from then until their own logs end.
 *
 * @param since   the time of its last line
 * @param missed  when their calls began to fail, but not before its last line
 * @param callers the nodes that try to reach it
 * @param line    where one of them says so
 */
public record Unanswered(LogTime since, long missed, List<Integer> callers, LogLine line) implements Missing {
    /** Nodes retry each other every few seconds. */
    static final long RETRY_MS = 5_000;

    private record Failures(LogTime first, LogTime last, LogLine line) {
    }

    /** Silence alone is no evidence, because idle nodes are silent. Neither are calls before its last record. */
    static Optional<Unanswered> of(int node, TextLogs logs) {
        Optional<NodeLog> own = logs.ofNode(node).stream().max(Comparator.comparing(NodeLog::last))
            .filter(log -> log.last().utc().isPresent() && log.current().filter(last -> last.ending().isEmpty()).isPresent())
            .filter(log -> log.coverage().reaches(Lines.LIFE, log.current().orElseThrow().first().millis()));
        if (own.isEmpty()) {
            return Optional.empty();
        }
        LogTime since = own.get().last();
        long end = logs.nodes().stream().flatMapToLong(log -> log.last().utc().stream()).max().orElseThrow();
        SortedMap<Integer, Failures> calls = new TreeMap<>();
        for (NodeLog other : logs.nodes()) {
            if (other.nodeId().isPresent() && other.last().utc().isPresent() && !failedEarlier(other, own.get())) {
                Stream.concat(refusals(node, other), spells(node, other, end))
                    .filter(failures -> !wentToFormerController(failures.last(), other, own.get()))
                    .filter(failures -> failures.last().millis() - since.millis() > RETRY_MS).findFirst()
                    .filter(failures -> own.get().coverage().ranOnAfter(failures.last()) == 0)
                    .filter(failures -> !hasUntriedAddress(other, node, logs))
                    .ifPresent(failures -> calls.put(other.nodeId().getAsInt(), failures));
            }
        }
        return calls.values().stream().findFirst().map(first -> new Unanswered(since,
            Math.max(since.millis(), first.first().millis()), List.copyOf(calls.keySet()), first.line()));
    }

    /**
     * If the calls of a node were already failing while the other served and logged, the trouble is not that it fell silent.
     * Connections are also refused until a start has finished.
     */
    private static boolean failedEarlier(NodeLog caller, NodeLog called) {
        int node = called.nodeId().orElseThrow();
        LogTime since = called.last();
        boolean justStarted = called.current().flatMap(KafkaProcess::ready)
            .filter(ready -> since.millis() - ready.millis() < RETRY_MS).isPresent();
        return caller.failedCalls().stream().filter(failed -> failed.timedOut() || !justStarted)
            .anyMatch(failed -> failed.peer() == node
                && since.millis() - failed.first().millis() > Contacts.SENT_AFTER_MS
                && failed.last().millis() - since.millis() > RETRY_MS);
    }

    /** A start that looks for a voter on another port than all successful starts did fails whether or not that voter runs. */
    private static boolean hasUntriedAddress(NodeLog caller, int voter, TextLogs logs) {
        List<String> working = logs.nodes().stream().flatMap(log -> log.processes().stream())
            .filter(process -> process.ready().isPresent()).flatMap(process -> process.settings().stream())
            .flatMap(settings -> settings.list("controller.quorum.voters").stream())
            .filter(entry -> entry.startsWith(voter + "@")).map(Unanswered::port).distinct().toList();
        return !working.isEmpty() && caller.current().filter(process -> process.startup().isPresent()).stream()
            .flatMap(process -> process.reported().stream()).filter(event -> isCallTo(voter, event))
            .flatMap(event -> event.field(Field.ADDRESS).stream()).anyMatch(address -> !working.contains(port(address)));
    }

    private static String port(String address) {
        return address.substring(address.lastIndexOf(':') + 1);
    }

    /** A node that has given up its controller role no longer listens on that port, which says nothing about its broker. */
    public static boolean wentToFormerController(LogTime call, NodeLog caller, NodeLog called) {
        boolean isOnlyBroker = called.current().filter(process -> process.settings()
            .map(settings -> settings.isBroker() && !settings.isController())
            .orElseGet(() -> process.startSeen() && !process.startsController())).isPresent();
        List<FailedCalls.Purpose> purposes = caller.failedCalls().stream()
            .filter(failed -> failed.peer() == called.nodeId().orElseThrow())
            .filter(failed -> Math.abs(failed.last().millis() - call.millis()) <= RETRY_MS)
            .map(FailedCalls::purpose).toList();
        return isOnlyBroker && !purposes.isEmpty() && !purposes.contains(FailedCalls.Purpose.REPLICATION);
    }

    private static Stream<Failures> refusals(int node, NodeLog caller) {
        return caller.events().stream().filter(event -> isCallTo(node, event))
            .filter(event -> caller.last().millis() - event.last().millis() <= RETRY_MS)
            .map(event -> new Failures(event.first(), event.last(), event.line()));
    }

    /** Calls that were under way fail once, and an idle caller logs nothing after that. These go on until all logs end. */
    private static Stream<Failures> spells(int node, NodeLog caller, long end) {
        return caller.failedCalls().stream().filter(failed -> failed.peer() == node)
            .filter(failed -> failed.last().millis() - failed.first().millis() > RETRY_MS)
            .filter(failed -> end - failed.last().millis() <= Contacts.REPEATED_WITHIN_MS)
            .map(failed -> new Failures(failed.first(), failed.last(), failed.line()));
    }

    private static boolean isCallTo(int node, LogEvent event) {
        return event.is("NODE_UNREACHABLE") && event.field(Field.NODE).equals(Optional.of(Integer.toString(node)));
    }
}
