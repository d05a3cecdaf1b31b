package kraftaudit.audit.answers;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.lineage.BreakWords;
import kraftaudit.audit.lineage.SecondLogs;
import kraftaudit.audit.stalls.StallWords;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.Stalls;
import kraftaudit.audit.watermarks.Standing;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Lineage;
import kraftaudit.replay.traces.StaticList;

/**
 * Who votes, as far as it is proven.
 *
 * @param ids node ids, ascending; empty if unknown
 */
public record CommittedVoters(List<Integer> ids, String reason) implements Answer {
    private static final String UNCHANGED = ", and unchanged throughout the log";

    public CommittedVoters {
        ids = List.copyOf(ids);
    }

    /** The answer for a cluster. */
    public static CommittedVoters of(CaptureHistory history) {
        return of(history, Recovering.recovery(history), false, record -> false, history.conflict());
    }

    /** With what the text logs and the other generations add. */
    static CommittedVoters of(Analysis analysis, Recovery recovery, boolean brief) {
        Predicate<Cause> isLost = written -> Reconfigurations.of(analysis).records().stream()
            .anyMatch(record -> record.appended().equals(written) && record.status() == Status.LOST);
        boolean isSplit = analysis.cluster().conflict() && analysis.lineage().behindConflict(analysis.cluster()).isEmpty();
        return of(analysis.cluster(), recovery, brief, isLost, isSplit).afterBreaks(analysis);
    }

    /** The answer for the first line of a screen: one word for its certainty, and a time instead of an offset. */
    public static CommittedVoters brief(CaptureHistory history) {
        return of(history, Recovering.recovery(history), true, record -> false, history.conflict());
    }

    /** Like {@link #brief}, and takes restores and wipes into account. */
    public static CommittedVoters ofPresent(Analysis analysis) {
        return of(analysis, Recovering.recovery(analysis.cluster()), true);
    }

    /** If it is open which log is in use, the voters are only known where all of those logs have the same. */
    private CommittedVoters afterBreaks(Analysis analysis) {
        Lineage lineage = analysis.lineage();
        if (lineage.present().history() != analysis.cluster() || ids.isEmpty()) {
            return this;
        }
        Optional<Break> replacing = SecondLogs.replacing(analysis);
        if (replacing.isPresent()) {
            return new CommittedVoters(ids, "only until " + BreakWords.name(replacing.get()));
        }
        if (lineage.doubt().isEmpty()) {
            return lineage.breaks().stream().filter(event -> event.kind().isSuccession() && event.isCertain())
                .reduce((earlier, later) -> later).map(last -> new CommittedVoters(ids,
                    reason.replace(UNCHANGED, "") + "; this is the log since " + BreakWords.name(last))).orElse(this);
        }
        Break doubt = lineage.doubt().get();
        Set<List<Integer>> candidates = new LinkedHashSet<>(List.of(ids));
        Stream.concat(analysis.generations().stream(), analysis.neighbours().stream()).map(Analysis::cluster)
            .flatMap(history -> doubt.sources().stream().flatMap(name -> history.copy(name).stream()))
            .forEach(copy -> candidates.add(lastVotersOf(copy)));
        if (candidates.size() == 1 && doubt.basis() != Break.Basis.TEXT_LOG) {
            return new CommittedVoters(ids, "the same on both sides of " + BreakWords.name(doubt));
        }
        return new CommittedVoters(List.of(), "undecided because of " + BreakWords.name(doubt) + "; the copies have "
            + candidates.stream().filter(some -> !some.isEmpty()).map(English::list).collect(Collectors.joining(" or ")));
    }

    private static List<Integer> lastVotersOf(CopyHistory copy) {
        return copy.state().voters().at(copy.held().endOffset() - 1).value().map(set -> List.copyOf(set.ids()))
            .orElseGet(() -> copy.scan().quorumState().flatMap(FileReading::value).stream()
                .flatMap(state -> state.currentVoters().stream()).sorted().toList());
    }

