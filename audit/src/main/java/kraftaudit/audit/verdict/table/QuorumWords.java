package kraftaudit.audit.verdict.table;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.facts.words.ProofNames;
import kraftaudit.audit.facts.words.SignWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.verdict.table.QuorumRow.Facts;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.clusterid.ClusterIdProblem;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Rivalry;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** The cells of the central table in words. */
public final class QuorumWords {
    /** Why nodes that were only formatted have no records. */
    public static final String NOT_RUN_YET = "no node has run yet";

    private QuorumWords() {
    }

    /** Why a row did not pass, and the conditions under which it holds; empty if there is nothing to say. */
    public static String note(QuorumRow row) {
        if (row.facts().isEmpty()) {
            return missing(row.place());
        }
        Facts facts = row.facts().get();
        List<String> reasons = new ArrayList<>();
        if (facts.voters().rivalry() == Rivalry.SPLIT) {
            reasons.add("a second quorum committed different records at the same offsets");
        } else if (facts.voters().disputed()) {
            reasons.add("the logs from before and after a restore or a wipe have different records at these offsets");
        }
        actedOn(facts.voters()).ifPresent(reasons::add);
        if (facts.voters().restsOn(StaticList.Basis.OPERATOR)) {
            reasons.add("the operator stated these voters with --static-voters, and the copies do not show them");
        } else if (facts.voters().assumed()) {
            reasons.add("no copy contains the election of that time, so these voters come from the setting at the last start");
        }
        if (!facts.nodesAreKnown()) {
            reasons.add(whyVotersAreOpen(facts.voters()));
        } else if (facts.voters().isOnlyDurable()) {
            reasons.add("these records can no longer be lost, but the copies do not prove that the high watermark got this far");
        } else if (facts.voters().reached() == Status.UNPROVEN) {
            reasons.add("these were the voters if the high watermark got this far, which the copies do not prove");
        }
        assumes(facts.voters(), row.last().orElseThrow()).ifPresent(reasons::add);
        ClusterIdWords.why(row).ifPresent(reasons::add);
        if (!row.brokenRules().isEmpty()) {
            reasons.add(row.brokenRules().size() == 1 ? "rule " + row.brokenRules().get(0) + " is broken"
                : "rules " + English.and(row.brokenRules()) + " are broken");
        }
        Profile profile = facts.profile();
        if (row.failsByProfile() && profile.tentative()) {
            reasons.add("KIP-1262 is still a draft, so the check provisionally assumes " + Profiles.numbers(profile));
        }
        return String.join("; ", reasons);
    }

    /** A clause if the proof of a high watermark needs what no file can confirm. */
    private static Optional<String> assumes(VoterAnswer answer, long highWatermark) {
        return assumes(answer, highWatermark, "high watermark " + highWatermark);
    }

    /** @param proven what the reader was told to be proven by it */
    public static Optional<String> assumes(VoterAnswer answer, long highWatermark, String proven) {
        // A record that no leader exposed is proven by counting the voters that hold it.
        Stream<Assumption> ofCount = answer.branch().proofsOf(Math.max(0, highWatermark - 1)).stream()
            .filter(proof -> answer.isOnlyDurable())
            .flatMap(proof -> proof.assumptions().stream()).filter(Assumption.NO_WIPED_VOTER::equals).distinct();
        List<String> assumptions = Stream.concat(answer.assumptions(highWatermark).stream(), ofCount).map(ProofNames::of)
            .toList();
        return assumptions.isEmpty() ? Optional.empty()
            : Optional.of("the proof of " + proven + " assumes that " + String.join(", and that ", assumptions));
    }

    private static String whyVotersAreOpen(VoterAnswer answer) {
        if (answer.stalled()) {
            return "the change to these voters has stalled, so the high watermark has not got this far";
        }
        if (answer.bootstrap() || answer.span().isAsFormatted()) {
            return "the new cluster had not yet written its voters to the log";
        }
        if (answer.ids().isPresent() && answer.verdict().isFinal()) {
            return "the change to these voters can no longer be lost, but nothing in the copies shows that it was committed";
        }
        return answer.ids().isEmpty() ? "the voters are unknown: " + answer.span().why()
            : "nothing in the copies proves that these voters were committed";
    }

