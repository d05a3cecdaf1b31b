package kraftaudit.replay.quorum.timing;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.SettingValue;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.textlog.NodeLog;

/** The settings of a controller that limit how late its records are committed, with Kafka's defaults. */
enum QuorumSetting {
    FETCH_TIMEOUT("controller.quorum.fetch.timeout.ms", 2000),
    /** Before Kafka 4.3, a fetch brought up to 8 MiB. */
    FETCH_BYTES("controller.quorum.fetch.max.bytes", 1 << 20),
    LOGGED_WAIT("controller.performance.always.log.threshold.ms", RaftMessage.Active.LOGGED_WAIT_MS);

    private final String key;
    private final long byDefault;

    QuorumSetting(String key, long byDefault) {
        this.key = key;
        this.byDefault = byDefault;
    }

    long byDefault() {
        return byDefault;
    }

    /** Every value that the settings and the text logs of some nodes show. */
    LongStream of(QuorumEvidence quorum, Collection<Integer> nodes) {
        Map<Integer, ServerSettings> latest = quorum.settings();
        List<NodeLog> logs = nodes.stream().flatMap(node -> quorum.textLogs().ofNode(node).stream()).toList();
        Stream<ServerSettings> dumped = logs.stream().flatMap(log -> log.processes().stream())
            .flatMap(process -> process.settings().stream());
        LongStream set = Stream.concat(nodes.stream().filter(latest::containsKey).map(latest::get), dumped)
            .mapToLong(this::valueIn);
        LongStream logged = logs.stream().flatMap(log -> log.raftLines().stream()).filter(line -> !line.mayBeForged())
            .mapToLong(line -> valueIn(line.message()));
        return LongStream.concat(set, logged).filter(value -> value > 0);
    }

    /** The same for all controllers, which probably agree. */
    LongStream ofControllers(QuorumEvidence quorum) {
        Stream<Integer> configured = quorum.settings().entrySet().stream().filter(node -> node.getValue().isController())
            .map(Map.Entry::getKey);
        Stream<Integer> voters = quorum.cluster().main().flatMap(Branch::lastVoters).stream()
            .flatMap(set -> set.ids().stream());
        return of(quorum, Stream.concat(configured, voters).distinct().toList());
    }

    /** A rotated log has no settings, but a node logs the fetch timeout whenever it begins to follow a leader. */
    private long valueIn(RaftMessage message) {
        return switch (message) {
            case RaftMessage.Followed follows when this == FETCH_TIMEOUT -> follows.fetchTimeout();
            case RaftMessage.Configured own when own.key().equals(key) -> own.value();
            case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> 0;
        };
    }

    private long valueIn(ServerSettings settings) {
        SettingValue value = settings.compared(key);
        return value.equals(SettingValue.DEFAULT) ? byDefault
            : value.shown().filter(text -> text.matches("[0-9]{1,10}")).map(Long::valueOf).orElse(0L);
    }
}
