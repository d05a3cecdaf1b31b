package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.VoterSet;

/** The cluster ids with which nodes were formatted, and M16, which compares them. */
final class FormattedIds {
    private FormattedIds() {
    }

    /** A log directory with the id in its meta.properties. */
    record Node(CopyId id, DirectoryScan scan) {
        Optional<String> clusterId() {
            return scan.metaProperties().flatMap(r -> r.value()).flatMap(v -> v.clusterId());
        }

        /** Compared by identity, because a scan is as large as its log. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Node that && scan == that.scan;
        }

        @Override
        public int hashCode() {
            return id.name().hashCode();
        }

        Where where() {
            return scan.metaProperties().map(r -> Where.file(id.name(), r.file())).orElse(Where.copy(id.name()));
        }
    }

    /** The copies with a metadata log, then the log directories without one. */
    static List<Node> nodes(CaptureHistory cluster) {
        List<Node> nodes = new ArrayList<>();
        cluster.copies().forEach(r -> nodes.add(new Node(r.id(), r.scan())));
        cluster.others().forEach(o -> nodes.add(new Node(o.id(), o.scan())));
        return nodes;
    }

    /**
     * Nodes belong together if their logs have a common history, or if the zero checkpoint of one lists the other as a
     * bootstrap controller, by node id and directory id.
     */
    static void check(CaptureInput input, Verdict verdict) {
        Set<Set<Node>> judged = new LinkedHashSet<>();
        for (CaptureHistory cluster : input.clusters()) {
            // The nodes with the cluster's own id come first, so that a tie blames the others.
            judge(verdict, judged, nodes(cluster).stream()
                .sorted(Comparator.comparing(node -> node.clusterId().filter(cluster.clusterIds()::contains).isEmpty()))
                .collect(Collectors.toCollection(LinkedHashSet::new)), "");
        }
        List<Node> everyone = input.clusters().stream().flatMap(c -> nodes(c).stream()).toList();
        for (CaptureHistory cluster : input.clusters()) {
            for (CopyHistory copy : cluster.copies()) {
                for (CheckpointFacts bootstrap : copy.bootstraps()) {
                    bootstrap.voters().ifPresent(voters ->
                        judge(verdict, judged, named(everyone, voters, copy), ", bootstrap controllers of "
                        + bootstrap.file().name()));
                }
            }
        }
    }

    private static Set<Node> named(List<Node> everyone, VoterSet voters, CopyHistory holder) {
        return everyone.stream().filter(node -> node.scan() == holder.scan() || voters.voters().stream().anyMatch(voter ->
            node.id().nodeId().equals(java.util.OptionalInt.of(voter.id()))
                && node.id().directoryId().equals(Optional.of(voter.directoryId()))))
            .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static void judge(Verdict verdict, Set<Set<Node>> judged, Set<Node> group, String what) {
        List<Node> identified = group.stream().filter(n -> n.clusterId().isPresent()).toList();
        boolean known = judged.stream().anyMatch(g -> g.containsAll(identified));
        judged.add(group);
        if (known || identified.isEmpty()) {
            return;
        }
        verdict.examined(identified.size());
        List<String> ids = identified.stream().map(n -> n.clusterId().get()).distinct().sorted().toList();
        if (ids.size() > 1) {
            Map<String, Long> holders = identified.stream()
                .collect(Collectors.groupingBy(n -> n.clusterId().get(), LinkedHashMap::new, Collectors.counting()));
            String usual = Collections.max(holders.entrySet(), Map.Entry.comparingByValue()).getKey();
            Node other = identified.stream().filter(n -> !n.clusterId().get().equals(usual)).findFirst().orElseThrow();
            verdict.broken(other.where(), "meta.properties cluster.id" + what, "one value", ids.stream().map(id -> id + " ("
                + identified.stream().filter(n -> n.clusterId().get().equals(id)).map(n -> n.id().name())
                .collect(Collectors.joining(", "))
                + ")").collect(Collectors.joining(" and ")));
        }
    }
}
