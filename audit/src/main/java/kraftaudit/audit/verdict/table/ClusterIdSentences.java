package kraftaudit.audit.verdict.table;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.JarWords;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.quorum.clusterid.ClusterIdProblem;

/** The one sentence and the one next step for each problem of the cluster id check. */
public final class ClusterIdSentences {
    static final String DIFFERENT_IDS = "the nodes have different cluster ids in meta.properties";
    private static final Map<RuleId, Set<ClusterIdProblem.Kind>> KINDS = Map.of(
        RuleId.M10, Set.of(ClusterIdProblem.Kind.MISSING, ClusterIdProblem.Kind.LATE),
        RuleId.M12, Set.of(ClusterIdProblem.Kind.SECOND_ID),
        RuleId.M13, Set.of(ClusterIdProblem.Kind.PREMATURE),
        RuleId.M14, Set.of(ClusterIdProblem.Kind.OTHER_ON_NODE),
        RuleId.M15, Set.of(ClusterIdProblem.Kind.NOT_COMPARED));

    private ClusterIdSentences() {
    }

    /** The problem that a finding reports. One about a lost record may have none. */
    public static Optional<ClusterIdProblem> problemOf(Finding finding, ClusterReport report) {
        if (finding.is(RuleId.M11) || finding.is(RuleId.M17)) {
            return ofRule(finding.key(), CheckedLog.undated(report));
        }
        Set<ClusterIdProblem.Kind> kinds = KINDS.get(finding.key());
        if (kinds == null) {
            return Optional.empty();
        }
        return CheckedLog.undated(report).rows().stream().flatMap(row -> row.facts().flatMap(QuorumRow.Facts::problem).stream())
            .filter(problem -> kinds.contains(problem.kind()) && problem.last() > finding.where().offset().orElse(-1))
            .findFirst();
    }

    /** The problem of a rule that can fail high watermarks although the log has the right id there. */
    public static Optional<ClusterIdProblem> ofRule(RuleId rule, CheckedLog log) {
        List<QuorumRow> rows = log.rows().stream().filter(row -> row.brokenRules().contains(rule)).toList();
        if (rows.isEmpty() || rule != RuleId.M11 && rule != RuleId.M17) {
            return Optional.empty();
        }
        QuorumRow.Facts facts = rows.getFirst().facts().orElseThrow();
        long first = rows.getFirst().first().orElseThrow();
        long last = rows.getLast().last().orElseThrow();
        if (rule == RuleId.M11) {
            return facts.problem().or(() -> Optional.of(new ClusterIdProblem(ClusterIdProblem.Kind.NOT_REPEATED, first, last,
                facts.level(), facts.clusterId(), List.of(), List.of(), facts.profile())));
        }
        return log.cluster().cluster().copies().stream().flatMap(copy -> copy.checkpoints().stream())
            .filter(file -> file.usable() && rows.getFirst().holds(file.id().endOffset()) && file.clusterIds().size() != 1)
            .findFirst().map(file -> new ClusterIdProblem(ClusterIdProblem.Kind.IN_CHECKPOINT, first, last, facts.level(),
                facts.clusterId(), file.clusterIds(), List.of(file.file().name()), facts.profile()));
    }

    public static String sentence(ClusterIdProblem problem) {
        boolean isUndecided = problem.kind() == ClusterIdProblem.Kind.NOT_COMPARED
            || problem.kind() == ClusterIdProblem.Kind.UNSETTLED || problem.kind() == ClusterIdProblem.Kind.UNCONFIRMED;
        return "The cluster id check " + (isUndecided ? "is undecided " : "fails ") + where(problem) + ": " + why(problem) + ".";
    }

    public static String where(ClusterIdProblem problem) {
        return "at high watermark" + (problem.first() == problem.last() ? " " : "s ")
            + Names.range(problem.first(), problem.last());
    }

