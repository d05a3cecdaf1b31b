package kraftaudit.reader.settings;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.reader.text.Jackson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a redacted copy has in place of a Compose file, a manifest or an env file: the conclusions that were drawn from it, as
 * JSON. Any part of such a file can hold a secret, so nothing else of it is copied.
 */
public final class RedactedNodes {
    private static final Pattern WORD = Pattern.compile("[^/\\\\(),]+");
    private static final Pattern HOST_AND_PORT = Pattern.compile("([\\w.%${}-]+):(-?[0-9]{1,9})");

    private final Set<String> keptWords = new HashSet<>(Set.of("Some"));
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Set<String> addresses = new TreeSet<>();

    /**
     * One node of such a file.
     *
     * @param values  harmless ones, and placeholders
     * @param hasFile whether its settings come from a properties file, and not only from variables
     */
    public record Node(Map<String, String> values, boolean hasFile, Launch launch) {
    }

    /** The answers of a network for the addresses in the settings, by {@code host:port}. */
    private record KnownAddresses(JsonNode destinations) implements Network {
        @Override
        public Destination find(String host, int port) {
            JsonNode found = destinations.path(host + ":" + port);
            return found.isMissingNode() ? UNKNOWN.find(host, port)
                : new Destination(Kind.valueOf(found.path(0).asString("")), found.path(1).asInt(0));
        }
    }

    /**
     * A writer for the files of one capture.
     *
     * @param values     the harmless values of all its nodes
     * @param clusterIds those in its meta.properties
     */
    public RedactedNodes(List<String> values, Set<String> clusterIds) {
        keptWords.addAll(clusterIds);
        for (String value : values) {
            WORD.matcher(value).results().map(MatchResult::group).forEach(keptWords::add);
            HOST_AND_PORT.matcher(value.toLowerCase(Locale.ROOT)).results()
                .forEach(address -> addresses.addAll(List.of(address.group(), address.group(1) + ":0")));
        }
    }

