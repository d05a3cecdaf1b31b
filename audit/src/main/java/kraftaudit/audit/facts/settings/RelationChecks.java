package kraftaudit.audit.facts.settings;

import static kraftaudit.audit.facts.settings.Values.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.settings.Values.Check;
import kraftaudit.audit.facts.settings.Values.Stop;
import kraftaudit.reader.settings.Behaviour;

/** What KafkaConfig demands of numbers and other values beyond their definitions, mostly in relation to each other. */
final class RelationChecks {
    private static final long MIB = 1 << 20;
    private static final int HIGHEST_CODEC = 4;
    private static final int MOST_SHARE_UPDATES = 500;
    private static final String OVERRIDES = "max.connections.per.ip.overrides";

    static final List<Check> ALL = all();

    private RelationChecks() {
    }

    private static List<Check> all() {
        List<Check> checks = new ArrayList<>(List.of(RelationChecks::retention, RelationChecks::directories,
            RelationChecks::cleanerBuffer, RelationChecks::queuedBytes, RelationChecks::connections,
            RelationChecks::failedLogins, RelationChecks::groupProtocols, RelationChecks::migration,
            RelationChecks::shareSnapshots,
            values -> atLeast(values, "log.roll.ms", 1), values -> atLeast(values, "log.roll.jitter.ms", 0),
            values -> atLeast(values, "offsets.commit.required.acks", -1),
            values -> codec(values, "offsets.topic.compression.codec"),
            values -> codec(values, "share.coordinator.state.topic.compression.codec"),
            atMost("replica.fetch.wait.max.ms", "replica.socket.timeout.ms"),
            atMost("replica.fetch.wait.max.ms", "replica.lag.time.max.ms"),
            atMost("offsets.commit.required.acks", "offsets.topic.replication.factor"),
            atMost("group.share.max.size", "group.share.max.share.sessions"),
            atMost("group.streams.num.standby.replicas", "group.streams.max.standby.replicas"),
            atMost("group.streams.num.warmup.replicas", "group.streams.max.warmup.replicas"),
            atMost("group.streams.min.task.offset.interval.ms", "group.streams.task.offset.interval.ms")));
        for (String group : List.of("group.consumer.", "group.share.", "group.streams.")) {
            for (String name : List.of("heartbeat.interval.ms", "session.timeout.ms", "assignment.interval.ms",
                "record.lock.duration.ms", "delivery.count.limit", "partition.max.record.locks")) {
                checks.add(atMost(group + "min." + name, group + name));
                checks.add(atMost(group + name, group + "max." + name));
            }
            checks.add(values -> heartbeatWithinSession(values, group));
        }
        return List.copyOf(checks);
    }

    private static Check atMost(String lower, String upper) {
        return values -> {
            if (values.defines(lower, upper) && (values.isSet(lower) || values.isSet(upper))) {
                long low = values.number(lower).orElseThrow();
                long high = values.number(upper).orElseThrow();
                require(low <= high, values.isSet(lower) ? lower : upper,
                    lower + " is " + low + ", but must not exceed " + upper + ", which is " + high);
            }
        };
    }

    private static void atLeast(Values values, String key, long least) throws Stop {
        long number = values.number(key).orElse(least);
        require(number >= least, key, key + " is " + number + ", but must be at least " + least);
    }

    private static void heartbeatWithinSession(Values values, String group) throws Stop {
        String heartbeat = group + "heartbeat.interval.ms";
        String session = group + "session.timeout.ms";
        if (values.defines(heartbeat, session) && values.behaves(Behaviour.CHECKS_GROUP_HEARTBEATS)) {
            require(values.number(heartbeat).orElseThrow() < values.number(session).orElseThrow(), heartbeat,
                heartbeat + " must be less than " + session);
        }
    }

