package kraftaudit.audit.facts.voters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.words.ProofNames;
import kraftaudit.audit.facts.words.SignWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.quorum.Committed;
import kraftaudit.replay.quorum.Proviso;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumAnswer.Asked;
import kraftaudit.replay.quorum.QuorumAnswer.Change;
import kraftaudit.replay.quorum.QuorumAnswer.HighWatermark;
import kraftaudit.replay.quorum.timing.Commit;
import kraftaudit.replay.quorum.timing.TimeBasis;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/** Turns a {@link QuorumAnswer} into words. Every view takes them from here. */
public final class AnswerWords {
    private static final String IN_ONE_LOG = "in one of two logs";

    private AnswerWords() {
    }

    /** Such as {@code 1, 2, 4 (as the text logs show)}. */
    public static String withReason(QuorumAnswer answer) {
        return voters(answer) + " (" + reason(answer) + ")";
    }

    /** The same for a narrow place, where {@link #provisos} follows. */
    public static String withCertainty(QuorumAnswer answer) {
        return provisos(answer).isEmpty() ? withReason(answer) : voters(answer) + " (" + certainty(answer) + ")";
    }

    /** The voters alone, unless they are not simply committed. */
    public static String briefly(QuorumAnswer answer) {
        String doubt = answer.certainty().isCommitted() ? "" : certainty(answer);
        return voters(answer) + (doubt.isEmpty() ? "" : " (" + doubt + ")");
    }

    /** What {@link #withCertainty} leaves out, as sentences. */
    public static Optional<String> provisos(QuorumAnswer answer) {
        List<String> clauses = answer.committed().provisos().stream()
            .map(proviso -> ProvisoWords.clause(proviso, answer.committed())).toList();
        boolean standAlone = answer.asked() == Asked.TIME && answer.certainty().isCommitted() && !clauses.isEmpty();
        return standAlone ? Optional.of(English.sentences(clauses) + ".") : Optional.empty();
    }

    /** A sentence on how far the copies reach, if they cannot show the present. */
    public static Optional<String> reach(QuorumAnswer present) {
        return present.committed().proviso(Proviso.AsOf.class)
            .map(last -> "This shows the quorum " + ProvisoWords.clause(last, present.committed()) + ".");
    }

    /** The committed voters, or the candidates for them. */
    public static String voters(QuorumAnswer answer) {
        List<String> sets = answer.committed().candidates().stream()
            .map(ids -> ids.isEmpty() ? "unknown voters" : English.list(ids)).toList();
        if (sets.isEmpty()) {
            return answer.certainty() == Certainty.NOT_EXAMINED ? Standing.NOT_EXAMINED.word() : "unknown";
        } else if (sets.size() == 1 || answer.asked() == Asked.PRESENT) {
            // The reason names the other candidate of the present.
            return sets.get(0);
        }
        return answer.certainty() == Certainty.UNDECIDED ? "either " + String.join(", or else ", sets)
            : "changing from " + String.join(" to ", sets);
    }

    /** How certain the voters are, and what else a reader has to know about them. */
    public static String reason(QuorumAnswer answer) {
        return reason(answer, certainty(answer));
    }

    /** The same for the present, with the offset or the file that names the voters. */
    public static String reasonInDetail(QuorumAnswer present) {
        if (present.committed().candidates().size() > 1) {
            return reason(present);
        }
        return reason(present, present.committed().source().map(source -> SourceWords.inDetail(present, source)).orElse(""));
    }

    /** How certain the voters are, and which record has them. The nodes can be proven although their latest record is not. */
    public static String reasonWithRecord(QuorumAnswer answer) {
        Optional<VoterSpan> span = answer.committed().source().map(VoterAnswer::span);
        Optional<Long> offset = span.flatMap(VoterSpan::record).map(Cause::offset);
        boolean isRecordOpen = answer.committed().source().filter(source -> source.nodesAreKnown() && !source.votersAreKnown())
            .isPresent();
        if (isRecordOpen && offset.isPresent()) {
            return "the same nodes as before; their record at offset " + Names.number(offset.get()) + " is undecided";
        }
        return reason(answer) + offset.map(AnswerWords::origin).orElse("");
    }

    /** Where a set of voters is written. A zero checkpoint has no offset. */
    public static String origin(long offset) {
        return offset < 0 ? ", from the zero checkpoint" : ", offset " + Names.number(offset);
    }

