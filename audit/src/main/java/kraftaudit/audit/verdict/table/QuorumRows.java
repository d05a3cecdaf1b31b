package kraftaudit.audit.verdict.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.verdict.table.QuorumRow.Facts;
import kraftaudit.audit.verdict.table.QuorumRow.Place;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.quorum.CheckedSpan;
import kraftaudit.replay.quorum.CheckedSpans;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;

/** The {@link CheckedSpans} of a branch as rows, with their times and the rules that are broken in them. */
public final class QuorumRows {
    private final ClusterReport report;
    private final CaptureHistory cluster;
    private final Branch branch;
    private final LogClock clock;
    private final CheckedSpans spans;
    /** The findings that can fail a row. */
    private final List<Finding> findings;

    public QuorumRows(ClusterReport report, Branch branch) {
        this.report = report;
        cluster = report.cluster();
        this.branch = branch;
        clock = new LogClock(cluster, branch);
        spans = CheckedSpans.of(report.analysis().quorum(), branch);
        findings = report.findings().stream()
            .filter(finding -> finding.rule().family() != Family.V || failsTheTable(finding)).toList();
    }

    /** The rows without their times, which only the files have. Lost records at the end of the branch have no row. */
    public List<QuorumRow> undated() {
        List<QuorumRow> rows = new ArrayList<>();
        spans.all().forEach(span -> append(rows, span));
        return rows.stream().map(row -> new QuorumRow(-1, -1, row.first(), row.last(), row.place(), row.facts(), brokenRules(row),
                Optional.empty()))
            .toList();
    }

