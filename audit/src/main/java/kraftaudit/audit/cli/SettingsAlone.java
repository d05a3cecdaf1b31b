package kraftaudit.audit.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.settings.Acceptance;
import kraftaudit.audit.settings.NodeSettings;
import kraftaudit.audit.settings.Releases;
import kraftaudit.audit.start.Problem;
import kraftaudit.audit.start.StartRules;
import kraftaudit.audit.upgrades.Release;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.reader.settings.Launch;

/**
 * Whether nodes start, judged from nothing but their settings.
 *
 * @param nodes    each readable set of settings, in the order of the files
 * @param together what only shows when the nodes of a cluster are compared, worst first
 * @param absent   the ids of static voters whose settings are not here
 */
record SettingsAlone(List<Node> nodes, List<Problem> together, List<Integer> absent) {
    /** The answer for all nodes, the worst first. */
    enum Answer { REFUSED, IMPAIRED, UNKNOWN, NO_OBSTACLE }

    /** @param release the only one that was assumed; empty if the answer holds for several */
    record Node(FileReading<ServerSettings> file, Optional<Release> release, Acceptance acceptance) {
    }

    /** @param upgrade the release that the settings are checked for; without it, that of their image, or else every release */
    static SettingsAlone of(List<FileReading<ServerSettings>> files, Optional<Release> upgrade, Schemas schemas,
        Profile profile) {
        List<FileReading<ServerSettings>> readable = files.stream().filter(file -> file.value().isPresent()).toList();
        List<Node> nodes = new ArrayList<>();
        List<NodeSettings> inForce = new ArrayList<>();
        for (FileReading<ServerSettings> file : readable) {
            List<Release> releases = upgrade.map(List::of).orElse(Releases.of(settings(file)).possible());
            NodeSettings node = NodeSettings.of(settings(file).nodeId().orElse(-1), settings(file), new Releases(releases));
            inForce.add(node);
            nodes.add(new Node(file, Optional.of(releases.get(0)).filter(only -> releases.size() == 1), node.acceptance()));
        }
        boolean knowsAllIds = readable.stream().allMatch(file -> settings(file).nodeId().isPresent());
        List<Problem> together = new ArrayList<>(StartRules.ofContainers(inForce));
        SortedSet<Integer> absent = new TreeSet<>();
        for (List<FileReading<ServerSettings>> cluster : clusters(readable)) {
            List<Integer> ids = cluster.stream().map(file -> settings(file).nodeId().getAsInt()).toList();
            boolean hasAlternatives = cluster.stream().map(file -> file.file().name() + " " + settings(file).nodeId()).distinct()
                .count() > Set.copyOf(ids).size();
            if (!hasAlternatives) {
                together.addAll(StartRules.betweenNodes(Analysis.ofSettings(cluster, schemas, profile), knowsAllIds));
            }
            cluster.stream().flatMap(file -> settings(file).voterIds().stream()).filter(id -> knowsAllIds && !ids.contains(id))
                .forEach(absent::add);
        }
        together.sort(Comparator.comparing(Problem::effect));
        return new SettingsAlone(List.copyOf(nodes), List.copyOf(together), List.copyOf(absent));
    }

    private static ServerSettings settings(FileReading<ServerSettings> file) {
        return file.value().orElseThrow();
    }

    /** The KRaft nodes with an id. Those that ask the same controller are one cluster. */
    private static List<List<FileReading<ServerSettings>>> clusters(List<FileReading<ServerSettings>> files) {
        List<List<FileReading<ServerSettings>>> clusters = new ArrayList<>();
        for (FileReading<ServerSettings> file : files) {
            if (settings(file).nodeId().isEmpty() || settings(file).list("process.roles").isEmpty()) {
                continue;
            }
            Set<String> own = controllers(file);
            List<List<FileReading<ServerSettings>>> linked = clusters.stream()
                .filter(cluster -> cluster.stream().anyMatch(other -> !Collections.disjoint(own, controllers(other)))).toList();
            clusters.removeAll(linked);
            clusters.add(Stream.concat(linked.stream().flatMap(List::stream), Stream.of(file)).toList());
        }
        return clusters;
    }

    /** The name of a Compose service only holds within its file, and there localhost is the container itself. */
    private static Set<String> controllers(FileReading<ServerSettings> file) {
        Set<String> own = settings(file).launch().map(Launch::hosts).orElse(Set.of());
        List<String> asked = Stream.of("controller.quorum.voters", "controller.quorum.bootstrap.servers")
            .flatMap(key -> settings(file).list(key).stream()).map(entry -> entry.substring(entry.indexOf('@') + 1)).toList();
        if (own.isEmpty()) {
            return Set.copyOf(asked);
        }
        Stream<String> hosts = asked.stream().map(address -> address.replaceFirst(":[0-9]+$", "").toLowerCase(Locale.ROOT))
            .filter(host -> !host.matches("localhost|127\\..*"));
        return Stream.concat(hosts, own.stream()).map(host -> file.file().name() + " " + host).collect(Collectors.toSet());
    }

    Answer answer() {
        if (nodes.stream().anyMatch(node -> !node.acceptance().refusals().isEmpty())) {
            return Answer.REFUSED;
        }
        if (together.stream().anyMatch(problem -> problem.effect() != Problem.Effect.NOTE)) {
            return Answer.IMPAIRED;
        }
        boolean hasOpenAddress = together.stream().anyMatch(problem -> problem.rule().equals("N09"));
        boolean hasDoubt = nodes.stream().anyMatch(node -> !node.acceptance().doubts().isEmpty());
        return hasOpenAddress || hasDoubt ? Answer.UNKNOWN : Answer.NO_OBSTACLE;
    }
}
