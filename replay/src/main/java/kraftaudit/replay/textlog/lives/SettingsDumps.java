package kraftaudit.replay.textlog.lives;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.ComparableSettings;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Level;
import kraftaudit.replay.textlog.catalogue.Secret;
import kraftaudit.replay.textlog.catalogue.SecretPlaces;
import kraftaudit.replay.textlog.catalogue.SettingSecrets;

/** Takes the harmless keys from the dumps of settings in one file, and notes the secrets that the file shows. */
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
    private static final Set<String> HARMLESS = Set.copyOf(ServerSettings.KEYS);
    private static final String EQUALS = " = ";
    /** A client can send a new one in each request. */
    private static final int MOST_SECRETS = 10_000;

    /** The harmless values of all its dumps that name something. */
    final Set<String> names = new HashSet<>();
    final Set<Secret> secrets = new HashSet<>();
    /** Nearly all processes of a node print the same dump, and then share the result. */
    private String lastDump = "";
    private Set<String> lastKeys = Set.of();
    private Optional<ServerSettings> lastSettings = Optional.empty();

    /** Empty if it has none of the keys. */
    Optional<ServerSettings> parse(List<String> lines) {
        String dump = lines.stream().map(line -> line.endsWith("\n") ? line : line + "\n").collect(Collectors.joining());
        if (dump.equals(lastDump)) {
            return lastSettings;
        }
        Map<String, String> printed = new HashMap<>();
        for (String line : dump.split("\n")) {
            int equals = line.indexOf(EQUALS);
            if (equals >= 0 && ComparableSettings.isDefined(line.substring(0, equals).strip(), HARMLESS::contains)) {
                String value = line.substring(equals + EQUALS.length()).strip();
                printed.putIfAbsent(line.substring(0, equals).strip(), asProperty(value));
            }
        }
        lastKeys = lastKeys.equals(printed.keySet()) ? lastKeys : Set.copyOf(printed.keySet());
        printed.values().removeIf("null"::equals);
        names.addAll(SettingValues.namesIn(printed));
        secrets.addAll(SettingSecrets.of(printed));
        SortedMap<String, String> kept = new TreeMap<>();
        KEYS.stream().filter(printed::containsKey).forEach(key -> kept.put(key, SettingValues.kept(key, printed).intern()));
        lastDump = dump;
        lastSettings = kept.isEmpty() ? Optional.empty() : Optional.of(new ServerSettings(kept, ServerSettings.Form.TEXT_LOG,
            Collections.emptySortedMap(), Optional.empty(), ComparableSettings.of(printed, lastKeys, HARMLESS::contains)));
        return lastSettings;
    }

    /** A report shows the root cause of an error, which can quote a value that only the outer exceptions explain. */
    void addSecretsOf(Entry entry) {
        if (secrets.size() < MOST_SECRETS && (entry.level().isAtLeast(Level.WARN) || !entry.thrown().isEmpty())) {
            secrets.addAll(SecretPlaces.secretsIn(entry.message()));
            entry.thrown().forEach(thrown -> secrets.addAll(
                SecretPlaces.secretsIn(thrown.message(), SecretPlaces.inException(thrown.type(), thrown.message()))));
        }
    }

    /** A dump prints a list as {@code [a, b]}. */
    private static String asProperty(String value) {
        boolean isList = value.startsWith("[") && value.endsWith("]") && !value.equals("[hidden]");
        return isList ? value.substring(1, value.length() - 1).replace(", ", ",") : value;
    }
}
