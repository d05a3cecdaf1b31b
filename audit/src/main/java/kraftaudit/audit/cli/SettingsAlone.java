package kraftaudit.audit.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.settings.Acceptance;
import kraftaudit.audit.facts.settings.Doubt;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.original.OriginalResult;
import kraftaudit.audit.rules.start.Problem;
import kraftaudit.audit.rules.start.StartRules;
import kraftaudit.audit.verdict.diagnosis.UnusedSettings;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopies;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Release;
import kraftaudit.reader.settings.Site;

/**
 * Whether nodes start, judged from nothing but their settings.
 *
 * @param nodes    each readable set of settings, in the order of the files
 * @param together what only shows when the nodes of a cluster are compared, worst first
 * @param absent   the ids of static voters whose settings are not here
 * @param remarks  a sentence for each file that was not used, or that Kafka would misread
 */
record SettingsAlone(List<Node> nodes, List<Problem> together, List<Integer> absent, List<String> remarks) {
    /** The answer for all nodes, the worst first. */
    enum Answer {
        REFUSED("Kafka will not start with these settings."),
        IMPAIRED("Each node accepts its settings, but the cluster will not work as it should."),
        UNKNOWN("Nothing was found that keeps Kafka from starting, but some settings could not be checked."),
        NO_OBSTACLE("Nothing in these settings keeps Kafka from starting.");

        final String headline;

        Answer(String headline) {
            this.headline = headline;
        }
    }

    /** @param release the only one that was assumed; empty if the answer holds for several */
    record Node(FileReading<ServerSettings> file, Optional<Release> release, Acceptance acceptance) {
        String name() {
            return UnusedSettings.name(file) + settings(file).overriddenIn().values().stream().findFirst()
                .map(other -> " and " + other).orElse("");
        }

        /** An env file does not say what else its container has. */
        List<String> notExamined() {
            Stream<String> container = settings(file).launch().filter(launch -> launch.image() == Launch.Image.UNSTATED)
                .map(any -> "the image and the container that get these variables").stream();
            return Stream.concat(acceptance.doubts().stream().map(Doubt::words), container).distinct().toList();
        }

        List<String> unset() {
            return settings(file).launch().map(launch -> launch.caveats().unset()).orElse(List.of());
        }
    }

