package kraftaudit.replay.account.faults;

import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import kraftaudit.reader.identity.ServerSettings;

/**
 * The settings that decide how late Kafka notices a fault, in milliseconds. Nodes can differ, so each is a range.
 *
 * @param session   broker.session.timeout.ms
 * @param heartbeat broker.heartbeat.interval.ms
 * @param lag       replica.lag.time.max.ms
 */
public record Timeouts(Range session, Range heartbeat, Range lag) {
    /** Kafka's default is 9 s, and that of Strimzi and of some examples is twice as long. */
    private static final Range USUAL_SESSION = new Range(9_000, 18_000);
    private static final long HEARTBEAT_MS = 2_000;
    private static final long LAG_MS = 30_000;

    public record Range(long least, long most) {
    }

    public static Timeouts of(Collection<ServerSettings> all) {
        List<ServerSettings> controllers = all.stream().filter(ServerSettings::isController).toList();
        return new Timeouts(
            controllers.isEmpty() ? USUAL_SESSION : range(controllers, "broker.session.timeout.ms", USUAL_SESSION.least),
            range(all, "broker.heartbeat.interval.ms", HEARTBEAT_MS), range(all, "replica.lag.time.max.ms", LAG_MS));
    }

    private static Range range(Collection<ServerSettings> nodes, String key, long byDefault) {
        LongSummaryStatistics values = nodes.stream().mapToLong(settings -> settings.compared(key).shown()
            .filter(text -> text.matches("[0-9]{1,10}")).map(Long::valueOf).orElse(byDefault)).summaryStatistics();
        return values.getCount() == 0 ? new Range(byDefault, byDefault) : new Range(values.getMin(), values.getMax());
    }
}
