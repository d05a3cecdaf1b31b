package kraftaudit.audit.facts.settings;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.facts.settings.Values.Check;
import kraftaudit.audit.facts.settings.Values.Stop;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.reader.settings.Shape;

/** Values that KafkaConfig accepts, and with which a part of the node then fails to start. The start campaign tries each. */
final class UseChecks {
    static final List<Check> ALL = List.of(UseChecks::ports, UseChecks::advertisedPorts, UseChecks::authorizer,
        UseChecks::superUsers, UseChecks::recordingLevel, UseChecks::compactionLag, UseChecks::tieredStorage,
        UseChecks::directories);

    private static final int HIGHEST_PORT = 65_535;
    private static final String AUTHORIZER = "authorizer.class.name";

    private UseChecks() {
    }

    static void require(boolean holds, String key, String otherwise) throws Stop {
        if (!holds) {
            throw Values.refusal(Refusal.Kind.UNUSABLE, key, otherwise);
        }
    }

    private static void ports(Values values) throws Stop {
        for (Listener listener : Listener.parse(values, Listener.BOUND)) {
            requirePort(Listener.BOUND, listener);
        }
    }

    /** A registration has 16 bits for a port. A node registers only the listeners of its own roles. */
    private static void advertisedPorts(Values values) throws Stop {
        for (Listener listener : Listener.parse(values, Listener.ADVERTISED)) {
            boolean ofController = Listener.controllerNames(values).contains(listener.name());
            if (ofController ? values.isController() : values.isBroker()) {
                requirePort(Listener.ADVERTISED, listener);
            }
        }
    }

    private static void requirePort(String key, Listener listener) throws Stop {
        require(listener.port() >= 0 && listener.port() <= HIGHEST_PORT, key,
            key + " has the port " + listener.port() + ", but ports end at " + HIGHEST_PORT);
    }

    private static void authorizer(Values values) throws Stop {
        require(!values.text(AUTHORIZER).orElse("").matches("kafka\\.security\\.(authorizer\\.Acl|auth\\.SimpleAcl)Authorizer"),
            AUTHORIZER, AUTHORIZER + " is set to the ZooKeeper authorizer, but KRaft needs "
                + "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    }

    private static void superUsers(Values values) throws Stop {
        if (values.text(AUTHORIZER).orElse("").endsWith(".StandardAuthorizer") && values.settings().has("super.users")) {
            String users = values.written("super.users");
            boolean hasTypes = Stream.of(users.split(";")).allMatch(user -> user.isBlank() || user.contains(":"));
            require(hasTypes || users.equals(Shape.WITHHELD), "super.users",
                "super.users has an entry without a type, but each must have the form User:name");
        }
    }

    private static void recordingLevel(Values values) throws Stop {
        String key = "metrics.recording.level";
        String level = values.text(key).orElseThrow();
        require(Set.of("INFO", "DEBUG", "TRACE").contains(Listener.upper(level)), key,
            key + " is " + Values.shown(level) + ", but only INFO, DEBUG and TRACE are allowed");
    }

    private static void compactionLag(Values values) throws Stop {
        String least = "log.cleaner.min.compaction.lag.ms";
        String most = "log.cleaner.max.compaction.lag.ms";
        require(!values.isBroker() || values.number(least).orElseThrow() <= values.number(most).orElseThrow(), least,
            least + " must not exceed " + most);
    }

    private static void tieredStorage(Values values) throws Stop {
        String key = "remote.log.storage.manager.class.name";
        if (values.behaves(Behaviour.HAS_TIERED_STORAGE) && values.isBroker()
            && values.isTrue("remote.log.storage.system.enable")) {
            require(values.isSet(key), key, "tiered storage is enabled, but " + key + " is not set");
        }
    }

    private static void directories(Values values) throws Stop {
        List<String> directories = values.logDirectories();
        long different = directories.stream().map(path -> path.replaceAll("/+", "/").replaceFirst("/$", "")).distinct().count();
        require(!values.isBroker() || different == directories.size(), "log.dirs", "log.dirs names a directory twice");
    }
}