    static String why(ClusterIdProblem problem) {
        String level = problem.level().map(known -> "metadata.version " + problem.profile().levels().shown(known))
            .orElse("an unknown metadata.version");
        String id = problem.id().orElse("");
        String records = "the log records the id " + id + " at " + level;
        String requires = level + " requires a cluster id record" + JarWords.accordingTo(problem.profile());
        String copies = Names.some(problem.copies().stream());
        return switch (problem.kind()) {
            case MISSING -> requires + ", and there is none";
            case LATE -> requires + ", and the id " + id + " was recorded late";
            case IN_CHECKPOINT -> (id.isEmpty() ? level + " requires one cluster id record" : records) + ", but " + copies
                + " has " + (problem.otherIds().isEmpty() ? "no such record" : "several: " + English.and(problem.otherIds()));
            case NOT_REPEATED -> records + ", but that level was set without a new cluster id record";
            case PREMATURE -> "the id " + id + " was recorded " + (problem.level().isPresent()
                ? "at " + level + ", which does not support the record" : "before any metadata.version");
            case SECOND_ID -> records + ", but an earlier record has " + English.and(problem.otherIds());
            case OTHER_ON_NODE -> records + ", but the meta.properties of " + copies + " has " + English.and(problem.otherIds());
            case NOT_COMPARED -> records + (problem.copies().isEmpty() ? ", but there is no meta.properties to compare it with"
                : ", but " + copies + Names.verb(problem.copies().size(), "has", "have") + " no readable cluster.id");
            case UNCONFIRMED -> "a record with the id " + id + " may be the cluster id record, but it was not written together "
                + "with " + level;
            case UNSETTLED -> JarWords.unsettled(problem.profile(), level);
        };
    }

    /** Such as {@code the nodes have different cluster ids in meta.properties: A on node1, and B on node2 and node3}. */
    public static String differentIds(Stream<CopyId> directories) {
        List<CopyId> all = directories.filter(copy -> copy.clusterId().isPresent()).toList();
        Map<String, List<String>> byId = all.stream().collect(Collectors.groupingBy(copy -> copy.clusterId().orElseThrow(),
            TreeMap::new, Collectors.mapping(copy -> holder(copy, all), Collectors.toList())));
        return DIFFERENT_IDS + ": " + byId.entrySet().stream()
            .map(same -> same.getKey() + " on " + Names.some(same.getValue().stream().distinct()))
            .collect(Collectors.joining(", and "));
    }

    /** The node, or one of its directories if they do not all have the same id. */
    private static String holder(CopyId copy, List<CopyId> all) {
        boolean isWholeNode = copy.nodeId().isPresent() && all.stream().filter(other -> other.nodeId().equals(copy.nodeId()))
            .allMatch(other -> other.clusterId().equals(copy.clusterId()));
        return isWholeNode ? "node" + copy.nodeId().getAsInt() : copy.name();
    }

    public static Passage step(ClusterIdProblem problem) {
        String copies = problem.copies().isEmpty() ? "each controller" : Names.some(problem.copies().stream());
        return switch (problem.kind()) {
            case MISSING -> Passage.of("Keep cluster.id in the meta.properties of every node, because no node can learn it from "
                + "this log.").then(problem.profile().decidedBy().isPresent()
                    ? Passage.of("Report the missing record to the maintainers of this Kafka.")
                    : Passage.of("If your build of Kafka should write the record, report a bug to its maintainers.")
                        .then(Advice.Input.STATE_OTHER_KEY));
            case IN_CHECKPOINT -> Passage.of("Keep cluster.id in the meta.properties of every node, because a node that loads "
                + "this checkpoint cannot rely on it for the id. Report the checkpoint to the maintainers of your build of "
                + "Kafka.");
            case LATE, PREMATURE, NOT_REPEATED -> Passage.of("No node needs a repair for the timing of the record. Report to the "
                + "maintainers of your build of Kafka that it did not write the record together with the metadata.version that "
                + "supports it.");
            case SECOND_ID -> Passage.of("Compare both ids with cluster.id in the meta.properties of every node before you "
                + "restart one, and report the second record to the maintainers of your build of Kafka.");
            case OTHER_ON_NODE -> Passage.of("Do not start " + copies + " until you know which cluster the directory belongs to. "
                + "If it belongs to cluster " + problem.id().orElseThrow() + ", back up meta.properties and set cluster.id to "
                + "that id. Otherwise do not edit that file.");
            case NOT_COMPARED -> Passage.of("Copy the meta.properties of " + copies + " again. If a voter's file has no "
                + "cluster.id, back it up and add the line cluster.id=" + problem.id().orElseThrow() + ". Do not format the "
                + "directory.");
            case UNCONFIRMED -> Passage.of("Compare that id with cluster.id in meta.properties.")
                .then(JarWords.step(problem.profile()));
            case UNSETTLED -> JarWords.step(problem.profile());
        };
    }
}