    public String write(List<Node> nodes) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        for (Node node : nodes) {
            ObjectNode json = all.addObject().put("hasFile", node.hasFile());
            new TreeMap<>(node.values()).forEach(json.putObject("settings")::put);
            write(node.launch(), json);
        }
        return all.toPrettyString().replace("\r", "") + "\n";
    }

    /** The names of ignored variables are left out, because a part of a password can look like one. */
    private void write(Launch launch, ObjectNode json) {
        json.put("name", launch.name()).put("image", launch.image().name()).put("release", launch.release().orElse(null))
            .put("whole", launch.whole()).put("replicas", launch.replicas()).put("heapIsInverted", launch.heapIsInverted())
            .put("clusterId", launch.clusterId().map(this::comparable).orElse(null))
            .put("mayBeRewritten", launch.caveats().mayBeRewritten());
        put(json, "files", launch.files());
        put(json, "hosts", new TreeSet<>(launch.hosts()));
        put(json, "missing", launch.missing());
        put(json, "forbidden", launch.forbidden());
        put(json, "lacking", new TreeSet<>(launch.lacking()));
        put(json, "gaps", launch.caveats().gaps());
        // Compose takes the part of a password after a dollar sign for a variable.
        put(json, "unset", launch.caveats().unset().stream()
            .map(name -> name.matches("[A-Z]+(_[A-Z]+[0-9]?)+") ? name : comparable(name)).toList());
        put(json, "assumed", launch.caveats().assumed().stream()
            .filter(key -> ComparableSettings.isDefined(key, any -> false)).sorted().toList());
        if (launch.site() != Site.UNKNOWN) {
            write(launch.site(), json.putObject("site"));
        }
    }

    private void write(Site site, ObjectNode json) {
        json.put("scope", comparable(site.scope())).put("closed", site.closed());
        put(json, "groups", site.groups().stream().sorted().map(this::comparable).toList());
        put(json, "contested", new TreeSet<>(site.contested()));
        ObjectNode published = json.putObject("published");
        new TreeMap<>(site.published()).forEach((outside, inside) -> published.put(outside.toString(), inside));
        ArrayNode volumes = json.putArray("volumes");
        site.volumes().forEach(volume -> volumes.addObject().put("target", volume.target()).put("lasts", volume.lasts())
            .put("source", volume.source().map(this::comparable).orElse(null)).put("readOnly", volume.readOnly()));
        site.gate().ifPresent(gate -> put(json.putObject("gate").put("port", gate.port()).put("nextPod", gate.nextPod()),
            "services", new TreeSet<>(gate.services())));
        if (site.hasKnownNetwork()) {
            ObjectNode network = json.putObject("network");
            for (String address : addresses) {
                String[] parts = address.split(":");
                Network.Destination found = site.network().find(parts[0], Integer.parseInt(parts[1]));
                network.putArray(address).add(found.kind().name()).add(found.port());
            }
        }
    }

    private static void put(ObjectNode json, String name, Collection<?> values) {
        ArrayNode array = json.putArray(name);
        values.forEach(value -> array.add(value.toString()));
    }

    /** A text that is only compared. Its words become numbers, unless the copy has them anyway. */
    private String comparable(String text) {
        return WORD.matcher(text).replaceAll(word -> keptWords.contains(word.group()) ? "$0"
            : "redacted-name-" + numbers.computeIfAbsent(word.group(), any -> numbers.size() + 1));
    }

    /** Empty if the text is damaged. */
    public static Optional<List<Node>> read(String text) {
        try {
            return Optional.of(Jackson.MAPPER.readTree(text)).filter(JsonNode::isArray)
                .map(all -> all.valueStream().map(RedactedNodes::node).toList());
        } catch (JacksonException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    private static Node node(JsonNode json) {
        Launch launch = new Launch(json.path("name").asString(""), Launch.Image.valueOf(json.path("image").asString("")),
            text(json, "release"), json.path("whole").asBoolean(false), list(json, "files"), Set.copyOf(list(json, "hosts")),
            json.path("replicas").asInt(0), text(json, "clusterId"), list(json, "missing"), list(json, "forbidden"),
            json.has("site") ? site(json.get("site")) : Site.UNKNOWN,
            list(json, "lacking").stream().map(Launch.Credential::valueOf).collect(Collectors.toSet()), List.of(),
            json.path("heapIsInverted").asBoolean(false), new Caveats(list(json, "gaps"), list(json, "unset"),
                Set.copyOf(list(json, "assumed")), json.path("mayBeRewritten").asBoolean(false)));
        return new Node(json.path("settings").propertyStream().collect(Collectors.toMap(Map.Entry::getKey,
            setting -> setting.getValue().asString(""))), json.path("hasFile").asBoolean(false), launch);
    }

    private static Site site(JsonNode json) {
        // An unknown kind has to be noticed now, and not when a rule asks.
        json.path("network").forEach(destination -> Network.Kind.valueOf(destination.path(0).asString("")));
        Network network = json.has("network") ? new KnownAddresses(json.get("network")) : Network.UNKNOWN;
        List<Site.Volume> volumes = json.path("volumes").valueStream().map(volume -> new Site.Volume(
            volume.path("target").asString(""), text(volume, "source"), volume.path("readOnly").asBoolean(false),
            volume.path("lasts").asBoolean(false))).toList();
        Map<Integer, Integer> published = new TreeMap<>();
        json.path("published").forEachEntry((outside, inside) -> published.put(Integer.valueOf(outside), inside.asInt(0)));
        Optional<Site.Gate> gate = Optional.ofNullable(json.get("gate")).map(probe -> new Site.Gate(probe.path("port").asInt(0),
            probe.path("nextPod").asBoolean(false), Set.copyOf(list(probe, "services"))));
        return new Site(json.path("scope").asString(""), Set.copyOf(list(json, "groups")), network, volumes, published,
            list(json, "contested").stream().map(Integer::valueOf).collect(Collectors.toSet()),
            json.path("closed").asBoolean(false),
            gate);
    }

    private static Optional<String> text(JsonNode json, String name) {
        return Optional.ofNullable(json.path(name).stringValue(null));
    }

    private static List<String> list(JsonNode json, String name) {
        return json.path(name).valueStream().map(JsonNode::asString).toList();
    }
}