    private static void codec(Values values, String key) throws Stop {
        long id = values.number(key).orElse(0L);
        require(id >= 0 && id <= HIGHEST_CODEC, key, key + " is " + id + ", but the codecs are numbered 0 to " + HIGHEST_CODEC);
    }

    /** The first of the three that has a value counts. */
    private static void retention(Values values) throws Stop {
        for (String key : List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours")) {
            Optional<Long> time = values.number(key);
            if (time.isPresent()) {
                require(time.get() != 0, key, key + " is 0, but must be positive, or -1 for no limit");
                return;
            }
        }
    }

    private static void directories(Values values) throws Stop {
        List<String> directories = values.logDirectories();
        require(!directories.isEmpty(), "log.dirs", "its settings name no log directory");
        if (values.behaves(Behaviour.TIERS_ONE_DIRECTORY_ONLY) && values.isTrue("remote.log.storage.system.enable")) {
            require(directories.size() == 1, "log.dirs", "its release allows only one log directory with tiered storage");
        }
        List<String> cordoned = values.list("cordoned.log.dirs");
        if (values.isBroker() && !cordoned.equals(List.of("*"))) {
            require(directories.containsAll(cordoned), "cordoned.log.dirs",
                "cordoned.log.dirs names a directory that is not in log.dirs");
        }
    }

    private static void cleanerBuffer(Values values) throws Stop {
        String buffer = "log.cleaner.dedupe.buffer.size";
        long threads = values.number("log.cleaner.threads").orElseThrow();
        require(threads > 0, "log.cleaner.threads", "log.cleaner.threads is 0, but must be at least 1");
        require(values.number(buffer).orElseThrow() / threads > MIB, buffer,
            buffer + " must be more than 1 MiB for each of the log.cleaner.threads");
    }

    private static void queuedBytes(Values values) throws Stop {
        if (values.number("queued.max.request.bytes").orElseThrow() > 0) {
            atMost("socket.request.max.bytes", "queued.max.request.bytes").run(values);
        }
    }

    private static void connections(Values values) throws Stop {
        String overrides = values.text(OVERRIDES).orElseThrow();
        List<Pair> limits = Pair.parse(OVERRIDES, overrides);
        for (Pair limit : limits) {
            if (limit.value().matches("[+-]?[0-9]{10,}")) {
                throw Values.doubt(Doubt.Kind.NOT_CHECKED, OVERRIDES);
            }
            require(limit.name().matches(Listener.HOST) && limit.value().matches("[+-]?[0-9]+"), OVERRIDES,
                OVERRIDES + " must be a list of host:number");
        }
        require(values.number("max.connections.per.ip").orElseThrow() != 0 || !limits.isEmpty(), "max.connections.per.ip",
            "max.connections.per.ip is 0, which needs " + OVERRIDES);
    }

    private static void failedLogins(Values values) throws Stop {
        String delay = "connection.failed.authentication.delay.ms";
        long idle = values.number("connections.max.idle.ms").orElseThrow();
        require(idle < 0 || values.number(delay).orElseThrow() < idle, delay,
            delay + " must be less than connections.max.idle.ms");
    }

    private static void groupProtocols(Values values) throws Stop {
        String key = "group.coordinator.rebalance.protocols";
        require(!values.defines(key) || values.list(key).contains("classic"), key, key + " must include classic");
    }

    private static void shareSnapshots(Values values) throws Stop {
        String key = "share.coordinator.snapshot.update.records.per.snapshot";
        long records = values.number(key).orElse(0L);
        require(records <= MOST_SHARE_UPDATES, key, key + " is " + records + ", but must be at most " + MOST_SHARE_UPDATES);
    }

    private static void migration(Values values) throws Stop {
        if (values.isTrue("zookeeper.metadata.migration.enable") && !values.isSet("zookeeper.connect")) {
            throw Values.refusal(Refusal.Kind.MISSING, "zookeeper.connect",
                "zookeeper.metadata.migration.enable is true, but zookeeper.connect is not set");
        }
    }
}
