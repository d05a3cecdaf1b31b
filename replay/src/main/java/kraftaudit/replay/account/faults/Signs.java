package kraftaudit.replay.account.faults;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Sighting;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.Delay;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/** The moments at which each node is seen to have run, and those at which it was in touch with the quorum. */
public final class Signs {
    private final Map<Integer, NavigableSet<Long>> alive = new HashMap<>();
    private final Map<Integer, NavigableMap<Long, Evidence>> heard = new HashMap<>();

    /** @param logs those whose times are known in UTC */
    public Signs(CaptureHistory cluster, Leadership leadership, List<NodeLog> logs) {
        logs.forEach(this::add);
        leadership.terms().forEach(term -> ran(term.leader(), term.last()));
        for (Branch main : cluster.main().stream().toList()) {
            main.state().elections().forEach(election -> election.grantingVoters()
                .forEach(voter -> heard(voter.id(), election.at().timestamp(), Evidence.proven(election.at().offset()))));
            main.state().events().only(Event.RegisterController.class).forEach(registration -> heard(registration.controllerId(),
                registration.at().timestamp(), Evidence.proven(registration.at().offset())));
        }
        Sighting.of(cluster)
            .forEach((node, seen) -> heard(node, seen.last().timestamp(), Evidence.ofCopy(node, Inference.END_OF_COPY)));
    }

    private void add(NodeLog log) {
        Stream<LogTime> processes = log.processes().stream()
            .flatMap(process -> Stream.concat(Stream.of(process.first(), process.last()), process.ready().stream()));
        Stream<LogTime> calls = log.failedCalls().stream().flatMap(failed -> Stream.of(failed.first(), failed.last()));
        Stream<LogTime> quorum = Stream
            .concat(log.raftLines().stream(), log.controllerLines().stream()).filter(line -> !line.mayBeForged()
                && !(line.message() instanceof RaftMessage.Break) && !(line.message() instanceof RaftMessage.LastLine))
            .map(NodeLog.RaftLine::time);
        Stream.of(processes, calls, quorum, log.delays().stream().map(Delay::time)).flatMap(times -> times)
            .flatMapToLong(time -> time.utc().stream()).forEach(time -> ran(log.nodeId().getAsInt(), time));
    }

    private void ran(int node, long time) {
        alive.computeIfAbsent(node, _ -> new TreeSet<>()).add(time);
    }

    void heard(int node, long time, Evidence evidence) {
        ran(node, time);
        heard.computeIfAbsent(node, _ -> new TreeMap<>()).putIfAbsent(time, evidence);
    }

    /** {@link When#LONG_AGO} if there is none. */
    long lastAlive(int node, long by) {
        return Objects.requireNonNullElse(alive.getOrDefault(node, Collections.emptyNavigableSet()).floor(by), When.LONG_AGO);
    }

    /** {@link When#NEVER} if there is none. */
    long nextAlive(int node, long after) {
        return Objects.requireNonNullElse(alive.getOrDefault(node, Collections.emptyNavigableSet()).higher(after), When.NEVER);
    }

    long lastHeard(int node, long by) {
        return Objects.requireNonNullElse(heard.getOrDefault(node, Collections.emptyNavigableMap()).floorKey(by), When.LONG_AGO);
    }

    Optional<Map.Entry<Long, Evidence>> nextHeard(int node, long after) {
        return Optional.ofNullable(heard.getOrDefault(node, Collections.emptyNavigableMap()).higherEntry(after));
    }
}
