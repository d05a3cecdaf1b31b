package kraftaudit.replay.lives;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Shape;

/** Takes the harmless keys from the dumps of settings in one file. */
final class SettingsDumps {
    /** A dump has some 300 keys, and a log can have thousands of dumps, so only those that an answer needs are kept. */
    private static final Pattern NEEDED = Pattern.compile("(node|broker)\\.id|process\\.roles|(metadata\\.)?log\\.dirs?"
        + "|(advertised\\.)?listeners|.*listener\\.names?|listener\\.security\\.protocol\\.map|.*inter\\.broker\\.protocol.*"
        + "|controller\\.quorum\\.(voters|bootstrap\\.servers)|sasl\\.(enabled\\.mechanisms|mechanism\\..*)|ssl\\.client\\.auth"
        + "|(authorizer\\.class\\.name|principal\\.builder\\.class)|zookeeper\\.(connect|metadata\\.migration\\.enable)"
        + "|.*replication\\.factor|.*min\\.isr|min\\.insync\\.replicas|unclean\\.leader\\.election\\.enable"
        + "|broker\\.(session\\.timeout|heartbeat\\.interval)\\.ms|replica\\.lag\\.time\\.max\\.ms"
        + "|log\\.((local\\.)?retention|segment|roll|cleanup|cleaner\\.(enable|min|max|delete)).*"
        + "|controller\\.quorum\\.auto\\.join\\.enable|remote\\.log\\.storage\\.system\\.enable|auto\\.create\\.topics\\.enable");
    private static final Set<String> KEYS = ServerSettings.KEYS.stream().filter(NEEDED.asMatchPredicate())
        .collect(Collectors.toUnmodifiableSet());
    private static final String EQUALS = " = ";

    /** Nearly all processes of a node print the same dump, and then share the result. */
    private String lastDump = "";
    private Optional<ServerSettings> lastSettings = Optional.empty();

    /** Empty if it has none of the keys. */
    Optional<ServerSettings> parse(List<String> lines) {
        String dump = lines.stream().map(line -> line.endsWith("\n") ? line : line + "\n").collect(Collectors.joining());
        if (dump.equals(lastDump)) {
            return lastSettings;
        }
        SortedMap<String, String> kept = new TreeMap<>();
        for (String line : dump.split("\n")) {
            int equals = line.indexOf(EQUALS);
            String key = equals < 0 ? "" : line.substring(0, equals).strip();
            String value = KEYS.contains(key) ? line.substring(equals + EQUALS.length()).strip() : "null";
            if (!value.equals("null")) {
                kept.putIfAbsent(key.intern(), Shape.kept(key, asProperty(value)).intern());
            }
        }
        lastDump = dump;
        lastSettings = kept.isEmpty() ? Optional.empty() : Optional.of(new ServerSettings(kept, ServerSettings.Form.TEXT_LOG));
        return lastSettings;
    }

    /** A dump prints a list as {@code [a, b]}. */
    private static String asProperty(String value) {
        boolean isList = value.startsWith("[") && value.endsWith("]");
        return isList ? value.substring(1, value.length() - 1).replace(", ", ",") : value;
    }
}
