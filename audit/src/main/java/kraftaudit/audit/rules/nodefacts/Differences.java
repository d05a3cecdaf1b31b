package kraftaudit.audit.rules.nodefacts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.Names;
import kraftaudit.reader.settings.SettingValue;

/** The values on which the healthy nodes of a role agree, and a node in trouble does not. */
record Differences(NodeFiles node, List<NodeFiles> peers) {

    private static final Pattern OWN_TO_EACH_NODE = Pattern.compile(
        "node\\.id|broker\\.rack|(.*\\.)?log\\.dirs?|.*ssl\\.(key\\.password|keystore\\.(?!type).*)");
    private static final Pattern ADDRESS = Pattern.compile("://[^,]*");

    static List<NodeFact> of(NodeFiles node, List<NodeFiles> healthy) {
        List<NodeFiles> peers = healthy.stream().filter(other -> roles(other).isPresent() && roles(other).equals(roles(node)))
            .toList();
        return peers.isEmpty() ? List.of() : new Differences(node, peers).facts();
    }

    private static boolean isOwnToEachNode(String key) {
        return OWN_TO_EACH_NODE.matcher(key).matches();
    }

    /** @param outliers how many nodes lack the commonest value */
    private record Unequal(int outliers, String words) {
    }

    /** A clause for each setting that is not the same on all nodes of a role. Those with the fewest outliers come first. */
    static List<String> among(List<NodeFiles> nodes) {
        Map<Optional<String>, List<NodeFiles>> byRole = nodes.stream().filter(node -> roles(node).isPresent())
            .collect(Collectors.groupingBy(Differences::roles, LinkedHashMap::new, Collectors.toList()));
        return byRole.values().stream().filter(peers -> peers.size() > 1).flatMap(peers -> peers.stream()
            .flatMap(node -> ValueWords.keys(source(node).settings(), source(peers.get(0)).settings())).distinct()
            .filter(key -> !isOwnToEachNode(key)).flatMap(key -> unequal(key, peers).stream()))
            .sorted(Comparator.comparingInt(Unequal::outliers)).map(Unequal::words).toList();
    }

    private static Optional<Unequal> unequal(String key, List<NodeFiles> peers) {
        Map<SettingValue, List<Integer>> byValue = peers.stream().collect(Collectors.groupingBy(node -> setting(node, key),
            LinkedHashMap::new, Collectors.mapping(NodeFiles::id, Collectors.toList())));
        byValue.remove(SettingValue.UNKNOWN);
        List<SettingValue> values = byValue.keySet().stream().sorted(Comparator.comparing(value -> byValue.get(value).size()))
            .toList();
        if (values.size() < 2 || !values.get(0).differsFrom(values.get(1))) {
            return Optional.empty();
        }
        List<List<Integer>> ids = values.stream().map(byValue::get).toList();
        Nodes names = Nodes.of(peers.get(0).analysis());
        int outliers = ids.stream().limit(ids.size() - 1).mapToInt(List::size).sum();
        return Optional.of(new Unequal(outliers, key + " " + (values.size() > 2 ? "has " + values.size() + " different values"
            : contrast(key, values, names.brief(ids.get(0)), names.brief(ids.get(1))))));
    }

    private static String contrast(String key, List<SettingValue> values, String few, String many) {
        if (values.stream().allMatch(ValueWords::isHidden)) {
            return "is not the same on " + few + " as on " + many;
        }
        return ValueWords.entries(values.get(0), values.get(1), "has", "lacks")
            .map(words -> words + " on " + few + ", unlike on " + many).orElse("is " + ValueWords.of(key, values.get(0)) + " on "
                + few + ", but " + ValueWords.of(key, values.get(1)) + " on " + many);
    }

    private static Optional<String> roles(NodeFiles node) {
        return node.settings().flatMap(source -> source.settings().compared("process.roles").shown());
    }

    private List<NodeFact> facts() {
        List<NodeFact> facts = new ArrayList<>();
        compare("cluster.id", one -> plain(one.clusterId()), NodeFiles::metaProperties).ifPresent(facts::add);
        compare("release", one -> plain(one.release()), one -> one.process().orElseThrow().line().toString())
            .ifPresent(facts::add);
        ValueWords.keys(source(node).settings(), source(peers.get(0)).settings())
            .filter(key -> !isOwnToEachNode(key))
            .forEach(key -> compare(key, one -> setting(one, key), one -> source(one).place()).ifPresent(facts::add));
        return facts;
    }

    private static NodeFiles.Source source(NodeFiles node) {
        return node.settings().orElseThrow();
    }

    private static SettingValue plain(Optional<String> value) {
        return value.map(SettingValue::plain).orElse(SettingValue.UNKNOWN);
    }

    /** Listeners have addresses of their own, so only their names are compared. */
    private static SettingValue setting(NodeFiles node, String key) {
        SettingValue value = source(node).settings().compared(key);
        if (key.equals("listeners") || key.equals("advertised.listeners")) {
            return plain(value.shown().map(all -> Stream.of(ADDRESS.matcher(all).replaceAll("://...").split(",")).sorted()
                .collect(Collectors.joining(","))));
        }
        return node.file().isEmpty() && node.isDynamic(key) ? SettingValue.UNKNOWN : value;
    }

    private Optional<NodeFact> compare(String key, Function<NodeFiles, SettingValue> valueOf, Function<NodeFiles, String> place) {
        SettingValue own = valueOf.apply(node);
        List<NodeFiles> known = peers.stream().filter(peer -> !valueOf.apply(peer).equals(SettingValue.UNKNOWN)).toList();
        List<SettingValue> theirs = known.stream().map(valueOf).distinct().toList();
        if (theirs.size() != 1 || !own.differsFrom(theirs.get(0))) {
            return Optional.empty();
        }
        SettingValue usual = theirs.get(0);
        String others = Names.nodes("node", known.stream().map(NodeFiles::id).toList());
        Optional<String> entries = ValueWords.entries(own, usual, "has", "lacks");
        if (entries.isPresent() && key.equals("controller.quorum.bootstrap.servers")) {
            // One server in common is enough to find the leader.
            return Optional.empty();
        }
        String text = entries.map(words -> key + " " + words + ", unlike on " + others)
            .orElse(key + " is " + ValueWords.of(key, own) + ", but " + ValueWords.of(key, usual) + " on " + others);
        if (ValueWords.isHidden(own) && ValueWords.isHidden(usual)) {
            text = key + " is not the same as on " + others;
        }
        return Optional.of(node.fact(NodeFact.Kind.DIFFERS, key, text, 0, List.of(place.apply(node), place.apply(known.get(0)))));
    }
}
