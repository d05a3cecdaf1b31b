package kraftaudit.audit.facts.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.KnownReleases;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Release;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Value;

/**
 * The releases of Kafka that a node may run. It is assumed to start again with the one that it last ran.
 *
 * @param possible oldest first, and never empty. A release that is newer than the tables counts as the newest in them
 */
public record Releases(List<Release> possible) {

    private static final Pattern PRINTED = Pattern.compile("([0-9]{1,2})\\.([0-9]{1,2})\\..*");
    /** Confluent Platform 7.3 contains Kafka 3.3, and 8.0 contains 4.0. */
    private static final int CONFLUENT_AHEAD = 4;

    public Releases {
        possible = List.copyOf(possible);
    }

    /** For settings that belong to no cluster. */
    public static Releases any() {
        return new Releases(KnownReleases.ALL);
    }

    /** For settings alone: the release of their image, or else any. */
    public static Releases of(ServerSettings settings) {
        return ofImage(settings).map(release -> new Releases(List.of(release))).orElse(any());
    }

    private static Optional<Release> ofImage(ServerSettings settings) {
        return settings.launch().flatMap(Launch::release).flatMap(release -> printed(release + ".0"));
    }

    /** From the node's image, or else its text log and its registration, or else all that could run it. */
    public static Releases of(Analysis analysis, int node) {
        Optional<Release> ofImage = Optional.ofNullable(analysis.settings().get(node)).flatMap(Releases::ofImage);
        if (ofImage.isPresent()) {
            return new Releases(List.of(ofImage.get()));
        }
        List<Release> shown = Stream.concat(analysis.textLogs().ofNode(node).stream()
            .flatMap(log -> log.release().flatMap(Releases::printed).stream()), registered(analysis, node)).toList();
        if (!shown.isEmpty()) {
            return new Releases(KnownReleases.ALL.stream().filter(shown::contains).toList());
        }
        boolean hasDirectoryId = analysis.nodesWithId(node).stream()
            .flatMap(copy -> copy.disks().stream()).anyMatch(disk -> disk.id().isPresent());
        Map<String, Integer> levels = new TreeMap<>(levels(analysis));
        if (levels.isEmpty()) {
            // A new node starts with the levels that it was formatted with.
            analysis.nodesWithId(node).stream().flatMap(copy -> copy.disks().stream())
                .flatMap(disk -> disk.scan().stream()).flatMap(scan -> scan.bootstraps().stream())
                .flatMap(bootstrap -> bootstrap.events().stream()).filter(Event.FeatureLevel.class::isInstance)
                .map(Event.FeatureLevel.class::cast).forEach(feature -> levels.put(feature.name(), feature.level()));
        }
        List<Release> able = KnownReleases.ALL.stream().filter(release -> !hasDirectoryId
                || Behaviour.HAS_DIRECTORY_IDS.isIn(release))
            .filter(release -> unsupported(release, levels).isEmpty()).toList();
        return new Releases(able.isEmpty() ? List.of(Release.NEWEST) : able);
    }

    /** Empty for a release before 3.3. */
    private static Optional<Release> printed(String version) {
        Matcher parts = PRINTED.matcher(version);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int major = Integer.parseInt(parts.group(1)) - (isConfluents(version) ? CONFLUENT_AHEAD : 0);
        Release release = new Release(major, Integer.parseInt(parts.group(2)));
        return release.isAtLeast(Release.NEWEST) ? Optional.of(Release.NEWEST)
                : Optional.of(release).filter(KnownReleases.ALL::contains);
    }

    private static boolean isConfluents(String version) {
        return version.matches(".*-(ce|ccs)");
    }

    private static Stream<Release> registered(Analysis analysis, int node) {
        if (analysis.cluster().main().isEmpty() || isConfluentServer(analysis)) {
            return Stream.empty();
        }
        return Registrations.of(analysis.quorum()).current().stream().filter(registration -> registration.node() == node)
            .flatMap(registration -> Stream.ofNullable(registration.features().get(LogState.METADATA_VERSION)))
            .flatMap(range -> KnownReleases.withHighestLevel(range.max()).stream());
    }

    /** The levels of the cluster's features at the end of the log, by name. */
    public static Map<String, Integer> levels(Analysis analysis) {
        Map<String, Integer> levels = new TreeMap<>();
        for (Entity feature : analysis.entitiesAtEnd(Kind.FEATURE).toList()) {
            if (feature.value("level") instanceof Value.Number level) {
                levels.put(feature.name(), (int) level.number());
            }
        }
        return levels;
    }

    /** The features whose level a release does not support. Those that no known release has, such as Confluent's, are skipped. */
    public static List<String> unsupported(Release release, Map<String, Integer> levels) {
        Map<String, Definitions.Levels> supported = Definitions.features(release.toString());
        return levels.keySet().stream().filter(Definitions.features(Release.NEWEST.toString())::containsKey)
            .filter(name -> !supported.getOrDefault(name, new Definitions.Levels(0, 0)).contains(levels.get(name))).toList();
    }

    /** Whether the metadata log was written by Confluent Server. */
    public static boolean isConfluentServer(Analysis analysis) {
        return analysis.cluster().main().filter(main -> main.state().features().containsKey(ClusterIdSpans.CONFLUENT_LEVEL))
                .isPresent();
    }

    /** Whether the cluster runs a distribution of Confluent, whose tools have no {@code .sh} in their names. */
    public static boolean isConfluent(Analysis analysis) {
        return isConfluentServer(analysis) || analysis.textLogs().nodes().stream().flatMap(log -> log.release().stream())
            .anyMatch(Releases::isConfluents) || analysis.settings().values().stream().flatMap(node -> node.launch().stream())
            .anyMatch(launch -> launch.image() == Launch.Image.CONFLUENT);
    }

    public Release newest() {
        return possible.getLast();
    }

    public boolean certainly(Behaviour behaviour) {
        return possible.stream().allMatch(behaviour::isIn);
    }

    public boolean possibly(Behaviour behaviour) {
        return possible.stream().anyMatch(behaviour::isIn);
    }

    /** Such as {@code Kafka 3.9} or {@code Kafka 3.7 to 4.4}. */
    @Override
    public String toString() {
        return "Kafka " + possible.getFirst() + (possible.size() == 1 ? "" : " to " + newest());
    }
}
