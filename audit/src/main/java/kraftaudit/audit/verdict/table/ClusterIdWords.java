package kraftaudit.audit.verdict.table;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.JarWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck.Result;
import kraftaudit.replay.quorum.clusterid.ClusterIdProblem;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import kraftaudit.replay.quorum.clusterid.Exemption;
import kraftaudit.replay.quorum.clusterid.UnnamedVoters;

/** The cluster id check of a whole table in one clause. The terminal, the report and the window all print this one. */
public final class ClusterIdWords {
    private static final int RANGES_NAMED = 3;
    private static final String NOT_SHOWN = "the copies do not show the metadata.version or the cluster id record";

    private ClusterIdWords() {
    }

    /** Why the check fails, and which rules say more. */
    public static String whyItFails(CheckedLog table) {
        List<RuleId> rules = table.brokenClusterIdRules();
        return (rules.isEmpty() ? "" : "see " + English.and(rules) + "; ") + reason(table).orElseThrow()
            + (isProvisional(table) ? " (provisional)" : "");
    }

    /** Where the check fails, for a screen whose diagnosis says why. */
    public static Optional<String> whereItFails(CheckedLog table) {
        boolean inRows = table.rows().stream().flatMap(row -> row.facts().stream()).anyMatch(facts -> facts.check().fails());
        return inRows ? Optional.of("at " + where(table, Result.FAIL)) : reason(table);
    }

    /** Why the check is undecided at the end of the log. */
    public static String whyUndecided(CheckedLog table) {
        QuorumRow last = table.rows().getLast();
        return last.facts().flatMap(facts -> why(last))
            .orElseGet(() -> ClusterIdNow.of(table).id().isPresent() ? UnnamedVoters.WHY_UNDECIDED : NOT_SHOWN);
    }

    private static boolean isProvisional(CheckedLog table) {
        boolean byProfile = table.rows().stream().anyMatch(QuorumRow::failsByProfile) || !table.brokenClusterIdRules().isEmpty();
        return byProfile && table.cluster().analysis().profile().tentative();
    }

    /** The result, and why the check fails or is undecided. Where it does not apply, whether the nodes agree on the id. */
    public static String summary(CheckedLog table) {
        return result(table) + reason(table).map(why -> ", because " + why).orElse("")
            + (ClusterIdNow.of(table).result() == Result.NOT_APPLICABLE ? "; " + agreement(table.cluster().analysis()) : "");
    }

    /** What meta.properties says on the nodes of a cluster that has at most one id. */
    public static String agreement(Analysis analysis) {
        List<CopyId> own = analysis.cluster().directories().toList();
        long all = nodes(own.stream());
        long named = nodes(own.stream().filter(copy -> copy.clusterId().isPresent()));
        if (named == 0) {
            return "no node shows its id";
        }
        Optional<String> disagreement = disagreement(analysis);
        if (disagreement.isPresent()) {
            return disagreement.get();
        } else if (named == 1) {
            return "only one node's id was examined";
        } else if (named < all) {
            return named + " nodes have the same id, and " + (all - named) + Names.verb(all - named, "shows", "show") + " none";
        }
        return (all == 2 ? "both" : "all " + all) + " nodes have the same id";
    }

    /** Names the nodes with another id. Such a node never joins, and so can count as a cluster of its own. */
    public static Optional<String> disagreement(Analysis analysis) {
        List<CopyId> own = analysis.cluster().directories().toList();
        Stream<CopyId> beside = analysis.neighbours().stream().flatMap(other -> other.cluster().directories())
            .filter(copy -> own.stream().noneMatch(ours -> ours.nodeId().equals(copy.nodeId())));
        List<Integer> strangers = Stream.concat(own.stream(), beside)
            .filter(copy -> copy.clusterId().filter(id -> !analysis.cluster().clusterIds().contains(id)).isPresent())
            .flatMapToInt(copy -> copy.nodeId().stream()).distinct().sorted().boxed().toList();
        return strangers.isEmpty() ? Optional.empty()
            : Optional.of(Names.nodes("node", strangers) + Names.verb(strangers.size(), "has", "have") + " another id");
    }

    private static long nodes(Stream<CopyId> directories) {
        return directories.map(copy -> copy.nodeId().isPresent() ? copy.nodeId().toString() : copy.label()).distinct().count();
    }