    private static String reason(QuorumAnswer answer, String certainty) {
        boolean isOfBothLogs = answer.committed().proviso(Proviso.EitherLog.class).isPresent();
        List<String> clauses = new ArrayList<>(isOfBothLogs || certainty.isEmpty() ? List.of() : List.of(certainty));
        if (answer.asked() == Asked.PRESENT && answer.committed().source().isPresent() && !isOfBothLogs) {
            answer.change().map(AnswerWords::outcome).ifPresent(clauses::add);
        }
        for (Proviso proviso : answer.committed().provisos()) {
            // How far the answer reaches comes before how certain it is.
            clauses.add(proviso instanceof Proviso.AsOf ? 0 : clauses.size(), ProvisoWords.clause(proviso, answer.committed()));
        }
        return String.join("; ", clauses);
    }

    private static String certainty(QuorumAnswer answer) {
        if (answer.committed().candidates().size() > 1 && answer.certainty() != Certainty.UNDECIDED) {
            return "the " + (answer.committed().candidates().size() > 2 ? "last " : "") + "change took effect "
                + answer.change().flatMap(Change::effect).map(EffectWords::interval).orElse("at about that time");
        }
        return switch (answer.certainty()) {
            case PROVEN, COMMITTED, SPLIT, CHANGING -> proven(answer);
            case UNDECIDED -> undecided(answer);
            case STALLED -> "not reached, because that change has " + Standing.STALLED.word();
            case AS_FORMATTED -> Standing.AS_FORMATTED.word();
            case BY_THE_SETTINGS -> Standing.BY_THE_SETTINGS.word();
            case AS_STATED -> Standing.AS_STATED.word();
            case UNKNOWN, NOT_EXAMINED -> "";
        };
    }

    /** If it is open which log is in use, a proviso says so. */
    private static String undecided(QuorumAnswer answer) {
        Committed committed = answer.committed();
        if (answer.asked() == Asked.PRESENT && committed.candidates().size() > 1) {
            return "last known";
        }
        if (answer.asked() == Asked.HIGH_WATERMARK && committed.source().filter(VoterAnswer::nodesAreKnown).isPresent()) {
            return "unchanged, but not known to be committed this far";
        }
        boolean isLogged = committed.timeBasis().equals(Optional.of(TimeBasis.TEXT_LOGS));
        String word = Standing.UNDECIDED.word() + (isLogged ? ": only the text logs show the commit" : "");
        return committed.source().isPresent() ? word : "";
    }

    /** Voters are only called proven if a proof shows their commit, and a time if a record does. */
    private static String proven(QuorumAnswer answer) {
        VoterAnswer source = answer.committed().source().orElseThrow();
        String word = SourceWords.howShown(answer.committed());
        if (answer.certainty() == Certainty.SPLIT) {
            String origin = answer.asked() == Asked.PRESENT ? SourceWords.briefly(answer.committed()) : "";
            return origin.isEmpty() ? IN_ONE_LOG : IN_ONE_LOG + ", " + origin;
        } else if (answer.asked() == Asked.HIGH_WATERMARK) {
            return word;
        } else if (answer.asked() == Asked.PRESENT) {
            boolean isFromLogStart = answer.committed().proviso(Proviso.Since.class).isEmpty() && SourceWords.isUnchanged(source);
            String origin = isFromLogStart ? SourceWords.UNCHANGED : SourceWords.briefly(answer.committed());
            return origin.isEmpty() ? word : word + ", " + origin;
        } else if (source.isUnconfirmed()) {
            return word;
        }
        return answer.committed().timeBasis().map(basis -> switch (basis) {
            case LATER_RECORD -> "proven by the metadata log";
            case TEXT_LOGS -> "as the text logs show";
            case ACKNOWLEDGEMENTS -> "acknowledged by a majority by then";
        }).orElse("no copied record changes them before that time");
    }

    private static String outcome(Change change) {
        if (change.stall().isPresent()) {
            return StallWords.clause(change.stall().get()) + ": " + StallWords.outlook(change.stall().get());
        }
        String subject = "a change to " + English.list(change.to());
        if (change.state() == Change.State.LOST) {
            return subject + " was lost";
        }
        return subject + " is undecided, " + (change.isFinal() ? "but can no longer be lost" : "and may still be lost");
    }

    /** Sentences about the change that was in progress; empty if there was none, or if the voters already say so. */
    public static Optional<String> change(QuorumAnswer answer) {
        return answer.stall().map(StallWords::sentences).or(() -> changeBriefly(answer));
    }

    /** The same in one short sentence. */
    public static Optional<String> changeBriefly(QuorumAnswer answer) {
        return answer.change().filter(change -> answer.committed().candidates().size() < 2)
            .map(change -> "A change to " + English.list(change.to()) + switch (change.state()) {
                case STALLED -> " had stalled.";
                case TAKING_EFFECT, COMMITTED_LATER -> " was in progress, and was committed later.";
                case UNDECIDED -> " was in progress; its outcome is undecided.";
                case LOST -> " was in progress, and was lost later.";
            });
    }