    /** @param upgrade the release that the settings are checked for; without it, that of their image, or else every release */
    static SettingsAlone of(CaptureInput capture, Optional<Release> upgrade) {
        List<FileReading<ServerSettings>> files = NodeCopies.settingsAmong(capture.capture().others());
        List<FileReading<ServerSettings>> readable = files.stream().filter(file -> file.value().isPresent()).toList();
        List<Node> nodes = new ArrayList<>();
        List<NodeSettings> inForce = new ArrayList<>();
        for (FileReading<ServerSettings> file : readable) {
            List<Release> releases = upgrade.filter(Releases.any().possible()::contains).map(List::of)
                .orElseGet(() -> releases(settings(file)));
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
                together.addAll(0, StartRules.betweenNodes(Analysis.ofSettings(cluster, capture.schemas(), capture.profile()),
                    knowsAllIds));
            }
            if (knowsAllIds && ids.size() == Set.copyOf(ids).size()) {
                cluster.forEach(file -> absent.addAll(settings(file).voterIds()));
            }
        }
        inForce.forEach(node -> absent.remove(node.id()));
        together.sort(Comparator.comparing(Problem::effect));
        return new SettingsAlone(List.copyOf(nodes), List.copyOf(together), List.copyOf(absent),
            Stream.concat(remarks(capture.capture().others(), files).stream(),
                OriginalResult.in(capture.capture()).stream().map(OriginalResult::sentence)).toList());
    }

    /** The settings of a dynamic quorum are judged for the releases that have one. The headline says so. */
    private static List<Release> releases(ServerSettings settings) {
        List<Release> all = Releases.of(settings).possible();
        return assumesDynamicQuorums(settings) ? all.stream().filter(Behaviour.HAS_DYNAMIC_QUORUM::isIn).toList() : all;
    }

    private static boolean assumesDynamicQuorums(ServerSettings settings) {
        return ConfiguredQuorum.isDynamic(settings) && Releases.of(settings).equals(Releases.any());
    }

    String headline() {
        boolean assumesRelease = nodes.stream().anyMatch(node -> node.release().isEmpty()
            && assumesDynamicQuorums(settings(node.file())));
        boolean reassures = answer() == Answer.NO_OBSTACLE || answer() == Answer.UNKNOWN;
        return answer().headline + (assumesRelease && reassures ? " That assumes Kafka 3.9 or later." : "");
    }

    List<ConfiguredQuorum> quorums() {
        return clusters(nodes.stream().map(Node::file).toList()).stream()
            .flatMap(cluster -> ConfiguredQuorum.of(cluster.stream().map(SettingsAlone::settings).toList()).stream()).distinct()
            .toList();
    }

    private static List<String> remarks(List<CapturedFile> files, List<FileReading<ServerSettings>> settings) {
        List<String> remarks = new ArrayList<>();
        for (FileReading<ServerSettings> file : settings) {
            String verb = file.value().isEmpty() ? " could not be read: " : " has ";
            file.oddities().forEach(oddity -> remarks.add(file.file().name() + verb + oddity.found() + "."));
        }
        UnusedSettings.lookalikes(files, settings).forEach(file -> remarks.add(file.name() + " looks like a settings file, but "
            + "has an unusual name and was not used. Give it as a PATH."));
        for (CapturedFile file : files) {
            boolean mayBeSettings = FileNames.isSettings(file.ownName()) || file.ownName().matches("(?s).*\\.ya?ml");
            if (file.kind() == FileKind.SYMBOLIC_LINK && mayBeSettings) {
                remarks.add(file.name() + " is a symbolic link, which is not followed.");
            }
        }
        return remarks;
    }

    private static ServerSettings settings(FileReading<ServerSettings> file) {
        return file.value().orElseThrow();
    }

    private static Site site(FileReading<ServerSettings> file) {
        return settings(file).launch().map(Launch::site).orElse(Site.UNKNOWN);
    }

    /** The KRaft nodes with an id. Those that ask the same controller are one cluster. */
    private static List<List<FileReading<ServerSettings>>> clusters(List<FileReading<ServerSettings>> files) {
        List<List<FileReading<ServerSettings>>> clusters = new ArrayList<>();
        Map<FileReading<ServerSettings>, Set<String>> controllers = new IdentityHashMap<>();
        for (FileReading<ServerSettings> file : files) {
            if (settings(file).nodeId().isEmpty() || settings(file).list("process.roles").isEmpty()) {
                continue;
            }
            Set<String> own = controllers(file);
            controllers.put(file, own);
            List<List<FileReading<ServerSettings>>> linked = clusters.stream().filter(cluster -> cluster.stream()
                .anyMatch(other -> !Collections.disjoint(own, controllers.get(other)) && site(file).sharesGroupWith(site(other))))
                .toList();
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
        boolean hasOpenAddress = together.stream().anyMatch(problem -> problem.rule() == RuleId.N09);
        boolean hasDoubt = nodes.stream().anyMatch(node -> !node.notExamined().isEmpty());
        boolean lacksFiles = !remarks.isEmpty() || !absent.isEmpty() || nodes.isEmpty();
        return hasOpenAddress || hasDoubt || lacksFiles ? Answer.UNKNOWN : Answer.NO_OBSTACLE;
    }

    /** A file that was not used is missing evidence. What is only unknown is a note. */
    Optional<Severity> worst() {
        boolean lacksFile = nodes.stream().flatMap(node -> settings(node.file()).launch().stream())
            .anyMatch(launch -> launch.caveats().lacksFile());
        if (answer() == Answer.REFUSED || answer() == Answer.IMPAIRED || !remarks.isEmpty() || lacksFile) {
            return Optional.of(Severity.IRREGULAR);
        }
        return answer() == Answer.UNKNOWN || !findings().isEmpty() ? Optional.of(Severity.NOTE) : Optional.empty();
    }

    List<SettingsDocument.Finding> findings() {
        Stream<SettingsDocument.Finding> ofCluster = together.stream().map(problem -> new SettingsDocument.Finding(problem.rule()
                .name(),
            problem.effect().severity(), IncidentWords.sentence(problem.what()),
            problem.fix().stream().map(step -> step.words()).collect(Collectors.joining(" "))));
        Stream<SettingsDocument.Finding> ofVariables = nodes.stream()
            .flatMap(node -> IgnoredVariable.of(settings(node.file())).stream()).map(variable -> new SettingsDocument.Finding(
                RuleId.N13.name(), Severity.NOTE, variable.name() + " has no effect.", "Did you mean " + variable.meant() + "?"));
        return Stream.concat(ofCluster, ofVariables).distinct().toList();
    }

    SettingsDocument document() {
        List<SettingsDocument.Node> each = nodes.stream().map(node -> new SettingsDocument.Node(node.name(),
            settings(node.file()).nodeId(), node.release().map(Release::toString), node.acceptance().refusals().stream()
                .map(refusal -> new SettingsDocument.Obstacle(refusal.key(), refusal.what())).toList(),
            node.notExamined(), node.unset())).toList();
        return new SettingsDocument(Product.SCHEMA_VERSION, Product.THIS, answer().name(),
            nodes.isEmpty() ? "Nothing was audited." : headline(), each, findings(), absent, remarks);
    }
}