    /** Such as {@code passes at high watermarks 26 to 122}. */
    public static String result(CheckedLog table) {
        if (table.failsClusterId()) {
            boolean inRows = !spans(table, Result.FAIL).isEmpty();
            return "FAILS" + (inRows ? " at " + where(table, Result.FAIL) : "") + (isProvisional(table) ? " (provisional)" : "");
        }
        List<QuorumRow> examined = table.rows().stream().filter(row -> row.facts().isPresent()).toList();
        List<QuorumRow> decided = decided(table);
        if (decided.isEmpty()) {
            return switch (ClusterIdNow.of(table).result()) {
                case PASS -> "passes as formatted";
                case NOT_APPLICABLE -> "not applicable as formatted";
                default -> "undecided";
            };
        }
        String undecided = decided.size() == examined.size() ? "" : ", and undecided at " + where(table, Result.UNDECIDED);
        if (!spans(table, Result.PASS).isEmpty()) {
            return "passes at " + where(table, Result.PASS) + ifCommitted(table) + undecided;
        }
        if (examined.stream().flatMap(row -> row.facts().stream()).anyMatch(ClusterIdWords::isOpen)) {
            return "undecided at " + where(table, Result.UNDECIDED);
        }
        QuorumRow.Facts last = decided.getLast().facts().orElseThrow();
        return "not applicable " + whereNotNeeded(last) + undecided;
    }

    /** Such as {@code at metadata.version 4.4-IV2}. */
    public static String whereNotNeeded(QuorumRow.Facts facts) {
        if (ClusterIdRequirement.isWaived(facts.profile())) {
            return "according to the operator's statement (--profile none)";
        } else if (ClusterIdRequirement.isNeverNeeded(facts.profile())) {
            return JarWords.whereAbsent(facts.profile().decidedBy().orElseThrow());
        } else if (facts.exemption().isPresent()) {
            return facts.exemption().get() == Exemption.CONFLUENT_RELEASE ? "in this release of Confluent Server"
                : "even at a later metadata.version";
        }
        return facts.level().isEmpty() ? "before a metadata.version is set"
            : "at metadata.version " + facts.levelName() + JarWords.accordingTo(facts.profile());
    }

    /** Why the record is not needed at the end of the log, unless the level says so. */
    public static Optional<String> exemption(CheckedLog table) {
        return table.rows().getLast().facts()
            .filter(facts -> facts.exemption().isPresent() || ClusterIdRequirement.isNeverNeeded(facts.profile()))
            .map(facts -> "no record is needed " + whereNotNeeded(facts));
    }

    /** Why the check fails or is undecided. */
    public static Optional<String> reason(CheckedLog table) {
        if (!table.failsClusterId()) {
            Optional<QuorumRow> open = table.rows().stream().filter(row -> row.clusterIdResult() == Result.UNDECIDED
                && row.facts().filter(ClusterIdWords::isOpen).isPresent()).findFirst();
            if (open.isPresent()) {
                return why(open.get());
            }
            boolean undecided = decided(table).isEmpty() && ClusterIdNow.of(table).result() == Result.UNDECIDED;
            return undecided ? Optional.of(whyUndecided(table)) : Optional.empty();
        }
        List<RuleId> rules = table.brokenClusterIdRules();
        String otherwise = rules.isEmpty() ? ClusterIdSentences.differentIds(table.cluster().cluster().directories())
            : whyBroken(rules.getFirst()) + " (" + English.list(rules) + ")";
        return failures(table).or(() -> rules.stream().findFirst()
                .flatMap(rule -> ClusterIdSentences.ofRule(rule, table)).map(ClusterIdSentences::why))
            .or(() -> Optional.of(otherwise));
    }

    /** The first problem of each kind. Unless one explains all failing high watermarks, each says where it applies. */
    private static Optional<String> failures(CheckedLog table) {
        Map<ClusterIdProblem.Kind, ClusterIdProblem> problems = new LinkedHashMap<>();
        table.rows().stream().flatMap(row -> row.facts().stream()).filter(facts -> facts.check().fails())
            .flatMap(facts -> facts.problem().stream()).forEach(problem -> problems.putIfAbsent(problem.kind(), problem));
        boolean idsDiffer = table.cluster().cluster().clusterIds().size() > 1;
        if (problems.isEmpty() || problems.size() == 1 && !idsDiffer) {
            return problems.values().stream().findFirst()
                .map(problem -> ClusterIdSentences.why(problem) + otherKey(problem, table));
        }
        return Optional.of((idsDiffer ? ClusterIdSentences.DIFFERENT_IDS + "; " : "") + problems.values().stream()
            .map(problem -> ClusterIdSentences.where(problem) + ", " + ClusterIdSentences.why(problem))
            .collect(Collectors.joining("; ")));
    }

