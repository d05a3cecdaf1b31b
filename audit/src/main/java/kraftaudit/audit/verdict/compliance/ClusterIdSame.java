package kraftaudit.audit.verdict.compliance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.print.English;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.compliance.NextStep.Way;
import kraftaudit.audit.verdict.table.ClusterIdSentences;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.quorum.clusterid.UnnamedVoters;

/** The control {@code cluster-id-same}. A node with another id never joins, so the copies of all clusters are compared. */
final class ClusterIdSame implements PeriodControl {
    private final Map<String, List<CopyId>> byId = new TreeMap<>();
    private final List<Ruling> unreadable = new ArrayList<>();
    private final Optional<Judgement> failure;

    ClusterIdSame(AuditReport capture, FileExtents files) {
        failure = failure(capture);
        for (ClusterReport report : capture.clusters()) {
            CaptureHistory cluster = report.cluster();
            Map<CopyId, DirectoryScan> directories = new LinkedHashMap<>();
            cluster.copies().forEach(copy -> directories.put(copy.id(), copy.scan()));
            cluster.others().forEach(other -> directories.put(other.id(), other.scan()));
            directories.forEach((copy, scan) -> {
                if (copy.clusterId().isPresent()) {
                    byId.computeIfAbsent(copy.clusterId().get(), id -> new ArrayList<>()).add(copy);
                } else if (!isStillLearningId(cluster, scan)) {
                    unreadable.add(withoutId(copy.name(), whyNotRead(scan)).during(files.ofCopy(copy.name())));
                }
            });
        }
    }

    /** Empty if the copies have at most one id. */
    static Optional<Judgement> failure(AuditReport capture) {
        List<CopyId> all = capture.clusters().stream().flatMap(report -> report.cluster().directories()).toList();
        if (all.stream().flatMap(copy -> copy.clusterId().stream()).distinct().count() < 2) {
            return Optional.empty();
        }
        NextStep step = capture.clusters().size() == 1 ? RuleControls.AUDIT
            : NextStep.of(Advice.SeeAudit.UNLESS_SEPARATE_CLUSTERS).by(Way.CHANGE_FILES, Way.FOLLOW_PLAN);
        return Optional.of(Judgement.fail(English.sentences(List.of(ClusterIdSentences.differentIds(all.stream()))) + ".", step));
    }

    /** Under KIP-1262, a node that does not vote can have a valid meta.properties without the id. */
    private static boolean isStillLearningId(CaptureHistory cluster, DirectoryScan directory) {
        return cluster.recordsClusterId() && directory.metaProperties().flatMap(FileReading::value).isPresent()
            && UnnamedVoters.of(cluster).stream().noneMatch(copy -> copy.scan() == directory);
    }

    private static String whyNotRead(DirectoryScan directory) {
        return directory.metaProperties().stream().flatMap(file -> file.oddities().stream())
            .filter(oddity -> oddity.kind() == FileReading.Kind.NOT_READ).findFirst()
            .map(oddity -> " (meta.properties was not read: " + oddity.found() + ")").orElse("");
    }

    private static Judgement withoutId(String copy, String why) {
        return Judgement.incomplete("There is no readable cluster id in " + copy + why + ".", MissingEvidence.addClusterId(copy));
    }

    @Override
    public List<Ruling> objections() {
        return unreadable;
    }

    /** No file shows since when a directory has had its id. */
    @Override
    public Ruling judge(QuorumRow stretch, HistoryCoverage period) {
        List<Source> evidence = byId.entrySet().stream().map(same -> new Source(same.getKey() + " in the meta.properties",
            same.getValue().stream().map(CopyId::name).toList())).toList();
        if (failure.isPresent()) {
            return failure.get().shownBy(evidence).during(Extent.ALWAYS);
        }
        if (byId.isEmpty()) {
            return (unreadable.isEmpty() ? withoutId("any copy", "") : unreadable.get(0).judgement()).during(Extent.ALWAYS);
        }
        if (period.isOutsideCopies()) {
            return Judgement.notApplicable("No copy is from this period.").during(Extent.ALWAYS);
        }
        return Judgement.supportedBy(evidence.get(0)).during(Extent.ALWAYS);
    }

    @Override
    public String passed(QuorumTable period) {
        long nodes = byId.values().stream().flatMap(List::stream).map(CopyId::nodeId).distinct().count();
        return nodes == 1 ? "Only one node's id was copied." : "The ids of " + nodes + " nodes were compared.";
    }
}
