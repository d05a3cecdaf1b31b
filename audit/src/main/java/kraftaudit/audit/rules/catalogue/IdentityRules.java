package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.captureRule;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.history.EmptyClusterId;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.PartitionMetadata;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.order.Labels;
import kraftaudit.replay.quorum.clusterid.UnnamedVoters;

/** I: identity files and the other small files beside the log. */
final class IdentityRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.I01, "Every meta.properties has the format that Kafka writes", IRREGULAR, Set.of(),
            IdentityRules::metaProperties),
        rule(RuleId.I02, "Every quorum-state has the format that Kafka writes", IRREGULAR, Set.of(),
            (in, v) -> readings(in, v, DirectoryScan::quorumState, IRREGULAR, "no quorum-state")),
        rule(RuleId.I03, "Every leader-epoch-checkpoint has the format that Kafka writes", IRREGULAR, Set.of(),
            IdentityRules::leaderEpochs),
        rule(RuleId.I04, "Every partition.metadata names the topic of the metadata log", NOTE, Set.of(),
            IdentityRules::partitionMetadata),
        rule(RuleId.I05, "Every copy has its meta.properties", IRREGULAR, Set.of(), IdentityRules::hasIdentity),
        rule(RuleId.I06, "Every copy has its quorum-state", IRREGULAR, Set.of(Need.LOG), IdentityRules::hasQuorumState),
        captureRule(RuleId.I07, "No two nodes share a directory id", VIOLATION, Set.of(Need.META_PROPERTIES),
            IdentityRules::directoryIds),
        rule(RuleId.I08, "Every quorum-state of a static quorum lists the same voters", IRREGULAR, Set.of(Need.QUORUM_STATE),
        IdentityRules::staticVoters));

    private IdentityRules() {
    }

    /**
     * In a dynamic quorum, a quorum-state of version 0 is merely old. So this only applies if the quorum is static at the
     * end.
     */
    private static void staticVoters(ClusterInput input, Verdict verdict) {
        if (!QuorumSigns.isStatic(input.cluster())) {
            verdict.notApplicable("the quorum is dynamic, or its kraft.version is unknown");
            return;
        }
        Map<List<Integer>, List<CopyHistory>> byVoters = new LinkedHashMap<>();
        for (CopyHistory copy : input.cluster().series().current()) {
            copy.quorumState().filter(state -> !state.currentVoters().isEmpty())
                .filter(state -> !Members.of(input.analysis()).isRetired(copy.id().nodeId().orElse(-1)))
                .filter(state -> !wasLeftBehind(input.cluster().main().orElseThrow(), copy, state)).ifPresent(state -> {
                verdict.examined();
                byVoters.computeIfAbsent(state.currentVoters().stream().sorted().toList(), v -> new ArrayList<>()).add(copy);
            });
        }
        if (byVoters.size() > 1) {
            CopyHistory last = byVoters.values().stream().reduce((a, b) -> b).orElseThrow().get(0);
            verdict.broken(Where.file(last.id().name(), last.scan().quorumState().orElseThrow().file()), "currentVoters",
                "one list on all nodes",
                byVoters.entrySet().stream().map(e -> e.getKey() + " on " + e.getValue().stream().map(r -> r.id().name())
                    .collect(Collectors.joining(", "))).collect(Collectors.joining("; ")));
        }
    }

    /** Whether a node is not among today's static voters, and stored its list before they elected their leader. */
    private static boolean wasLeftBehind(Branch main, CopyHistory copy, QuorumState state) {
        List<Integer> today = main.staticVoters().ids();
        return !today.isEmpty() && !today.contains(copy.id().nodeId().orElse(-1))
            && state.leaderEpoch() < main.held().lastEpoch().orElse(-1);
    }

    /** Version 2 lets a node do without a cluster id. In a file that has one, only the log can show that Kafka knows it. */
    private static void metaProperties(ClusterInput input, Verdict verdict) {
        readings(input, verdict, DirectoryScan::metaProperties, IRREGULAR, "no meta.properties");
        if (input.cluster().main().isEmpty() || input.cluster().recordsClusterId()) {
            return;
        }
        for (FormattedIds.Node node : FormattedIds.nodes(input.cluster())) {
            if (node.scan().metaProperties().flatMap(FileReading::value)
                .filter(meta -> meta.version() == 2 && meta.clusterId().isPresent()).isPresent()) {
                verdict.broken(node.where(), "meta.properties version", "1, because the log records no cluster id",
                    "2; a Kafka without KIP-1262 refuses the file");
            }
        }
    }

    /** Reports the oddities in one small file of each log directory. */
    static <T> void readings(ClusterInput input, Verdict verdict, Function<DirectoryScan, Optional<FileReading<T>>> file,
                                     Severity severity, String none) {
        for (FormattedIds.Node node : FormattedIds.nodes(input.cluster())) {
            file.apply(node.scan()).filter(reading -> !reading.isDenied()).ifPresent(reading -> {
                verdict.examined();
                for (FileReading.Oddity oddity : reading.oddities()) {
                    String name = reading.file().ownName();
                    String subject = (oddity.field().startsWith(name) ? "" : name + " ")
                        + (oddity.line().isPresent() ? "line " + oddity.line().getAsInt() + " " : "") + oddity.field();
                    String refused = oddity.kind() == FileReading.Kind.UNREADABLE ? "; Kafka refuses the file" : "";
                    boolean isHarmless = oddity.kind() == FileReading.Kind.UNUSUAL || oddity.field().equals("cluster.id")
                        && reading.oddities().size() == 1 && EmptyClusterId.isInUse(input.cluster());
                    verdict.broken(isHarmless ? NOTE : severity,
                        Where.file(node.id().name(), reading.file()), subject.strip(), oddity.expected(),
                        oddity.found() + refused);
                }
            });
        }
        verdict.otherwise(none);
    }

    /**
     * Kafka stores the start of every epoch before its first record. So if a log has records, this file exists and has
     * entries.
     */
    private static void leaderEpochs(ClusterInput input, Verdict verdict) {
        readings(input, verdict, DirectoryScan::leaderEpochs, IRREGULAR, "no leader-epoch-checkpoint");
        for (CopyHistory copy : input.cluster().copies()) {
            boolean entries = copy.scan().leaderEpochs().filter(r -> r.value().isEmpty() || !r.value().get().starts().isEmpty())
                .isPresent();
            if (!entries && copy.scan().isFolder() && !copy.held().isEmpty()
                && !failed(copy.scan(), "leader-epoch-checkpoint") && CopyDates.isDisk(copy)) {
                verdict.examined();
                verdict.broken(NOTE, copy.scan().leaderEpochs().map(r -> Where.file(copy.id().name(), r.file()))
                    .orElse(Where.copy(copy.id().name())),
                    "leader-epoch-checkpoint", "the epochs of the log", copy.scan().leaderEpochs().isPresent() ? "no entries"
                    : "no such file");
            }
        }
    }

    private static void partitionMetadata(ClusterInput input, Verdict verdict) {
        readings(input, verdict, DirectoryScan::partitionMetadata, NOTE, "single files were given");
        for (CopyHistory copy : input.cluster().copies()) {
            Optional<FileReading<PartitionMetadata>> reading = copy.scan().partitionMetadata();
            if (reading.isEmpty() && copy.scan().isFolder() && !copy.held().isEmpty()
                && !failed(copy.scan(), "partition.metadata")) {
                verdict.examined();
                verdict.broken(Where.copy(copy.id().name()), "partition.metadata",
                    "topic id " + PartitionMetadata.METADATA_TOPIC_ID, "no such file");
            }
            reading.flatMap(FileReading::value).filter(v -> !v.topicId().equals(PartitionMetadata.METADATA_TOPIC_ID))
                .ifPresent(value -> {
                boolean said = reading.get().oddities().stream().anyMatch(o -> o.field().equals("topic_id"));
                if (!said) {
                    verdict.broken(Where.file(copy.id().name(), reading.get().file()), "partition.metadata topic_id",
                        PartitionMetadata.METADATA_TOPIC_ID, value.topicId());
                }
            });
        }
    }

    /** Whether this is a directory, and not a single file that was given alone. */
    private static void hasIdentity(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            if (!copy.scan().isFolder() || failed(copy.scan(), "meta.properties")) {
                continue;
            }
            verdict.examined();
            if (copy.scan().metaProperties().isPresent()) {
                continue;
            }
            if (!input.cluster().recordsClusterId()) {
                verdict.broken(Where.copy(copy.id().name()), "meta.properties", "a file that names node and directory",
                    "no such file: the copy is named after its folder, and rules that need its node id are undecided");
            } else if (UnnamedVoters.mayBeAVoter(input.cluster(), copy)) {
                verdict.broken(Where.copy(copy.id().name()), "meta.properties", "a file that names node, directory and cluster",
                    "no such file: KIP-1262 lets a broker or an observer start without it, but this may be the log of a voter");
            } else {
                verdict.broken(NOTE, Where.copy(copy.id().name()), "meta.properties", "",
                    "no such file: KIP-1262 lets a broker or an observer start without it and learn the cluster id");
            }
        }
        verdict.otherwise("single files were given");
    }

    private static boolean failed(DirectoryScan scan, String name) {
        return scan.unread().stream().anyMatch(failure -> failure.file().ownName().equals(name));
    }

    private static void hasQuorumState(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            if (!copy.scan().isFolder() || copy.held().isEmpty() || failed(copy.scan(), "quorum-state")) {
                continue;
            }
            verdict.examined();
            if (copy.scan().quorumState().isEmpty()) {
                verdict.broken(Where.copy(copy.id().name()), "quorum-state", "the file that stores votes",
                    "no such file: this copy cannot support the proof MAJORITY");
            }
        }
        verdict.otherwise("single files were given");
    }

    private static void directoryIds(CaptureInput input, Verdict verdict) {
        Map<DirectoryId, List<FormattedIds.Node>> byId = new TreeMap<>();
        input.clusters().stream().flatMap(c -> FormattedIds.nodes(c).stream()).forEach(node -> node.id().directoryId()
            .filter(id -> !id.isReserved()).ifPresent(id -> byId.computeIfAbsent(id, i -> new ArrayList<>()).add(node)));
        byId.forEach((id, nodes) -> {
            verdict.examined(nodes.size());
            long distinct = nodes.stream().map(n -> n.id().nodeId()).distinct().count();
            if (nodes.size() == 1) {
                return;
            }
            // Two copies of one log are two versions of one directory, which R04 reports.
            long logs = input.clusters().stream().flatMap(c -> c.copies().stream())
                .filter(r -> nodes.stream().anyMatch(n -> n.id().equals(r.id()))).count();
            long times = input.clusters().stream().filter(c -> c.series().hasSeveralTimes())
                .mapToLong(c -> c.series().of(nodes.get(0).id().nodeId().orElse(-1)).size()).sum();
            long disks = mostAtOneTime(nodes, input);
            if (distinct > 1 || disks > Math.max(1, times) && logs <= 1) {
                List<CapturedFile> files = nodes.stream().flatMap(n -> n.scan().metaProperties().stream()).map(FileReading::file)
                    .toList();
                verdict.broken(distinct > 1 ? VIOLATION : IRREGULAR, nodes.get(1).where(), "directory id " + id, distinct > 1
                    ? "one node" : "one directory of the node",
                    files.stream().map(CapturedFile::name).collect(Collectors.joining(" and ")) + " both have it");
            }
        });
        verdict.otherwise("no meta.properties has a directory id");
    }

    /** How many of a node's disks one capture has. A disk that was only formatted has no record that would date it. */
    private static long mostAtOneTime(List<FormattedIds.Node> ofOneNode, CaptureInput input) {
        List<String> disks = ofOneNode.stream().filter(node -> CollectedNotes.followedSince(node.scan()).isEmpty())
            .map(node -> node.id().label()).toList();
        List<String> others = input.clusters().stream().flatMap(cluster -> FormattedIds.nodes(cluster).stream())
            .filter(node -> !node.id().nodeId().equals(ofOneNode.get(0).id().nodeId())).map(node -> node.id().label()).toList();
        return disks.stream().mapToLong(one -> disks.stream().filter(other -> !Labels.areOfTwoCaptures(one, other, others))
            .count()).max().orElse(0);
    }
}
