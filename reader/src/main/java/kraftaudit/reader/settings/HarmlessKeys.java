package kraftaudit.reader.settings;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings whose values cannot hold a credential. All others are dropped while a file is read. */
public final class HarmlessKeys {
    /** The keys that every release of {@code collect} has copied. */
    public static final Set<String> ALWAYS_COLLECTED = Set.of("node.id", "broker.id", "process.roles", "log.dir", "log.dirs",
        "metadata.log.dir", "listeners", "advertised.listeners", "controller.listener.names", "inter.broker.listener.name",
        "controller.quorum.voters", "controller.quorum.bootstrap.servers", "min.insync.replicas",
        "unclean.leader.election.enable", "log.segment.bytes", "log.cleanup.policy", "log.retention.ms", "log.retention.minutes",
        "log.retention.hours", "authorizer.class.name", "super.users", "allow.everyone.if.no.acl.found", "zookeeper.connect",
        "zookeeper.metadata.migration.enable", "inter.broker.protocol.version", "log.message.format.version",
        "log.message.timestamp.difference.max.ms", "log.message.downconversion.enable", "offsets.commit.required.acks",
        "metrics.jmx.blacklist", "metrics.jmx.whitelist", "auto.include.jmx.reporter");
    /** Free text is only kept if a check needs it: elsewhere it can be a URL or a command line. */
    private static final List<String> TEXTS = List.of("listener.security.protocol.map", "security.inter.broker.protocol",
        "broker.rack", "cluster.id", "control.plane.listener.name", "early.start.listeners", "max.connections.per.ip.overrides",
        "metrics.recording.level", "replica.selector.class", "sasl.mechanism.controller.protocol",
        "sasl.mechanism.inter.broker.protocol");
    private static final Pattern OF_LISTENER = Pattern.compile("listener\\.name\\.[\\w-]+\\.(.+)");

    public static final SortedSet<String> ALL = find();

    private HarmlessKeys() {
    }

    private static SortedSet<String> find() {
        SortedSet<String> keys = new TreeSet<>(ALWAYS_COLLECTED);
        keys.addAll(TEXTS);
        for (Definition definition : Definitions.all()) {
            boolean freeText = definition.type() == Definition.Type.STRING && definition.limits().isEmpty();
            if (!freeText && definition.type() != Definition.Type.PASSWORD) {
                keys.add(definition.name());
            }
        }
        return Collections.unmodifiableSortedSet(keys);
    }

    /** Also true for the value that such a setting has on one listener. */
    public static boolean contains(String key) {
        Matcher ofListener = OF_LISTENER.matcher(key);
        return ALL.contains(ofListener.matches() ? ofListener.group(1) : key);
    }
}