    static Optional<String> actedOn(VoterAnswer answer) {
        return answer.actedOn().map(ids -> "the leader acted on voters " + English.and(ids));
    }

    /** Whether the voters can no longer be lost, although no file shows that the high watermark got this far. */
    public static boolean isFinalButNotReached(VoterAnswer answer) {
        return answer.isOnlyDurable() && Standing.of(answer) == Standing.COMMITTED;
    }

    /** The record or file that names the voters of an answer, and the kind of its proof. */
    public static String source(VoterAnswer answer) {
        VoterSpan span = answer.span();
        if (span.record().isEmpty()) {
            return span.voters().isEmpty() ? span.why() : "the static list in " + span.why();
        }
        Cause record = span.record().get();
        String where = record.kind() == Cause.Kind.RECORD
            ? "the record at " + Locator.offset(record.copy(), record.offset()).text()
            : "the checkpoint " + record.place().file();
        if (answer.verdict().sign().isPresent()) {
            return where + "; " + SignWords.evidence(answer.verdict().sign().get());
        }
        return where
            + (answer.votersAreKnown() && !span.proofs().isEmpty() ? "; proven by " + ProofNames.of(span.proofs().get(0)) : "");
    }

    /** The same for a row. A static list is shown by its own epoch, whatever the nodes have stored since. */
    public static String source(QuorumRow row, Watermarks watermarks) {
        VoterAnswer answer = row.facts().orElseThrow().voters();
        return watermarks.epochs().staticList(row.last().orElseThrow()).filter(list -> answer.list().isPresent())
            .map(StaticList::source).orElseGet(() -> source(answer));
    }

    /** Such as {@code on the side of controllers 1 and 2}, or {@code in the log of node1}. */
    public static String whose(CaptureHistory cluster, Branch branch) {
        return Split.all(cluster).stream().filter(Split::isBetweenControllers)
            .flatMap(split -> Stream.of(split.main(), split.other()))
            .filter(side -> side.branch() == branch).findFirst().map(side -> "on the side of " + side.name())
            .orElseGet(() -> "in the log of " + English.and(branch.holders()));
    }

    /** A span has the status of its record, so this clause says if its last high watermarks are not proven. */
    public static String provenTo(Watermarks watermarks, VoterSpan span) {
        long proven = watermarks.table().provenTo(span).orElse(span.from() - 1);
        boolean known = span.voters().isPresent() && span.status().orElse(Status.PROVEN) == Status.PROVEN;
        return known && proven < span.to() ? ", final up to " + proven : "";
    }

    /** A sentence for a number that no branch has as a high watermark. */
    public static String noHighWatermark(QuorumEvidence quorum, long asked) {
        CaptureHistory cluster = quorum.cluster();
        return "This cluster has no high watermark " + Names.number(asked) + "." + cluster.branches().stream()
            .flatMap(branch -> Watermarks.of(quorum, branch).evenIfLost(asked).stream())
            .filter(answer -> answer.reached() == Status.LOST).findFirst().map(lost -> " The record at offset "
                + Names.number(asked - 1) + " " + whose(cluster, lost.branch()) + " was lost.").orElse("");
    }

    /** Such as {@code 1, 2, 3}. */
    public static String voters(VoterSpan span) {
        return span.voters().map(set -> set.ids().isEmpty() ? "none" : English.list(List.copyOf(set.ids()))).orElse("unknown");
    }

    /** Such as {@code from 1, 2 to 1, 2, 3}. */
    public static String voters(QuorumChange change) {
        String after = change.after().isEmpty() ? "unknown" : English.list(change.after());
        if (change.before().equals(change.after())) {
            return after;
        }
        return "from " + (change.before().isEmpty() ? "unknown" : English.list(change.before())) + " to " + after;
    }

    private static String withoutRecords(QuorumRow row) {
        return row.place() == QuorumRow.Place.BEFORE_CLUSTER ? "no log yet" : "not examined";
    }

    /** The word for a change. */
    static Standing standing(QuorumChange change) {
        return Standing.valueOf(change.outcome().name());
    }

    /** Such as {@code LOST: controller 3 took over without it}. */
    public static String outcome(QuorumChange change) {
        String separator = standing(change) == Standing.COMMITTED ? ", " : ": ";
        return standing(change).word() + (FateWords.reason(change).isEmpty() ? "" : separator + FateWords.reason(change));
    }

