package kraftaudit.reader.identity;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings that the Apache, Confluent and Bitnami images make of their variables. */
final class ImageVariables {
    private static final Pattern VARIABLE = Pattern.compile("(?m)^[ \\t]*(?:export +|- +)?KAFKA_(CFG_)?([A-Z0-9_]+)"
        + "[ \\t]*[=:][ \\t]*([\"']?)(.*?)\\3(?:[ \\t]+#.*)?[ \\t]*\\r?$");
    private static final Pattern BESIDE_NUL = Pattern.compile("\\x00KAFKA_\\w+=|\\AKAFKA_\\w+=[^\\x00\\n]*\\x00");
    /** What a shell or Kubernetes fills in, other than the form with braces. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\([^)]*\\)+|\\$[A-Za-z_]\\w*|`[^`]*`");
    /** Bitnami's image takes only these without CFG too, and then prefers that form. */
    private static final Set<String> BITNAMI_ALIASES = Set.of("advertised.listeners", "broker.id", "node.id",
        "controller.quorum.voters", "process.roles", "default.replication.factor", "delete.topic.enable",
        "inter.broker.listener.name", "listeners", "listener.security.protocol.map", "log.dirs", "log.flush.interval.messages",
        "log.flush.interval.ms", "log.message.format.version", "log.retention.bytes", "log.retention.hours", "log.segment.bytes",
        "message.max.bytes", "num.io.threads", "num.network.threads", "num.partitions", "num.recovery.threads.per.data.dir",
        "offsets.topic.replication.factor", "socket.receive.buffer.bytes", "socket.request.max.bytes", "socket.send.buffer.bytes",
        "transaction.state.log.min.isr", "transaction.state.log.replication.factor", "zookeeper.connect",
        "zookeeper.connection.timeout.ms");

    private ImageVariables() {
    }

    /** In /proc/PID/environ each variable ends with a NUL, and its value can have several lines. Other text stays as it is. */
    static String onLines(String text) {
        return BESIDE_NUL.matcher(text).find() ? text.replaceAll("[\\r\\n]", " ").replace('\0', '\n') : text;
    }

    static Map<String, String> settings(String text) {
        List<MatchResult> variables = VARIABLE.matcher(text).results().toList();
        Map<String, String> settings = new HashMap<>();
        variables.stream().filter(variable -> variable.group(1) != null)
            .forEach(variable -> settings.put(key(variable.group(2)), value(variable)));
        boolean isBitnami = !settings.isEmpty();
        for (MatchResult variable : variables) {
            String key = key(variable.group(2));
            if (variable.group(1) == null && (!isBitnami || BITNAMI_ALIASES.contains(key))) {
                settings.put(key, value(variable));
            }
        }
        return settings;
    }

    /** @param variable its name without the prefix */
    static String key(String variable) {
        return variable.toLowerCase(Locale.ROOT).replace("___", "-").replace('_', '.').replace("..", "_");
    }

    private static String value(MatchResult variable) {
        return REFERENCE.matcher(variable.group(4)).replaceAll(Matcher.quoteReplacement("${}"));
    }
}
