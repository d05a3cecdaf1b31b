package kraftaudit.audit.verdict.compliance;

import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Subject;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;

/** Decides which part of the history a finding affects. One that cannot be placed affects every period. */
record FindingExtents(CaptureHistory cluster, FileExtents files) {
    /** These are about the step from one set of voters to the next. The other rules about voters are about the set itself. */
    private static final Set<RuleId> ABOUT_A_CHANGE = Set.of(RuleId.V04, RuleId.V05, RuleId.V16, RuleId.V17, RuleId.V22);

    Extent of(Finding finding) {
        Where where = finding.where();
        RuleId rule = finding.key();
        Subject subject = rule.meaning().subject();
        if (finding.count() > 1 || cluster.main().isEmpty()) {
            return Extent.ALWAYS;
        }
        if (subject == Subject.COPIES || subject == Subject.LINEAGE) {
            return where.offset().isEmpty() ? Extent.ALWAYS : ofDivergence(where.offset().getAsLong());
        }
        if (rule == RuleId.F01 && where.place().isEmpty()) {
            return cluster.copy(where.copy()).map(copy -> files.ofUncopied(copy, finding.subject())).orElse(Extent.ALWAYS);
        }
        if (rule == RuleId.C12) {
            return cluster.copy(where.copy()).map(this::untilAdded).orElseGet(() -> ofFile(where));
        }
        if (rule == RuleId.O01 && where.offset().isPresent()) {
            return ofGap(where);
        }
        if (where.offset().isEmpty() || where.byPlace()) {
            return ofFile(where);
        }
        long offset = where.offset().getAsLong();
        HeldOffsets main = cluster.main().get().held();
        if (rule == RuleId.F14 && offset < files.ofCopy(where.copy()).first()) {
            return Extent.of(offset, files.ofCopy(where.copy()).first() - 1);
        }
        if (rule == RuleId.C01) {
            return Extent.of(offset, offset);
        }
        if (subject == Subject.FILES || subject == Subject.CHECKPOINTS) {
            return ofFile(where);
        }
        if (where.epoch().isPresent() && offset >= main.startOffset() && !where.epoch().equals(main.epochAt(offset))) {
            return ofDivergence(offset);
        }
        if (subject == Subject.ELECTIONS) {
            return Extent.of(offset + 1, main.endOfEpoch(where.epoch().orElse(-1), main.endOffset()));
        }
        boolean isAboutSet = (subject == Subject.VOTERS || subject == Subject.VOTER_ENTRIES) && !ABOUT_A_CHANGE.contains(rule);
        return isAboutSet ? ofVoters(offset + 1) : Extent.of(offset + 1, offset + 1);
    }

    /** The voters that a disk was formatted with no longer count once it has the committed record that makes it a voter. */
    private Extent untilAdded(CopyHistory copy) {
        Branch main = cluster.main().orElseThrow();
        return main.spans().stream().filter(span -> span.status().equals(Optional.of(Status.PROVEN)))
            .filter(span -> main.copies().contains(copy.id().name()) && span.from() <= copy.held().endOffset())
            .filter(span -> span.voters().stream().flatMap(set -> set.voters().stream())
                .anyMatch(voter -> copy.id().directoryId().equals(Optional.of(voter.directoryId()))))
            .findFirst().map(span -> Extent.of(Long.MIN_VALUE, span.from())).orElseGet(() -> files.ofCopy(copy.id().name()));
    }

    private Extent ofFile(Where where) {
        return where.place().flatMap(place -> files.ofFile(place.file())).orElseGet(() -> files.ofCopy(where.copy()));
    }

    private Extent ofGap(Where where) {
        long offset = where.offset().orElseThrow();
        return cluster.copy(where.copy()).stream().flatMap(copy -> copy.held().gaps().stream())
            .filter(gap -> gap.baseOffset() <= offset && offset <= gap.endOffset()).findFirst()
            .map(gap -> Extent.of(gap.baseOffset(), gap.endOffset())).orElseGet(() -> ofFile(where));
    }

    private Extent ofVoters(long highWatermark) {
        return cluster.main().orElseThrow().spans().stream()
            .filter(span -> span.from() <= highWatermark && highWatermark <= span.to()).findFirst()
            .map(span -> Extent.of(span.from(), span.to())).orElse(Extent.ALWAYS);
    }

    private Extent ofDivergence(long offset) {
        return cluster.branches().stream().skip(1)
            .filter(other -> other.forkOffset().orElseThrow() <= offset && offset <= other.held().endOffset())
            .map(other -> OtherHistories.extentOf(other, cluster))
            .reduce((one, other) -> Extent.of(Math.min(one.first(), other.first()), Math.max(one.last(), other.last())))
            .orElse(Extent.from(offset));
    }
}
