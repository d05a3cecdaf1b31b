package kraftaudit.audit.remedy.members;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.account.nodes.Sighting;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/** What the text logs show about the quorum just before they end. */
public final class LastLines {
    /** Nodes repeat a failed call, or a failed election, sooner than this. */
    private static final long RECENT_MS = 12_000;

    private final Analysis analysis;
    private final long end;
    private final Map<Integer, Long> lastFailedCall = new HashMap<>();

    LastLines(Analysis analysis) {
        this.analysis = analysis;
        List<NodeLog> logs = analysis.textLogs().nodes();
        end = logs.stream().flatMapToLong(log -> log.last().utc().stream()).reduce(analysis.last().timestamp(), Math::max);
        for (NodeLog log : logs) {
            log.failedCalls().stream().filter(calls -> calls.purpose() == FailedCalls.Purpose.QUORUM)
                .forEach(calls -> note(calls.peer(), calls.last()));
            log.events().stream().filter(event -> event.is("NODE_UNREACHABLE") && !event.mayBeForged())
                .forEach(event -> peer(event).ifPresent(peer -> note(peer, event.last())));
        }
    }

    public static Optional<Integer> peer(LogEvent event) {
        return event.peer().filter(id -> id.matches("[0-9]{1,9}")).map(Integer::valueOf);
    }

    private void note(int peer, LogTime time) {
        time.utc().ifPresent(millis -> lastFailedCall.merge(peer, millis, Math::max));
    }

    /** Whether calls to a node still fail at the end, and later than a given time. */
    boolean isUnreachable(int node, long after) {
        long last = lastFailedCall.getOrDefault(node, Long.MIN_VALUE);
        return last > after && last >= end - RECENT_MS;
    }

    /**
     * Whether a voter's calls to several others time out at the end, and so do theirs to it, while they reach each other. All of
     * them are asking for votes, so none is frozen.
     */
    boolean isCutOff(int node, List<Integer> voters) {
        List<Integer> others = voters.stream().filter(id -> id != node && seeksLeader(id)).toList();
        return seeksLeader(node) && others.size() > 1 && others.stream().allMatch(other -> timesOut(node, other)
            && timesOut(other, node) && others.stream().noneMatch(third -> timesOut(other, third)));
    }

    private boolean timesOut(int caller, int peer) {
        return analysis.textLogs().ofNode(caller).stream().flatMap(log -> log.failedCalls().stream())
            .anyMatch(calls -> calls.purpose() == FailedCalls.Purpose.QUORUM && calls.peer() == peer && calls.timedOut()
                && calls.last().utc().orElse(-1) >= end - RECENT_MS);
    }

    /** When a node's last process had finished starting, or else when it began; negative if its text log does not say. */
    long started(int node) {
        return analysis.textLogs().lastProcesses(node)
            .flatMapToLong(process -> process.ready().orElse(process.first()).utc().stream()).max().orElse(-1);
    }

    /** The settings that a node's process printed when it started, unless that process has ended. */
    Optional<ServerSettings> startedWith(int node) {
        return lastProcess(node).filter(process -> process.ending().isEmpty()).flatMap(KafkaProcess::settings);
    }

    /** The ids with which a node's last process has registered. */
    List<String> incarnations(int node) {
        return lastProcess(node).map(KafkaProcess::incarnations).orElse(List.of());
    }

    private Optional<KafkaProcess> lastProcess(int node) {
        return analysis.textLogs().ofNode(node).stream().max(Comparator.comparing(NodeLog::last)).flatMap(NodeLog::current);
    }

    /** Whether a node's last process ended because the controllers refused its principal. */
    boolean wasRefused(int node) {
        return lastProcess(node).flatMap(KafkaProcess::ending).flatMap(Ending::cause).filter(cause -> cause.is("NOT_AUTHORIZED"))
            .isPresent();
    }

    /** Negative without a text log. */
    long lastLine(int node) {
        return analysis.textLogs().ofNode(node).stream().flatMapToLong(log -> log.last().utc().stream()).max().orElse(-1);
    }

    /** Whether a node's process has not ended, and has logged since a given time or just before. */
    boolean goesOnAfter(int node, long time) {
        return logsUntilTheEnd(node) && lastLine(node) > time - Addresses.SETTLES_MS
            && analysis.textLogs().lastProcesses(node).allMatch(process -> process.ending().isEmpty());
    }

    boolean logsUntilTheEnd(int node) {
        return lastLine(node) >= Math.max(0, end - RECENT_MS);
    }

    /** Whether a node has asked for votes since the last record. With pre-vote, its quorum-state does not show that. */
    boolean seeksLeader(int node) {
        long asked = Math.max(last(node, "PRE_VOTE_FAILED"), last(node, "ELECTION"));
        return asked > analysis.last().timestamp() && asked >= end - RECENT_MS && !endsInEarlierEpoch(node);
    }

    /** Then the node has found a leader after its last line, whatever the time of that line says. */
    private boolean endsInEarlierEpoch(int node) {
        int logged = analysis.textLogs().ofNode(node).stream().flatMap(log -> log.raftLines().stream())
            .mapToInt(line -> line.state().epoch()).max().orElse(-1);
        return logged >= 0 && Stream.ofNullable(Sighting.of(analysis.cluster()).get(node))
            .anyMatch(seen -> seen.last().epoch() > logged);
    }

    private long last(int node, String kind) {
        return analysis.textLogs().events(node).filter(event -> event.is(kind))
            .flatMapToLong(event -> event.last().utc().stream()).max().orElse(-1);
    }
}