    /** A clause for a missing record, if the log has one under another key than that of the profile. */
    private static String otherKey(ClusterIdProblem problem, CheckedLog table) {
        return table.cluster().cluster().main().stream().filter(any -> problem.kind() == ClusterIdProblem.Kind.MISSING)
            .flatMap(main -> main.state().events().only(Event.Lookalike.class))
            .filter(record -> record.clusterId().filter(table.cluster().cluster().clusterIds()::contains).isPresent()).findFirst()
            .map(record -> " under key " + table.cluster().analysis().profile().apiKey() + "; the log has one under key "
                + record.apiKey()).orElse("");
    }

    /** A clause to append to a pass whose record may still be dropped, together with its level. */
    public static String ifCommitted(CheckedLog table) {
        boolean isOpen = spans(table, Result.PASS).stream().limit(1)
            .anyMatch(passing -> passing.first() > table.cluster().cluster().provenEnd());
        return isOpen ? ", if the record was committed" : "";
    }

    /** Whether the check is undecided although the log is there. */
    private static boolean isOpen(QuorumRow.Facts facts) {
        return facts.check().result() == Result.UNDECIDED && (facts.mayBeRequired() || facts.clusterId().isPresent());
    }

    /** Why the check fails or is undecided in a row. */
    public static Optional<String> why(QuorumRow row) {
        QuorumRow.Facts facts = row.facts().orElseThrow();
        boolean hasId = facts.clusterId().or(() -> facts.problem().filter(one -> one.kind() == ClusterIdProblem.Kind.UNCONFIRMED)
            .flatMap(ClusterIdProblem::id)).isPresent();
        if (facts.check() == ClusterIdCheck.UNKNOWN && !hasId) {
            return Optional.of(facts.mayBeRequired() ? JarWords.unsettledAt(facts.profile(), facts.level().orElseThrow())
                : NOT_SHOWN);
        }
        return facts.problem().map(ClusterIdSentences::why)
            .or(() -> row.brokenRules(Family.M).stream().findFirst().map(ClusterIdWords::whyBroken));
    }

    /** For a rule that fails the check although the log has the right id in force, such as one about a checkpoint. */
    public static String sentence(RuleId rule) {
        return "The cluster id check fails: " + whyBroken(rule) + ".";
    }

    private static String whyBroken(RuleId rule) {
        return switch (rule) {
            case M10 -> "a cluster id record is missing";
            case M11 -> "the metadata.version was raised without a new cluster id record";
            case M12 -> "a second, different cluster id is recorded";
            case M13 -> "the cluster id was recorded before the metadata.version supported it";
            case M14 -> "a node and the metadata log have different cluster ids";
            case M16 -> ClusterIdSentences.DIFFERENT_IDS;
            case M17 -> "a checkpoint does not have exactly one cluster id record";
            default -> "the cluster id records are not as KIP-1262 requires";
        };
    }

    private static List<QuorumRow> decided(CheckedLog table) {
        return table.rows().stream().filter(row -> row.clusterIdResult() != Result.UNDECIDED).toList();
    }

    private static List<CheckedLog.Stretch> spans(CheckedLog table, Result result) {
        return table.stretches().stream().filter(span -> span.result() == result).toList();
    }

    private static String where(CheckedLog table, Result result) {
        List<CheckedLog.Stretch> spans = spans(table, result);
        if (spans.size() > RANGES_NAMED) {
            return spans.size() + " ranges of high watermarks between " + Names.number(spans.getFirst().first()) + " and "
                + Names.number(spans.getLast().last());
        }
        boolean single = spans.size() == 1 && spans.getFirst().first() == spans.getFirst().last();
        return (single ? "high watermark " : "high watermarks ")
            + English.and(spans.stream().map(span -> Names.range(span.first(), span.last())).toList());
    }
}