    static String missing(QuorumRow.Place place) {
        return switch (place) {
            case BEFORE_CLUSTER -> "before the cluster's first record";
            case BEFORE_LOG -> "before the oldest copied record";
            case AFTER_LOG -> "after the newest copied record";
            case DIVERGED -> "only a diverged or much older copy holds these records";
            case NO_LOG -> "no copy holds a log";
            case GAP, IN_LOG -> "no copy holds these records";
        };
    }

    /** The result of the cluster id check. */
    public static String check(QuorumRow row) {
        return switch (row.clusterIdResult()) {
            case PASS -> "passes";
            case NOT_APPLICABLE -> "not applicable";
            case UNDECIDED -> row.facts().isEmpty() ? withoutRecords(row) : "undecided";
            case FAIL -> switch (row.facts().orElseThrow().check()) {
                case MISSING -> row.facts().flatMap(QuorumRow.Facts::problem)
                    .filter(problem -> problem.kind() == ClusterIdProblem.Kind.LATE).isPresent() ? "FAILS: late"
                    : "FAILS: missing";
                case DIFFERS -> "FAILS: differs";
                case PREMATURE -> "FAILS: too early";
                default -> switch (row.brokenRules(Family.M).get(0)) {
                    case M16 -> "FAILS: nodes differ";
                    case M17 -> "FAILS: checkpoint";
                    default -> "FAILS " + English.list(row.brokenRules(Family.M));
                };
            };
        };
    }

    /** How much of the log is proven, as a sentence. */
    public static String provenUpTo(Branch main) {
        if (main.provenEnd() == 0) {
            return "The files do not prove that any metadata record was committed.";
        }
        if (main.held().isEmpty()) {
            return "No segment of the metadata log was copied. The rows show only the checkpoints, not the time between them.";
        }
        long open = main.held().endOffset() - main.provenEnd();
        boolean whole = main.undecidedBeforeGaps().isEmpty();
        Set<Optional<VoterSet>> lastSets = main.spans().stream().filter(span -> span.to() >= main.provenEnd())
            .map(VoterSpan::voters).collect(Collectors.toSet());
        if (whole && open > 0 && lastSets.size() == 1 && !lastSets.contains(Optional.<VoterSet>empty())) {
            return "The files do not show whether the last " + (open == 1 ? "record was committed, but it does"
                : Names.count(open, "record") + " were committed, but they do") + " not change the voters.";
        }
        return "The log is final up to "
            + (open == 0 ? "its end" : "high watermark " + Names.number(main.provenEnd()))
            + (open > 0 ? " of " + Names.number(main.held().endOffset()) : "")
            + (whole ? "" : ", except for " + beforeGaps(main)) + ".";
    }

    /** A sentence that counts them. */
    public static String outcomes(QuorumTable period) {
        List<QuorumChange> changes = period.allChanges();
        // A change that took effect only after the period is not counted as committed.
        Predicate<QuorumChange> isInProgress = period::outlastsPeriod;
        if (changes.isEmpty()) {
            return "These files show no voter change.";
        }
        Map<QuorumChange.Outcome, Long> counts = new EnumMap<>(QuorumChange.Outcome.class);
        changes.stream().filter(isInProgress.negate()).forEach(change -> counts.merge(change.outcome(), 1L, Long::sum));
        List<String> words = new ArrayList<>();
        counts.forEach((outcome, count) -> words.add(Names.number(count) + " " + outcome.name().toLowerCase(Locale.ROOT)));
        long inProgress = changes.stream().filter(isInProgress).count();
        if (inProgress > 0) {
            words.add(Names.number(inProgress) + " in progress at the end of the period");
        }
        return Names.count(changes.size(), "voter change") + ": " + English.and(words) + ".";
    }

    /** Such as {@code the last 12 records before a gap}. */
    public static String beforeGaps(Branch branch) {
        List<EpochRange> ranges = branch.undecidedBeforeGaps();
        return "the last " + English.count(ranges.stream().mapToLong(range -> range.endOffset() - range.baseOffset()).sum(),
            "record") + " before " + (ranges.size() == 1 ? "a gap" : ranges.size() + " gaps");
    }
}
