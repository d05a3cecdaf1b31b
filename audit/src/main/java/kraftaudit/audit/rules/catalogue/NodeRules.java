package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.rules.catalogue.RuleRows.captureRule;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.audit.rules.catalogue.FormattedIds.Node;
import kraftaudit.audit.rules.start.MemberAdvice;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.lineage.Standings;

/** I09 to I12: nodes and their log directories. */
final class NodeRules {
    static final List<Rule> ROWS = List.of(
        captureRule(RuleId.I09, "The log directories of a node have one node id", IRREGULAR, Set.of(Need.META_PROPERTIES),
            NodeRules::oneNodeId),
        rule(RuleId.I10, "A node has one metadata log directory", NOTE, Set.of(Need.META_PROPERTIES), NodeRules::oneMetadataLog),
        rule(RuleId.I11, "Every voter has the directory id that the voter set names", IRREGULAR, Set.of(Need.VOTERS),
        NodeRules::votersDirectory),
        rule(RuleId.I12, "Every .kafka_cleanshutdown has the format that Kafka writes", NOTE, Set.of(),
            (in, v) -> IdentityRules.readings(in, v, DirectoryScan::cleanShutdown, NOTE, "no .kafka_cleanshutdown")));

    private NodeRules() {
    }

    // ---- I09 ----

    /**
     * Nothing in a log directory says which others belong to the same node. Every node has exactly one metadata log. So
     * neighbouring folders of which at most one has a metadata log are assumed to belong to one node, unless they are named
     * after their ids.
     */
    private static void oneNodeId(CaptureInput input, Verdict verdict) {
        Map<String, List<Node>> byParent = new TreeMap<>();
        input.clusters().forEach(cluster -> FormattedIds.nodes(cluster).stream().filter(node -> node.id().nodeId().isPresent())
            .forEach(node -> byParent.computeIfAbsent(parent(node.id().label()), p -> new ArrayList<>()).add(node)));
        byParent.forEach((parent, nodes) -> {
            List<String> clusterIds = nodes.stream().map(n -> n.clusterId().orElse("")).distinct().toList();
            boolean named = nodes.stream().allMatch(n -> folder(n.id().label()).replaceAll("[^0-9]+", " ").strip()
                .endsWith(Integer.toString(n.id().nodeId().getAsInt())));
            if (nodes.size() > 1 && clusterIds.size() == 1 && nodes.stream().filter(n -> hasLog(input, n)).count() <= 1
                && !named) {
                verdict.examined(nodes.size());
                if (nodes.stream().map(n -> n.id().nodeId()).distinct().count() > 1) {
                    verdict.broken(nodes.get(1).where(), "node.id", "one value in all log directories of a node", nodes.stream()
                        .map(n -> n.id().nodeId().getAsInt() + " in "
                        + n.scan().metaProperties().map(r -> r.file().name()).orElse(n.id().label()))
                        .collect(Collectors.joining(" and ")));
                }
            }
        });
        verdict.otherwise("no node has several log directories here");
    }

    private static boolean hasLog(CaptureInput input, Node node) {
        return input.clusters().stream().flatMap(c -> c.copies().stream()).anyMatch(r -> r.id().equals(node.id()));
    }

    private static String parent(String label) {
        return label.contains("/") ? label.substring(0, label.lastIndexOf('/')) : "";
    }

    private static String folder(String label) {
        return label.substring(label.lastIndexOf('/') + 1);
    }

    // ---- I10 ----

    private static void oneMetadataLog(ClusterInput input, Verdict verdict) {
        CaptureHistory cluster = input.cluster();
        verdict.examined(cluster.copies().size());
        for (CaptureHistory.OtherDirectory other : cluster.others()) {
            boolean formatted = other.scan().bootstraps().stream().anyMatch(b -> b.file().isZeroCheckpoint());
            Optional<CopyHistory> real = cluster.copies().stream().filter(r -> r.id().nodeId().isPresent()
                && r.id().nodeId().equals(other.id().nodeId())).findFirst();
            if (formatted && real.isPresent()) {
                verdict.broken(Where.file(other.id().name(), other.scan().bootstraps().get(0).file()),
                    "node " + other.id().nodeId().getAsInt(), "one metadata log directory, " + real.get().id().label(),
                    "a stray one in " + other.id().label()
                        + ", which was formatted but never used");
            }
        }
    }

    // ---- I11 ----

    /** Uses the last voter set of the main branch, because the latest appended set decides whose votes are requested. */
    private static void votersDirectory(ClusterInput input, Verdict verdict) {
        Optional<Branch> main = input.cluster().main();
        Step<VoterSet> last = main.orElseThrow().state().voters()
            .at(Math.max(main.get().held().endOffset(), main.get().knownEnd()));
        if (!last.known()) {
            verdict.undecided("which directories the voters have, as the last voter set is unknown");
            return;
        }
        Map<Integer, List<Voter>> byId = new LinkedHashMap<>();
        last.value().map(VoterSet::voters).orElse(List.of())
            .forEach(v -> byId.computeIfAbsent(v.id(), i -> new ArrayList<>()).add(v));
        byId.forEach((id, voters) -> {
            List<CopyHistory> copies = input.cluster().series().current().stream()
                .filter(r -> r.id().nodeId().equals(OptionalInt.of(id))).toList();
            List<DirectoryId> named = voters.stream().map(Voter::directoryId).filter(d -> !d.isZero()).toList();
            if (copies.isEmpty() || named.isEmpty()) {
                return;
            }
            if (copies.stream().anyMatch(c -> c.id().directoryId().filter(named::contains).isPresent())) {
                verdict.examined();
            } else if (copies.stream().anyMatch(c -> c.id().directoryId().isEmpty())) {
                verdict.undecided("whether the copy of node " + id + " is of voter " + id
                    + ", as its meta.properties names no directory id");
            } else if (copies.stream().allMatch(c -> Standings.of(input.cluster(), c).isOver())) {
                verdict.undecided("whether voter " + id + " still has its disk, as the copy is from before that was replaced");
            } else {
                verdict.examined();
                CopyHistory copy = copies.get(0);
                verdict.broken(IRREGULAR, copy.scan().metaProperties().map(r -> Where.file(copy.id().name(), r.file()))
                    .orElse(Where.copy(copy.id().name())),
                    "voter " + id, "directory id " + named.get(0) + ", as in the voters of offset " + last.record().offset(),
                    "directory id "
                        + copies.stream().map(c -> c.id().directoryId().orElseThrow().toString())
                        .collect(Collectors.joining(" and "))
                        + ": the controller has a new disk, so it can no longer vote",
                    List.of(newDisk(input, id, named.get(0))));
            }
        });
        verdict.otherwise("no copy belongs to a voter with a directory id");
    }

    private static Assessment newDisk(ClusterInput input, int voter, DirectoryId old) {
        String name = Nodes.of(input.analysis()).name(List.of(voter));
        return Assessment.of(Urgency.AT_RISK, Shared.VOTER_WITH_NEW_DISK,
            IncidentWords.sentence(name + " has a new disk, so it can no longer vote"))
            .about(List.of(voter)).because("Its disk was replaced or formatted again. The quorum expects directory id " + old
                + ", but its meta.properties has a different id. The old disk still counts as a voter, so a majority is harder "
                + "to reach.")
            .needs(MemberAdvice.REFERRAL.on(List.of(voter)));
    }
}
