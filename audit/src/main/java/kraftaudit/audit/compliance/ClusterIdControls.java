package kraftaudit.audit.compliance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.quorum.HistoryCoverage;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.rows.ClusterIdWords;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.quorum.rows.QuorumRow.Facts;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.DirectoryScan;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.clusterid.ClusterIdCheck;
import kraftaudit.replay.clusterid.UnnamedVoters;
import kraftaudit.replay.copy.CopyId;

/** The two controls about the cluster id, as far as the rules do not decide them. */
final class ClusterIdControls {
    private ClusterIdControls() {
    }

    static Judgement recorded(QuorumTable table) {
        HistoryCoverage coverage = table.coverage();
        Optional<QuorumRow> failed = first(table.allRows(), ClusterIdCheck::fails);
        if (failed.isPresent()) {
            return Judgement.fail(reason(failed.get()));
        }
        if (coverage.examined().isEmpty()) {
            return Judgement.incomplete(VoterControls.NO_RECORDS);
        }
        Optional<QuorumRow> open = first(coverage.examined(), Set.of(ClusterIdCheck.UNKNOWN, ClusterIdCheck.RECORDED)::contains);
        if (open.isPresent()) {
            return Judgement.incomplete(reason(open.get()));
        }
        Optional<QuorumRow> recorded = first(coverage.examined(), ClusterIdCheck.MATCHES::equals);
        if (recorded.isPresent()) {
            return VoterControls.passIfCovered(coverage, "The log has a matching ClusterIdRecord wherever its metadata.version "
                + "needs one.").shownBy("recorded from high watermark " + recorded.get().first().orElseThrow() + " on");
        }
        Facts last = coverage.examined().get(coverage.examined().size() - 1).facts().orElseThrow();
        return new Judgement(Result.NOT_APPLICABLE, last.level().isEmpty() ? "No metadata.version was set yet."
            : "metadata.version " + last.levelName() + " does not need the record.", "");
    }

    private static Optional<QuorumRow> first(List<QuorumRow> rows, Predicate<ClusterIdCheck> wanted) {
        return rows.stream().filter(row -> row.facts().map(Facts::check).filter(wanted).isPresent()).findFirst();
    }

    private static String reason(QuorumRow row) {
        return "At high watermark " + Names.number(row.first().orElseThrow()) + ", " + ClusterIdWords.why(row).orElseThrow()
            + ".";
    }

    /** A node that was formatted with another id never joins, so the copies of all clusters in the capture are compared. */
    static Judgement same(AuditReport capture) {
        Map<String, List<CopyId>> byId = new TreeMap<>();
        List<String> unreadable = new ArrayList<>();
        for (ClusterReport report : capture.clusters()) {
            CaptureHistory cluster = report.cluster();
            Map<CopyId, DirectoryScan> directories = new LinkedHashMap<>();
            cluster.copies().forEach(copy -> directories.put(copy.id(), copy.scan()));
            cluster.others().forEach(other -> directories.put(other.id(), other.scan()));
            directories.forEach((copy, scan) -> {
                if (copy.clusterId().isPresent()) {
                    byId.computeIfAbsent(copy.clusterId().get(), id -> new ArrayList<>()).add(copy);
                } else if (!isStillLearningId(cluster, scan)) {
                    unreadable.add(copy.name());
                }
            });
        }
        String evidence = byId.entrySet().stream().map(same -> same.getKey() + " in the meta.properties of "
            + Names.some(same.getValue().stream().map(CopyId::name))).collect(Collectors.joining("; "));
        if (byId.size() > 1) {
            String hint = capture.clusters().size() > 1 ? " If these are separate clusters, check them with --each." : "";
            return Judgement.fail("The copies have " + byId.size() + " different cluster ids." + hint).shownBy(evidence);
        }
        if (!unreadable.isEmpty() || byId.isEmpty()) {
            return Judgement.incomplete("There is no readable cluster id in "
                + (unreadable.isEmpty() ? "any copy" : Names.some(unreadable.stream())) + ".").shownBy(evidence);
        }
        long nodes = byId.values().stream().flatMap(List::stream).map(CopyId::nodeId).distinct().count();
        return Judgement.pass(nodes == 1 ? "Only one node's id was copied." : "The ids of " + nodes + " nodes were compared.")
            .shownBy(evidence);
    }

    /** Under KIP-1262, a node that does not vote can have a valid meta.properties without the id. */
    private static boolean isStillLearningId(CaptureHistory cluster, DirectoryScan directory) {
        return cluster.recordsClusterId() && directory.metaProperties().flatMap(FileReading::value).isPresent()
            && UnnamedVoters.of(cluster).stream().noneMatch(copy -> copy.scan() == directory);
    }
}
