package kraftaudit.replay.quorum.timing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.SettingValue;
import kraftaudit.replay.Branch;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.traces.RaftMessage;

/**
 * The controller.quorum.fetch.timeout.ms of a leader.
 *
 * @param millis    the longest that it can have been
 * @param isAssumed whether neither the leader's settings nor its text log show it
 */
public record FetchTimeout(long millis, boolean isAssumed) {
    private static final String KEY = "controller.quorum.fetch.timeout.ms";
    private static final long DEFAULT_MS = 2000;
    /** Assuming the default would date a stalled change too early wherever the timeout was raised. */
    private static final FetchTimeout GENEROUS = new FetchTimeout(30_000, true);

    /** The longest value that the leader has had. If that is unknown, the other controllers probably have the same. */
    static FetchTimeout of(QuorumEvidence quorum, OptionalInt leader) {
        OptionalLong own = longest(quorum, leader.stream().boxed().toList());
        if (own.isPresent()) {
            return new FetchTimeout(own.getAsLong(), false);
        }
        Stream<Integer> configured = quorum.settings().entrySet().stream().filter(node -> node.getValue().isController())
            .map(Map.Entry::getKey);
        Stream<Integer> voters = quorum.cluster().main().flatMap(Branch::lastVoters).stream()
            .flatMap(set -> set.ids().stream());
        List<Integer> others = Stream.concat(configured, voters).distinct().toList();
        return longest(quorum, others).stream().mapToObj(millis -> new FetchTimeout(millis, true)).findFirst().orElse(GENEROUS);
    }

    /** For the range of the high watermark between two voter changes. No verdict rests on this value. */
    long likely() {
        return this == GENEROUS ? DEFAULT_MS : millis;
    }

    /** How long a leader goes on without fetches from a majority, as in Kafka's LeaderState.timeUntilCheckQuorumExpires. */
    long patience() {
        return millis * 3 / 2;
    }

    private static OptionalLong longest(QuorumEvidence quorum, List<Integer> nodes) {
        Map<Integer, ServerSettings> latest = quorum.settings();
        List<NodeLog> logs = nodes.stream().flatMap(node -> quorum.textLogs().ofNode(node).stream()).toList();
        Stream<ServerSettings> logged = logs.stream().flatMap(log -> log.processes().stream())
            .flatMap(process -> process.settings().stream());
        Stream<Long> set = Stream.concat(nodes.stream().filter(latest::containsKey).map(latest::get), logged)
            .flatMap(settings -> valueIn(settings).stream());
        // A rotated log has no settings, but a node logs the timeout whenever it begins to follow a leader.
        Stream<Long> followed = logs.stream().flatMap(log -> log.raftLines().stream()).filter(line -> !line.mayBeForged())
            .map(line -> line.message() instanceof RaftMessage.Followed follows ? follows.fetchTimeout()
                : line.message() instanceof RaftMessage.Configured own ? own.fetchTimeout() : 0L);
        return Stream.concat(set, followed).mapToLong(Long::longValue).filter(millis -> millis > 0).max();
    }

    private static Optional<Long> valueIn(ServerSettings settings) {
        SettingValue value = settings.compared(KEY);
        if (value.equals(SettingValue.DEFAULT)) {
            return Optional.of(DEFAULT_MS);
        }
        return value.shown().filter(text -> text.matches("[0-9]{1,10}")).map(Long::valueOf);
    }
}
