package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.catalogue.Catalogue;
import kraftaudit.replay.textlog.lives.LogEnds.Partition;

/**
 * Finds the starts at which a partition ended below the high watermark with which another broker had taken over its lead. A
 * leader has written everything below that offset, and a kill takes nothing from the page cache.
 */
final class ShortLogs {
    private final Map<Integer, List<Loaded>> loads = new HashMap<>();
    /** The high watermarks with which others took over, by the time in UTC. */
    private final Map<Lead, NavigableMap<Long, Long>> successions = new HashMap<>();

    private record Lead(int node, Partition partition) {
    }

    private record Loaded(Partition partition, long end, LogTime time, LogLine line) {
    }

    void add(int node, Run run, Function<Stamp, LogTime> clock) {
        for (LogEnds.Load load : run.ends.loads) {
            loads.computeIfAbsent(node, any -> new ArrayList<>())
                .add(new Loaded(load.partition(), load.end(), clock.apply(load.stamp()),
                    new LogLine(run.line.file(), load.line())));
        }
        for (LogEnds.Takeover takeover : run.ends.takeovers) {
            OptionalLong time = clock.apply(takeover.stamp()).utc();
            if (takeover.previousLeader() != node && time.isPresent()) {
                successions.computeIfAbsent(new Lead(takeover.previousLeader(), takeover.partition()), any -> new TreeMap<>())
                    .merge(time.getAsLong(), takeover.highWatermark(), Math::max);
            }
        }
    }

    /** The log with one more event for each such start. All runs must have been added. */
    NodeLog addTo(NodeLog log) {
        int node = log.nodeId().orElse(Context.NO_NODE);
        NavigableMap<Long, List<Loaded>> own = loads.getOrDefault(node, List.of()).stream()
            .filter(load -> load.time().utc().isPresent() && log.files().contains(load.line().file()))
            .collect(Collectors.groupingBy(load -> load.time().millis(), TreeMap::new, Collectors.toList()));
        List<LogEvent> events = new ArrayList<>(log.events());
        for (int i = 1; i < log.processes().size(); i++) {
            LogTime gone = log.processes().get(i - 1).last();
            KafkaProcess next = log.processes().get(i);
            between(own, next.first(), next.last()).flatMap(List::stream)
                .flatMap(load -> shortfall(node, load, gone).stream()).findFirst().ifPresent(events::add);
        }
        events.sort(Comparator.comparing(LogEvent::first));
        return new NodeLog(log.nodeId(), log.clusterId(), log.files(), log.zoneSource(), log.offsets(), log.processes(), events,
            log.failedCalls(), log.delays(), log.raftLines(), log.controllerLines(), log.coverage(), log.continuedIn());
    }

    private Optional<LogEvent> shortfall(int node, Loaded load, LogTime gone) {
        return between(successions.getOrDefault(new Lead(node, load.partition()), Collections.emptyNavigableMap()), gone,
            load.time()).filter(highWatermark -> highWatermark > load.end()).findFirst()
            .flatMap(highWatermark -> event(load, highWatermark));
    }

    /** Times of two nodes can only be compared if their zones are known. */
    private static <T> Stream<T> between(NavigableMap<Long, T> byTime, LogTime from, LogTime until) {
        if (from.utc().isEmpty() || from.millis() > until.millis()) {
            return Stream.empty();
        }
        return byTime.subMap(from.millis(), true, until.millis(), true).values().stream();
    }

    /** Empty if the catalogue does not take the name for that of a partition. */
    private static Optional<LogEvent> event(Loaded load, long highWatermark) {
        String words = "Recovered " + load.partition().name() + " up to offset " + load.end() + " below high watermark "
            + highWatermark;
        return Optional.ofNullable(Catalogue.builtIn().message(words, 0, true)).map(match -> new LogEvent(load.time(),
            load.time(), 1, LogLevel.INFO, "", Optional.of(match.known()), Optional.empty(), match.fields(), Optional.empty(),
            load.line(), false));
    }
}
