package kraftaudit.reader.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the value of a setting looks like. Anything else on its line can be a password, so a value is only kept if the whole of it
 * has this shape. Files, logged settings and the script of {@code collect} all use these shapes.
 *
 * @param separators the characters between its entries; empty if it is no list
 * @param entries    patterns in lower case, of which each entry has to match one. They have no alternatives and no classes such
 *                   as {@code \w}, because the script matches them with {@code expr}
 */
public record Shape(String separators, List<String> entries) {
    /** Stands for a value that does not have the shape of its key. */
    public static final String WITHHELD = "(not shown)";
    /** The same, where Kafka is lenient about a key and still certainly refuses this value. */
    public static final String MALFORMED = "(not shown; malformed)";
    /** Stands for whatever a config provider, a template, a shell or a Secret fills in. */
    public static final String UNKNOWN = "${}";

    private static final int LONGEST_ENTRY = 1000;
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{[^}]{0,500}+}");
    private static final String NAME = "[a-z0-9_.-]+";
    private static final String ADDRESS = "\\[?[a-z0-9_.%:-]*]?:-?[0-9]+";
    private static final String CONTROLLER = "([a-z0-9_.%-]*://)?" + ADDRESS;
    private static final List<String> PROTOCOLS = List.of("(sasl_)?plaintext", "(sasl_)?ssl");
    /** The keywords of X.500 that stand before an equals sign in a distinguished name. */
    private static final List<String> ATTRIBUTES = List.of("cn", "ou?", "[lscet]", "st", "dc", "uid", "street", "emailaddress",
        "serialnumber", "surname", "givenname", "(oid\\.)?[0-9][0-9.]*");

    private static final Shape WHOLE_NUMBER = single("[+-]?[0-9]+");
    private static final Shape FRACTION = single("[+-]?[0-9.]+(e[+-]?[0-9]+)?[df]?", "[+-]?nan", "[+-]?infinity");
    private static final Shape BOOLEAN = single("true", "false");
    private static final Shape WORD = single("[a-z0-9_.$/-]+");
    /** Logged settings have the word "class" before the name. */
    private static final Shape CLASS = single("(class )?[a-z0-9_.$]+");
    private static final Shape WORDS = list(WORD.entries.getFirst());
    /** A space is only taken for a part of a path if the path goes on after it. */
    private static final Shape PATHS = list("[^ =#;]+", "[^=#;]*[^ =#;/]/[^ =#;]*");
    /** Some tools take the password of a key store after a colon, so only a drive or a scheme may have one. */
    private static final Shape FILE = list("(file:)?([a-z]:)?[^ =#;:]+", "(file:)?([a-z]:)?[^=#;:]*[^ =#;:/]/[^ =#;:]*");
    private static final Shape LISTENERS = list(NAME + "://" + ADDRESS);
    /** The user, the query and the fragment of a URL can be credentials. */
    private static final Shape URL = single("file:/[a-z0-9_./-]*", "https?://" + NAME + "(:[0-9]+)?(/[a-z0-9_./-]*)?");
    /** By the ending of the key. */
    private static final Map<String, Shape> BY_ENDING = Map.of(".location", FILE, ".file", FILE, ".url", URL, ".issuer", URL,
        ".throttled.replicas", list("[0-9]+:[0-9]+", "[*]"), "match", list("client_[a-z_]+=[^ =]*"),
        "metrics", list("[a-z0-9_.*-]+"), ".offset.reset", single("earliest", "latest", "by_duration:p[0-9dthms.]+"));
    private static final Map<String, Shape> SPECIAL = Map.of("listeners", LISTENERS, "advertised.listeners", LISTENERS,
        "controller.quorum.voters", list("[+-]?[0-9]+@" + CONTROLLER + "@*"),
        "controller.quorum.bootstrap.servers", list(CONTROLLER),
        "listener.security.protocol.map",
        new Shape(",", PROTOCOLS.stream().map(protocol -> "[^ =]* *: *" + protocol).toList()),
        "max.connections.per.ip.overrides", list("[a-z0-9_.%:-]+ *: *-?[0-9]+"),
        "zookeeper.connect", list(NAME + "(:[0-9]+)?(/[a-z0-9_./-]*)?", "\\[[a-f0-9:]+]:[0-9]+(/[a-z0-9_./-]*)?"),
        "sasl.kerberos.principal.to.local.rules", list("default", "rule:[^ =]+"),
        "broker.rack", single("[a-z0-9_.$/:,+|-]+( [a-z0-9][a-z0-9]?)?"), "super.users", principals());
    private static final Map<String, Shape> BY_KEY = new ConcurrentHashMap<>();
    private static final Map<String, Pattern> COMPILED = new ConcurrentHashMap<>();

    private static Shape single(String... entries) {
        return new Shape("", List.of(entries));
    }

    private static Shape list(String... entries) {
        return new Shape(",", List.of(entries));
    }

    /** A comma can also be a part of a company's name. A second colon comes before a password, unless the name is a URI. */
    private static Shape principals() {
        List<String> entries = new ArrayList<>(List.of("[a-z]+:([a-z]+://)?[^ =#:]+", "[a-z]+:[au]rn:[^ =#]+",
            "[a-z]+:system:[^ =#]+", "inc\\.?", "ltd\\.?", "llc"));
        ATTRIBUTES.forEach(attribute -> entries.add("([a-z]+: *)?" + attribute
            + " *= *([a-z]+://)?[^ =:]*( [^ =#.:]+\\.?)*"));
        return new Shape(",;", List.copyOf(entries));
    }

    /** The shape of a setting, also as the setting of one listener. */
    public static Shape of(String key) {
        return BY_KEY.computeIfAbsent(SettingKeys.withoutListener(key), Shape::find);
    }

    private static Shape find(String key) {
        if (SPECIAL.containsKey(key)) {
            return SPECIAL.get(key);
        }
        if (key.matches("(.*\\.)?log\\.dirs?|.*\\.class\\.path")) {
            return PATHS;
        }
        return BY_ENDING.keySet().stream().filter(key::endsWith).findAny().map(BY_ENDING::get).orElseGet(() -> ofType(key));
    }

    private static Shape ofType(String key) {
        List<Definition> definitions = Definitions.all().stream().filter(definition -> definition.name().equals(key)).toList();
        Definition.Type type = definitions.isEmpty() ? SettingKeys.type(key).orElse(Definition.Type.LIST)
            : definitions.getLast().type();
        List<String> choices = definitions.stream().flatMap(definition -> definition.limit("in").stream())
            .flatMap(allowed -> Stream.of(allowed.toLowerCase(Locale.ROOT).split(","))).distinct().toList();
        if (!choices.isEmpty()) {
            return new Shape(type == Definition.Type.LIST ? "," : "", choices);
        }
        return switch (type) {
            case BOOLEAN -> BOOLEAN;
            case SHORT, INT, LONG -> WHOLE_NUMBER;
            case DOUBLE -> FRACTION;
            case LIST -> WORDS;
            case CLASS -> CLASS;
            case STRING, PASSWORD -> WORD;
        };
    }

    /** The value if it has the shape of its key, or else a mark. Each reference in it becomes {@link #UNKNOWN}. */
    static String kept(String key, String written) {
        String value = REFERENCE.matcher(written.trim()).replaceAll(Matcher.quoteReplacement(UNKNOWN));
        if (value.equals(WITHHELD) || of(key).fits(value.replace(UNKNOWN, "0"))) {
            // Kafka ignores an @ after the port of a voter.
            return key.equals("controller.quorum.voters") ? value.replaceAll("@+(?=\\s*(,|$))", "") : value;
        }
        if (value.contains("${") || value.contains("{{")) {
            return UNKNOWN;
        }
        return isRefusedAnyway(key, value) ? MALFORMED : WITHHELD;
    }

    private static boolean isRefusedAnyway(String key, String value) {
        return switch (key) {
            case "super.users" -> Stream.of(value.split(";")).anyMatch(user -> !user.isBlank() && !user.contains(":"));
            case "controller.quorum.voters" -> Stream.of(value.split(",")).map(String::trim)
                .anyMatch(voter -> !voter.isEmpty() && !voter.matches("[+-]?[0-9]+@.*:[0-9]+@*"));
            case "listener.security.protocol.map" -> lacksProtocol(value);
            default -> false;
        };
    }

    /** Kafka accepts any name in the map, and looks only at the last protocol that is given for it. */
    private static boolean lacksProtocol(String map) {
        Map<String, String> protocols = new LinkedHashMap<>();
        for (String entry : map.split("\\s*,\\s*")) {
            int colon = entry.lastIndexOf(':');
            if (colon < 0) {
                return true;
            }
            protocols.put(entry.substring(0, colon).trim(), entry.substring(colon + 1).trim().toLowerCase(Locale.ROOT));
        }
        return protocols.values().stream().anyMatch(protocol -> PROTOCOLS.stream().noneMatch(protocol::matches));
    }

    /** Whether a text is the mark for a value that was not kept. Listener names are compared in upper case. */
    public static boolean isWithheld(String value) {
        return value.equalsIgnoreCase(WITHHELD) || value.equals(MALFORMED);
    }

    /** Whether it allows any word, so that it cannot tell a value from a password. */
    boolean isOpen() {
        return this == WORD || this == WORDS || this == CLASS;
    }

    boolean fits(String value) {
        String plain = value.toLowerCase(Locale.ROOT).replaceAll("\\s", " ").replace('\\', '/');
        String[] parts = separators.isEmpty() ? new String[] {plain} : plain.split("[" + separators + "]");
        return Stream.of(parts).map(String::trim).allMatch(entry -> entry.isEmpty() || isEntry(entry));
    }

    private boolean isEntry(String entry) {
        return entry.length() <= LONGEST_ENTRY
            && entries.stream().anyMatch(pattern -> COMPILED.computeIfAbsent(pattern, Pattern::compile).matcher(entry).matches());
    }

    /** The shapes of some keys as the arms of a shell's {@code case}, which set $separators and the positional parameters. */
    public static String forShell(List<String> keys) {
        Map<Shape, List<String>> byShape = new LinkedHashMap<>();
        keys.forEach(key -> byShape.computeIfAbsent(of(key), shape -> new ArrayList<>()).add(key));
        return byShape.entrySet().stream().map(same -> String.join("|", same.getValue()) + ") separators='"
                + same.getKey().separators + "'; set --" + same.getKey().basicExpressions() + " ;;")
            .collect(Collectors.joining("\n        "));
    }

    /** The patterns as POSIX basic regular expressions, each in quotes after a space. */
    private String basicExpressions() {
        return entries.stream().map(pattern -> pattern.replace("(", "\\(").replace(")", "\\)").replace("?", "\\{0,1\\}")
            .replace("]+", "]\\{1,\\}")).map(pattern -> " '" + pattern + "'").collect(Collectors.joining());
    }
}
