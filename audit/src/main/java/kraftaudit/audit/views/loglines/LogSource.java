package kraftaudit.audit.views.loglines;

import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/** One text log, with what the audit found out about it: whose it is, and in which time zone it was written. */
final class LogSource {
    private final CapturedFile file;
    /** Empty if the file has the lines of several nodes, or of no known one. */
    private final Optional<String> node;
    /** The offsets from UTC that its node is known to have had, by the written time. */
    private final TreeMap<Long, ZoneOffset> offsets = new TreeMap<>();

    /** @param owners the logs that have lines of this file */
    LogSource(CapturedFile file, List<NodeLog> owners, Function<NodeLog, String> names) {
        this.file = file;
        List<String> nodes = owners.stream().filter(owner -> owner.nodeId().isPresent()).map(names).distinct().toList();
        node = nodes.size() == 1 ? Optional.of(nodes.get(0)) : Optional.empty();
        for (NodeLog owner : owners) {
            if (owner.offsets().size() == 1) {
                offsets.putIfAbsent(owner.last().written(), owner.offsets().get(0));
            } else {
                times(owner).forEach(time -> time.offset().ifPresent(offset -> offsets.put(time.written(), offset)));
            }
        }
    }

    private static Stream<LogTime> times(NodeLog log) {
        return Stream.of(log.events().stream().flatMap(event -> Stream.of(event.first(), event.last())),
            log.processes().stream().flatMap(process -> Stream.of(process.first(), process.last())),
            log.raftLines().stream().map(NodeLog.RaftLine::time)).flatMap(Function.identity());
    }

    CapturedFile file() {
        return file;
    }

    /** The name of its node, or else its own. */
    String name() {
        return node.orElse(file.name());
    }

    /** Of two files with the same line, the one that findings cite. */
    boolean isPreferredTo(LogSource other) {
        return Comparator.comparing((LogSource source) -> !source.file.name().contains("server.log"))
            .thenComparing(source -> source.file.name()).compare(this, other) < 0;
    }

    String writerOf(Entry entry) {
        return node.or(() -> Stream.of(entry.writer().host(), entry.writer().name()).filter(name -> !name.isEmpty()).findFirst())
            .orElse(file.ownName());
    }

    /** Where summer time changed the offset, a line gets the offset of the nearest line that the audit has dated. */
    LogTime time(Stamp stamp) {
        if (stamp.hasOffset()) {
            return new LogTime(stamp.written(), Optional.of(ZoneOffset.ofTotalSeconds(stamp.offsetSeconds())));
        }
        Map.Entry<Long, ZoneOffset> before = offsets.floorEntry(stamp.written());
        Map.Entry<Long, ZoneOffset> after = offsets.ceilingEntry(stamp.written());
        boolean isNearerAfter = before == null
            || after != null && after.getKey() - stamp.written() < stamp.written() - before.getKey();
        return new LogTime(stamp.written(), Optional.ofNullable(isNearerAfter ? after : before).map(Map.Entry::getValue));
    }
}