    /** Such as {@code between 43 and 50, probably at least 48}. */
    public static String range(HighWatermark range) {
        String most = Names.number(range.atMost());
        if (range.atLeast() == range.atMost()) {
            return most;
        }
        return (range.atLeast() == 0 ? "at most " + most : "between " + Names.number(range.atLeast()) + " and " + most)
            + probably(range, Names.number(range.estimate()));
    }

    /** What follows a range; empty if the estimate says no more than its lower bound. */
    public static String probably(HighWatermark range, String estimate) {
        if (range.estimate() == range.atLeast()) {
            return "";
        }
        return ", probably " + (range.estimate() < range.atMost() ? "at least " : "") + estimate;
    }

    /** A sentence on what the lower bound of a range assumes; empty if a proof or a text log shows it. */
    public static Optional<String> lowerBound(HighWatermark range) {
        return range.restsOn().filter(bound -> bound.restsOn().isAssumed())
            .map(bound -> "The lower bound of the high watermark assumes that " + assumption(bound) + ".");
    }

    private static String assumption(Bounds.AtLeast bound) {
        if (!(bound instanceof Commit commit)) {
            return assumption(bound.restsOn());
        }
        return switch (commit) {
            case Commit.ByOnlyVoter _ -> "the only voter flushed the voter change within "
                + Times.lasted(Bounds.SLOWEST_FETCH_MS);
            case Commit.ByMajority _ -> "the followers fetched again right after they had logged the voter change";
            case Commit.ByRecord _, Commit.ByCheckpoint _, Commit.ByTimedWrites _, Commit.Logged _ -> assumption(bound.restsOn());
        };
    }

    private static String assumption(Bounds.Basis basis) {
        return basis == Bounds.Basis.LOGGED_WAITS ? "the leader's text log has every long wait for a commit"
            : "the followers did not get those records and all later ones in one last fetch";
    }

    /** A sentence on the high watermark of a time, or on one that was asked for and is not proven to have been reached. */
    public static Optional<String> highWatermark(QuorumAnswer answer) {
        HighWatermark range = answer.highWatermark();
        if (answer.asked() == Asked.TIME && answer.outside().isEmpty()) {
            return Optional.of("At that time the high watermark was " + range(range) + ".");
        } else if (answer.asked() != Asked.HIGH_WATERMARK || range.proven() >= range.atMost()) {
            return Optional.empty();
        }
        String asked = Names.number(range.atMost());
        if (answer.stall().filter(stall -> stall.isExact() && stall.highWatermark() == range.atMost()).isPresent()) {
            return Optional.of("The leader logged that its high watermark was " + asked + ".");
        } else if (range.shown() >= range.atMost()) {
            return Optional.of("The files show that the high watermark reached " + asked
                + (answer.certainty() == Certainty.PROVEN ? ", and prove that the records below it can no longer be lost."
                    : ", but no proof covers that."));
        }
        String unproven = switch (answer.certainty()) {
            case PROVEN -> "These records can no longer be lost, but no file shows that the high watermark reached " + asked;
            case COMMITTED -> "The files show the commit, but do not prove that the high watermark reached " + asked;
            default -> "The files do not prove that the high watermark reached " + asked;
        };
        return Optional.of(unproven + ".");
    }

    /** A sentence on the cluster id check at that moment. */
    public static String clusterIdCheck(QuorumAnswer answer) {
        return "Cluster id check: " + switch (answer.clusterIdCheck()) {
            case PASS -> "passes.";
            case FAIL -> "FAILS (`voters` says why).";
            case NOT_APPLICABLE -> "not applicable.";
            case UNDECIDED -> "undecided.";
        };
    }

    /** Sentences on what the voters rest on, and for a time also the lower bound of its high watermark. */
    public static List<String> assumptions(QuorumAnswer answer) {
        List<String> sentences = new ArrayList<>();
        if (answer.committed().isUnconfirmed()) {
            sentences.add("Too few voters confirm that checkpoint. Its voters are wrong if its node had missed a voter change.");
        }
        if (answer.asked() != Asked.TIME) {
            answer.committed().source().flatMap(source -> SignWords.sentence(source.verdict())).ifPresent(sentences::add);
            return sentences;
        }
        HighWatermark range = answer.highWatermark();
        lowerBound(range).ifPresent(sentences::add);
        if (answer.committed().timeBasis().equals(Optional.of(TimeBasis.LATER_RECORD))) {
            answer.committed().source().orElseThrow().assumptionsUntil(range.proven(), range.logEnd())
                .forEach(one -> sentences.add("The proof for that time assumes that " + ProofNames.of(one) + "."));
        }
        return sentences;
    }
}