    private static CommittedVoters of(CaptureHistory history, Recovery recovery, boolean brief, Predicate<Cause> isLost,
        boolean isSplit) {
        if (history.main().isEmpty()) {
            return new CommittedVoters(List.of(), "the files contain no metadata log or checkpoint");
        }
        Branch main = history.main().get();
        Optional<VoterSpan> last = main.spans().isEmpty() ? Optional.empty()
            : Optional.of(main.spans().get(main.spans().size() - 1));
        // A recovery goes by the last final record, even if it has stalled, and by the latest settings of a static quorum.
        Optional<Stall> stall = Stalls.ongoing(history);
        long committedEnd = Math.min(recovery.provenEnd(), stall.map(Stall::highWatermark).orElse(Long.MAX_VALUE));
        Optional<VoterSpan> span = new Watermarks(history, main).at(committedEnd).map(VoterAnswer::span)
            .filter(then -> committedEnd > 0 && (then.source() == VoterSource.STATIC || committedEnd < recovery.provenEnd()))
            .or(recovery::lastProven);
        String settings = main.staticVoters().claim().filter(claim -> span.filter(then -> then.source() == VoterSource.STATIC
                && !then.voters().map(set -> List.copyOf(set.ids())).equals(Optional.of(claim.ids()))).isPresent())
            .map(claim -> (Set.copyOf(history.options().staticVoters()).equals(Set.copyOf(claim.ids()))
                ? "; --static-voters states " : "; controller.quorum.voters is now ") + English.list(claim.ids())).orElse("");
        Optional<VoterSet> voters = span.flatMap(VoterSpan::voters);
        if (voters.isEmpty()) {
            String appended = last.flatMap(VoterSpan::voters)
                .map(set -> "; the last ones written are " + English.list(List.copyOf(set.ids()))).orElse("");
            String why = recovery.provenEnd() == 0 ? "nothing in these files proves a commit"
                : span.or(() -> last).map(VoterSpan::why).filter(w -> !w.isEmpty()).orElse("these files do not name them");
            return new CommittedVoters(List.of(), why + appended + settings);
        }
        String pending = last.filter(l -> l.status().equals(Optional.of(Status.UNPROVEN)) && !l.voters().equals(voters))
            .flatMap(VoterSpan::voters)
            .filter(set -> !set.ids().equals(voters.get().ids()))
            .map(set -> "; a change to " + English.list(List.copyOf(set.ids()))
                + (last.flatMap(VoterSpan::record).filter(isLost).isPresent() ? " was lost" : " is undecided")).orElse("");
        if (stall.isPresent()) {
            pending = "; " + StallWords.clause(stall.get()) + ": " + StallWords.outlook(stall.get());
        }
        VoterSpan first = firstOfSame(main, span.get());
        return new CommittedVoters(List.copyOf(voters.get().ids()), reason(history, main, first, brief, isSplit)
            + (isSplit ? sideOfSplit(history, first) : "") + pending + settings
            + (BeyondCopies.of(history, recovery).isPresent() ? ", but the end of the log is missing and may contain a change"
            : ""));
    }

    /** After a split, these voters come from the main branch. The other side has them too only if they precede the fork. */
    private static String sideOfSplit(CaptureHistory history, VoterSpan span) {
        OptionalLong fork = history.branches().stream()
            .flatMapToLong(branch -> branch.forkOffset().stream().filter(offset -> offset < branch.provenEnd())).min();
        if (fork.isEmpty() || span.record().isEmpty()) {
            return "";
        }
        return span.from() <= fork.getAsLong() ? ", before the split" : ", on one side of the split";
    }

    /** A record that repeats the voters changes nothing. */
    private static VoterSpan firstOfSame(Branch main, VoterSpan span) {
        VoterSpan first = span;
        for (int i = main.spans().indexOf(span) - 1; i >= 0; i--) {
            VoterSpan earlier = main.spans().get(i);
            if (!earlier.voters().equals(span.voters()) || !earlier.status().equals(Optional.of(Status.PROVEN))) {
                break;
            }
            first = earlier;
        }
        return first;
    }

    private static String reason(CaptureHistory history, Branch main, VoterSpan span, boolean brief, boolean isSplit) {
        if (span.source() == VoterSource.STATIC) {
            boolean fromFiles = main.staticVoters().claim().filter(claim -> claim.source().equals(span.why())).isPresent()
                && history.options().staticVoters().isEmpty();
            Optional<VoterAnswer> assumed = new Watermarks(history, main).evenIfLost(span.to()).filter(VoterAnswer::assumed);
            if (assumed.filter(answer -> answer.restsOn(StaticList.Basis.OPERATOR)).isPresent()) {
                return brief ? Standing.AS_STATED.word() : "a static quorum, as the operator stated with --static-voters";
            } else if (assumed.isPresent()) {
                return brief ? "by the settings" : "a static quorum, according to the setting at the last start";
            }
            String source = fromFiles ? "as listed in quorum-state" : "known from " + span.why();
            String certainty = history.provenEnd() > 0 && !isSplit ? "proven, " : "";
            return brief ? certainty + "static quorum" : "a static quorum, " + source;
        }
        Optional<Cause> record = span.record().filter(cause -> cause.kind() != Cause.Kind.ZERO_CHECKPOINT);
        if (record.isEmpty()) {
            return brief ? "as formatted" : "as the first node was formatted; no later voters record is proven";
        }
        boolean checkpoint = record.get().kind() == Cause.Kind.CHECKPOINT;
        if (checkpoint && !main.held().isEmpty() && span.from() <= main.held().startOffset()) {
            return "proven" + UNCHANGED;
        }
        Watermarks watermarks = new Watermarks(history, main);
        if (watermarks.at(span.from()).filter(VoterAnswer::isOnlyDurable).isPresent()) {
            String earlier = watermarks.at(main.exposedEnd()).filter(reached -> reached.reached() == Status.PROVEN)
                .flatMap(VoterAnswer::ids).filter(ids -> !ids.equals(List.copyOf(span.voters().orElseThrow().ids())))
                .map(ids -> "; the earlier voters were " + English.list(ids)).orElse("");
            return brief ? "proven" + When.text(", last set at ", record.get().timestamp())
                : "the change can no longer be lost, but no file shows when it took effect" + earlier;
        }
        if (brief) {
            return "proven" + (checkpoint ? "" : When.text(", last set at ", record.get().timestamp()));
        }
        return "proven; " + (checkpoint ? "in the checkpoint that ends at " + (record.get().offset() + 1)
            : "since high watermark " + (record.get().offset() + 1)
            + When.text(", written ", record.get().timestamp()));
    }

    @Override
    public String question() {
        return "Committed voters";
    }

    @Override
    public String answer() {
        return ids.isEmpty() ? "unknown" : English.list(ids);
    }
}
