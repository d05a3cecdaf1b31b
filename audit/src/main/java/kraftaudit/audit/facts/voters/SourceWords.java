package kraftaudit.audit.facts.voters;

import kraftaudit.audit.facts.words.SignWords;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.quorum.Committed;
import kraftaudit.replay.quorum.Proviso;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/** Names the record, the checkpoint or the static list from which the voters of an answer come. */
final class SourceWords {
    static final String UNCHANGED = "and unchanged throughout the log";
    private static final String BY_CHECKPOINT = "according to a checkpoint";

    private SourceWords() {
    }

    /** What shows that voters are committed. */
    static String howShown(Committed committed) {
        if (committed.certainty() == Certainty.PROVEN) {
            return "proven";
        } else if (committed.isUnconfirmed()) {
            return BY_CHECKPOINT;
        }
        return committed.source().orElseThrow().verdict().sign().map(SignWords::shownBy).orElse("shown by a later change");
    }

    /** Such as {@code last set at 2026-12-01 02:13:07Z}; empty for a checkpoint. */
    static String briefly(Committed committed) {
        if (committed.source().orElseThrow().span().source() == VoterSource.STATIC) {
            return "static quorum";
        }
        return committed.since().filter(since -> Times.isTime(since.time()))
            .map(since -> "last set " + preposition(since.relation()) + " " + Times.second(since.time())).orElse("");
    }

    private static String preposition(Committed.LastSet.Relation relation) {
        return switch (relation) {
            case AT -> "at";
            case BY -> "by";
            case AFTER -> "after";
        };
    }

    /** Whether the checkpoint with which the copied log begins already has these voters. */
    static boolean isUnchanged(VoterAnswer source) {
        HeldOffsets held = source.branch().held();
        return source.span().record().filter(record -> record.kind() == Cause.Kind.CHECKPOINT).isPresent() && !held.isEmpty()
            && source.span().from() <= held.startOffset();
    }

    static String inDetail(QuorumAnswer present, VoterAnswer source) {
        VoterSpan span = source.span();
        if (span.source() == VoterSource.STATIC) {
            return "a static quorum, " + ofStaticList(source);
        } else if (span.isAsFormatted() || span.record().isEmpty()) {
            return "as the first node was formatted; no later voters record is proven";
        } else if (isUnchanged(source)) {
            String shown = source.isUnconfirmed() ? BY_CHECKPOINT : "proven";
            return present.committed().proviso(Proviso.Since.class).isEmpty() ? shown + ", " + UNCHANGED : shown;
        } else if (source.verdict().sign().isPresent()) {
            return "committed at offset " + (span.from() - 1) + "; " + SignWords.briefly(source.verdict().sign().get());
        } else if (span.from() > present.highWatermark().proven() && span.source() == VoterSource.VOTERS_RECORD) {
            return "proven; the change at offset " + (span.from() - 1) + " can no longer be lost";
        }
        Cause record = span.record().get();
        if (record.kind() == Cause.Kind.CHECKPOINT) {
            return (source.isUnconfirmed() ? "according to" : "proven; in") + " the checkpoint that ends at "
                + (record.offset() + 1);
        }
        return "proven; since high watermark " + (record.offset() + 1)
            + (Times.isTime(record.timestamp()) ? ", written " + Times.second(record.timestamp()) : "");
    }

    private static String ofStaticList(VoterAnswer source) {
        if (source.restsOn(StaticList.Basis.OPERATOR)) {
            return "as the operator stated with --static-voters";
        } else if (source.assumed()) {
            return "according to the setting at the last start";
        }
        boolean isLatestList = source.branch().staticVoters().claim().filter(claim -> claim.source().equals(source.span().why()))
            .isPresent();
        return isLatestList ? "as listed in quorum-state" : "known from " + source.span().why();
    }
}