    public List<QuorumRow> all() throws IOException {
        List<QuorumRow> rows = undated();
        List<QuorumRow> dated = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            QuorumRow row = rows.get(i);
            long until = i + 1 < rows.size() ? begins(rows.get(i + 1)) : ends(row);
            dated.add(row.during(begins(row), until));
        }
        return new EffectiveTimes(report.analysis(), branch).applyTo(dated);
    }

    private void append(List<QuorumRow> rows, CheckedSpan span) {
        Optional<Facts> facts = span.known().map(known -> new Facts(known.voters(), known.inForce().level(),
            known.inForce().required(), known.inForce().id(), known.inForce().check(), span.clusterIdCheck(),
            report.analysis().profile(), known.inForce().exemption(), known.problem()));
        Place place = facts.isPresent() ? Place.IN_LOG : placeOfMissing(span.first());
        boolean goesOn = facts.isEmpty() && !rows.isEmpty() && rows.getLast().place() == place;
        OptionalLong first = goesOn ? rows.removeLast().first() : OptionalLong.of(span.first());
        rows.add(new QuorumRow(-1, -1, first, OptionalLong.of(span.last()), place, facts, List.of(), Optional.empty()));
    }

    private Place placeOfMissing(long highWatermark) {
        if (cluster.branches().stream().anyMatch(other -> other.held().epochAt(highWatermark - 1).isPresent())) {
            return Place.DIVERGED;
        }
        boolean beforeAll = cluster.branches().stream().map(Branch::held)
            .allMatch(held -> held.isEmpty() || highWatermark <= held.startOffset());
        return branch.held().isEmpty() || beforeAll ? Place.BEFORE_LOG : Place.GAP;
    }

    private boolean isHeld(long offset) {
        return branch.held().epochAt(offset).isPresent();
    }

    private long begins(QuorumRow row) throws IOException {
        long first = row.first().orElseThrow();
        if (row.facts().isEmpty()) {
            long lastKnown = row.place() == Place.BEFORE_LOG ? -1 : timeInAnyCopy(first - 2);
            return lastKnown < 0 ? timeOfCheckpoint(first - 1) : lastKnown;
        }
        Optional<Cause> record = row.facts().get().voters().span().record()
            .filter(cause -> cause.kind() == Cause.Kind.RECORD && cause.offset() == first - 1);
        if (record.isPresent()) {
            return record.get().timestamp();
        }
        if (isHeld(first - 1) || isHeld(first)) {
            return clock.timeAt(isHeld(first - 1) ? first - 1 : first);
        }
        return timeOfCheckpoint(row);
    }

    private long timeInAnyCopy(long offset) throws IOException {
        Optional<Branch> other = cluster.branches().stream()
            .filter(one -> branch.isMain() && !cluster.conflict() && one.held().epochAt(offset).isPresent())
            .findFirst();
        return isHeld(offset) || other.isEmpty() ? clock.timeAt(offset) : new LogClock(cluster, other.get()).timeAt(offset);
    }

    private long ends(QuorumRow row) throws IOException {
        long offset = row.last().orElseThrow() - 1;
        return isHeld(offset) ? clock.timeAt(offset) : timeOfCheckpoint(row);
    }

    private long timeOfCheckpoint(QuorumRow row) {
        return row.facts().flatMap(facts -> facts.voters().span().record()).map(Cause::timestamp)
            .orElseGet(() -> timeOfCheckpoint(row.first().orElseThrow()));
    }

    private long timeOfCheckpoint(long endOffset) {
        return cluster.copies().stream().flatMap(copy -> copy.checkpoints().stream())
            .filter(checkpoint -> checkpoint.usable() && checkpoint.id().endOffset() == endOffset)
            .mapToLong(CheckpointFacts::timestamp).findFirst().orElse(-1);
    }

    private List<RuleId> brokenRules(QuorumRow row) {
        if (row.facts().isEmpty()) {
            return List.of();
        }
        // M16 is a rule of the whole capture, so the report of a cluster need not have its finding.
        Stream<RuleId> formatted = cluster.clusterIds().size() > 1 ? Stream.of(RuleId.M16) : Stream.empty();
        Stream<RuleId> found = findings.stream().filter(finding -> isBrokenIn(row, finding)).map(Finding::key);
        return Stream.concat(formatted, found).distinct().sorted(Comparator.comparing(RuleId::name)).toList();
    }

    /** Some rules point at one record or file, but are broken for as long as its effect lasts. */
    private boolean isBrokenIn(QuorumRow row, Finding finding) {
        Facts facts = row.facts().orElseThrow();
        boolean lasts = switch (finding.key()) {
            case M10 -> facts.check() == ClusterIdCheck.MISSING;
            case M12, M14 -> facts.check() == ClusterIdCheck.DIFFERS;
            case M13 -> facts.check() == ClusterIdCheck.PREMATURE;
            case R01 -> facts.voters().disputed();
            case E12 -> facts.voters().actedOn().isPresent() && finding.where().offset().stream().anyMatch(election ->
                election < row.last().orElseThrow() && finding.where().epoch().equals(branch.held().epochAt(election)));
            default -> false;
        };
        return lasts || failsTheTable(finding) && highWatermark(finding).stream().anyMatch(row::holds);
    }

    /** A rule about the cluster id or a safety rule about the voters. M10 points at its level, and the row shows its effect. */
    private static boolean failsTheTable(Finding finding) {
        if (finding.rule().needs().contains(Need.PROFILE)) {
            return ClusterIdNow.isFailedBy(finding) && !finding.is(RuleId.M10);
        }
        return finding.rule().family() == Family.V && finding.severity() == Severity.VIOLATION;
    }

    /** The first high watermark of this branch that includes the record or checkpoint of a finding. */
    private OptionalLong highWatermark(Finding finding) {
        if (finding.where().offset().isPresent()) {
            long offset = finding.where().offset().getAsLong();
            OptionalInt epoch = finding.where().epoch();
            boolean onBranch = epoch.isEmpty() || !isHeld(offset) || epoch.equals(branch.held().epochAt(offset));
            return onBranch ? OptionalLong.of(spans.takesEffectAt(offset)) : OptionalLong.empty();
        }
        return cluster.copies().stream().flatMap(copy -> copy.checkpoints().stream())
            .filter(checkpoint -> finding.where().place().filter(place -> place.file().equals(checkpoint.file().name()))
                .isPresent())
            .mapToLong(checkpoint -> checkpoint.id().endOffset()).findFirst();
    }
}
