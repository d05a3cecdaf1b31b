package kraftaudit.audit.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.English;
import kraftaudit.audit.Family;
import kraftaudit.audit.MetadataVersions;
import kraftaudit.audit.answers.Undecided;
import kraftaudit.audit.quorum.QuorumRow.Facts;
import kraftaudit.audit.words.Names;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;

/** The cells of the central table in words. */
public final class QuorumWords {
    private QuorumWords() {
    }

    /** Why a row did not pass; empty if it did. */
    public static String note(QuorumRow row) {
        if (row.facts().isEmpty()) {
            return missing(row.place());
        }
        Facts facts = row.facts().get();
        List<String> reasons = new ArrayList<>();
        if (facts.disputed()) {
            reasons.add("a second quorum committed different records at the same offsets");
        }
        if (!facts.votersAreKnown()) {
            reasons.add(whyVotersAreOpen(facts.voters()));
        }
        whyCheckDidNotPass(facts.check()).ifPresent(reasons::add);
        if (!row.brokenRules().isEmpty()) {
            reasons.add(row.brokenRules().size() == 1 ? "rule " + row.brokenRules().get(0) + " is broken"
                : "rules " + English.and(row.brokenRules()) + " are broken");
        }
        return String.join("; ", reasons);
    }

    static Optional<String> whyCheckDidNotPass(ClusterIdCheck check) {
        return switch (check) {
            case MISSING -> Optional.of("the metadata.version requires a cluster id record, and there is none");
            case DIFFERS -> Optional.of("the recorded cluster id differs from that of a node or of an earlier record");
            case PREMATURE -> Optional.of("the cluster id was recorded before the metadata.version supported it");
            case UNKNOWN -> Optional.of("the copies do not show the metadata.version or the cluster id record");
            case NOT_REQUIRED, MATCHES, RECORDED -> Optional.empty();
        };
    }

    private static String whyVotersAreOpen(VoterSpan span) {
        if (isFormatted(span)) {
            return "the new cluster had not yet written its voters to the log";
        }
        if (span.voters().isEmpty()) {
            return span.source() == VoterSource.STATIC ? "the voters are a setting, which the copies do not show"
                : "the voters are unknown: " + span.why();
        }
        return span.status().equals(Optional.of(Status.LOST)) ? "this change of the voters was lost"
            : "nothing in the copies proves that these voters were committed";
    }

    static boolean isFormatted(VoterSpan span) {
        return span.record().filter(cause -> cause.kind() == Cause.Kind.ZERO_CHECKPOINT).isPresent();
    }

    /** Such as {@code 47 to 70}. */
    public static String range(long first, long last) {
        return Names.number(first) + (first == last ? "" : " to " + Names.number(last));
    }

    /** Such as {@code controllers 1, 2 and 3}. */
    public static String controllers(List<Integer> ids) {
        return (ids.size() == 1 ? "controller " : "controllers ") + English.and(ids);
    }

    /** Such as {@code 1, 2, 3}. */
    public static String voters(VoterSpan span) {
        return span.voters().map(set -> set.ids().isEmpty() ? "none" : English.list(List.copyOf(set.ids()))).orElse("unknown");
    }

    /** What shows that the voters of a row were committed. */
    static String proof(QuorumRow row) {
        if (row.facts().isEmpty()) {
            return "not examined";
        }
        VoterSpan span = row.facts().get().voters();
        if (row.facts().get().disputed()) {
            return "SPLIT";
        } else if (!row.brokenRules(Family.V).isEmpty()) {
            return "FAILS " + English.list(row.brokenRules(Family.V));
        } else if (span.source() == VoterSource.STATIC) {
            return "static quorum";
        }
        return isFormatted(span) ? "as formatted" : span.status().map(QuorumWords::status).orElse("none");
    }

    static String status(Status status) {
        return switch (status) {
            case PROVEN -> "proven";
            case UNPROVEN -> "not proven";
            case LOST -> "LOST";
        };
    }

    static String missing(QuorumRow.Place place) {
        return switch (place) {
            case BEFORE_CLUSTER -> "before the cluster's first record";
            case BEFORE_LOG -> "before the oldest copied record";
            case AFTER_LOG -> "after the newest copied record";
            case NO_LOG -> "no copy holds a log";
            case GAP, IN_LOG -> "no copy holds these records";
        };
    }

    public static String level(Facts facts) {
        return facts.level().map(level -> MetadataVersions.isKnown(level) ? MetadataVersions.name(level) : "level " + level)
            .orElse(facts.required().isPresent() ? "not set" : "unknown");
    }

    /** The result of the cluster id check. */
    public static String check(QuorumRow row) {
        return switch (row.clusterIdResult()) {
            case PASS -> "passes";
            case NOT_APPLICABLE -> "not applicable";
            case UNDECIDED -> row.facts().isEmpty() ? "not examined" : "undecided";
            case FAIL -> switch (row.facts().orElseThrow().check()) {
                case MISSING -> "FAILS: missing";
                case DIFFERS -> "FAILS: differs";
                case PREMATURE -> "FAILS: too early";
                default -> "FAILS " + English.list(row.brokenRules(Family.M));
            };
        };
    }

    /** Up to which high watermark the log is proven, as a sentence. */
    public static String provenUpTo(Branch main) {
        if (main.provenEnd() == 0) {
            return "The files do not prove that any metadata record was committed.";
        }
        long end = main.held().endOffset();
        String ofAll = main.provenEnd() <= end ? " of " + Names.number(end) : "";
        return "The log is proven up to high watermark " + Names.number(main.provenEnd()) + ofAll
            + (main.undecidedBeforeGaps().isEmpty() ? "" : ", except for " + Undecided.beforeGaps(main)) + ".";
    }
}
