package kraftaudit.audit.moment;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.lineage.SecondLogs;
import kraftaudit.audit.moment.QuorumAnswer.Asked;
import kraftaudit.audit.moment.QuorumAnswer.Change;
import kraftaudit.audit.moment.QuorumAnswer.HighWatermark;
import kraftaudit.audit.watermarks.LaterRecords;
import kraftaudit.audit.watermarks.Leaders;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.Stalls;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.StaticVoters;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Lineage;

/**
 * The answer for the end of a branch. It has the voters of the last final record, unless their change has stalled. The lineage
 * then says whether this log is the one that the cluster uses.
 */
final class Present {
    private final BranchHistory history;
    private final Analysis analysis;
    private final CaptureHistory cluster;
    private final Branch branch;
    private final Optional<Stall> stall;
    /** Exclusive end of the final records. A checkpoint can be ahead of the log. */
    private final long finalEnd;

    Present(BranchHistory history) {
        this.history = history;
        analysis = history.analysis();
        cluster = analysis.cluster();
        branch = history.branch();
        stall = history.watermarks().stallAt(Long.MAX_VALUE).filter(Stall::isOngoing);
        finalEnd = branch.isMain() ? cluster.provenEnd() : branch.provenEnd();
    }

    QuorumAnswer answer() {
        long end = Math.max(0, history.watermarks().end());
        Optional<VoterAnswer> written = history.watermarks().evenIfLost(end);
        Optional<VoterAnswer> committed = lastCommitted();
        Optional<Change> change = stall.map(Change::of).or(() -> undecidedChange(committed, written));
        long atLeast = branch.exposedEnd();
        long atMost = Math.max(atLeast, Math.min(end, Stalls.highestPossible(cluster, branch)));
        HighWatermark range = new HighWatermark(atLeast, atLeast, atMost, end);
        return new QuorumAnswer(Asked.PRESENT, Optional.of(branch), voters(committed, written), change,
            written.flatMap(VoterAnswer::ids), history.leaderOf(Leaders.latestEpoch(cluster, branch)), range,
            history.clusterIdCheck(range.atMost()));
    }

    private Optional<Change> undecidedChange(Optional<VoterAnswer> committed, Optional<VoterAnswer> written) {
        boolean isUnproven = written.flatMap(last -> last.span().status()).equals(Optional.of(Status.UNPROVEN));
        return committed.isPresent() && isUnproven ? history.pending(written.get(), committed.get()) : Optional.empty();
    }

    /**
     * The voters at the end of the final records, or below a change that has stalled. If that end is a checkpoint ahead of the
     * log which does not name the voters, those at the end of the proven log are the last known ones.
     */
    private Optional<VoterAnswer> lastCommitted() {
        if (finalEnd == 0) {
            return Optional.empty();
        }
        if (stall.isPresent() && stall.get().highWatermark() < finalEnd) {
            return history.onBranchOrMain(stall.get().highWatermark());
        }
        Optional<VoterAnswer> atEnd = history.onBranchOrMain(finalEnd);
        if (atEnd.filter(voters -> voters.ids().isPresent() || voters.span().source() == VoterSource.STATIC).isPresent()) {
            return atEnd;
        }
        Optional<VoterAnswer> inLog = branch.provenEnd() > 0 ? history.onBranchOrMain(branch.provenEnd()) : Optional.empty();
        return inLog.filter(voters -> voters.ids().isPresent()).or(() -> atEnd);
    }

    private Committed voters(Optional<VoterAnswer> committed, Optional<VoterAnswer> written) {
        List<Proviso> provisos = new ArrayList<>();
        if (committed.flatMap(VoterAnswer::ids).isEmpty()) {
            Optional<Proviso> unnamed = committed.or(() -> written).map(voters -> new Proviso.NotNamed(voters.span()));
            provisos.add(unnamed.filter(any -> finalEnd > 0).orElse(Proviso.Plain.NOTHING_PROVEN));
            written.flatMap(VoterAnswer::ids).map(Proviso.LastWritten::new).ifPresent(provisos::add);
            committed.flatMap(this::otherList).ifPresent(provisos::add);
            return Committed.unknown(Certainty.UNKNOWN, provisos);
        }
        otherList(committed.get()).ifPresent(provisos::add);
        if (LaterRecords.areLikely(cluster, branch.asConfigured(committed.get().span()).voters())) {
            provisos.add(Proviso.Plain.END_IS_MISSING);
        }
        Committed voters = history.committed(firstOfSame(committed.get())).with(provisos);
        // If this log is known to have ended, the lineage has nothing to add.
        return voters.proviso(Proviso.Until.class).isPresent() ? voters : inLineage(voters);
    }

    /** A record that repeats the voters changes nothing, so the answer names the first of the equal, proven records. */
    private VoterAnswer firstOfSame(VoterAnswer last) {
        List<VoterSpan> spans = history.withSameNodes(last);
        VoterSpan first = last.span();
        for (int i = spans.size() - 2; i >= 0; i--) {
            if (!spans.get(i).voters().equals(first.voters()) || !spans.get(i).status().equals(Optional.of(Status.PROVEN))) {
                break;
            }
            first = spans.get(i);
        }
        return last.from(first);
    }

    private Optional<Proviso> otherList(VoterAnswer committed) {
        if (committed.span().source() != VoterSource.STATIC) {
            return Optional.empty();
        }
        Set<Integer> stated = Set.copyOf(cluster.options().staticVoters());
        return branch.staticVoters().claim().map(StaticVoters.Claim::ids).filter(ids -> !committed.ids().equals(Optional.of(ids)))
            .map(ids -> new Proviso.OtherList(ids, stated.equals(Set.copyOf(ids))));
    }

    // ---- restores, wipes and clones ----

    private Committed inLineage(Committed voters) {
        Lineage lineage = analysis.lineage();
        boolean isEarlierGeneration = lineage.present().history() != cluster;
        if (isEarlierGeneration) {
            return voters;
        }
        Optional<Break> replacing = SecondLogs.replacing(analysis);
        if (replacing.isPresent()) {
            return withOnly(voters, new Proviso.Until(replacing.get()));
        }
        if (lineage.doubt().isPresent()) {
            return inEitherLog(voters, lineage.doubt().get());
        }
        Optional<Proviso> since = lineage.breaks().stream().filter(event -> event.kind().isSuccession() && event.isCertain())
            .reduce((earlier, later) -> later).map(Proviso.Since::new);
        return voters.proviso(Proviso.Since.class).isPresent() ? voters : voters.with(since.stream().toList());
    }

    /** If it is open which log is in use, the voters are only known where all of those logs have the same. */
    private Committed inEitherLog(Committed voters, Break doubt) {
        Set<List<Integer>> candidates = new LinkedHashSet<>(voters.candidates());
        Stream.concat(analysis.generations().stream(), analysis.neighbours().stream()).map(Analysis::cluster)
            .flatMap(other -> doubt.sources().stream().flatMap(name -> other.copy(name).stream()))
            .forEach(copy -> candidates.add(lastVotersOf(copy)));
        Proviso either = new Proviso.EitherLog(doubt, candidates.stream().filter(ids -> !ids.isEmpty()).toList());
        boolean areTheSame = candidates.size() == 1 && doubt.basis() != Break.Basis.TEXT_LOG;
        return areTheSame ? withOnly(voters, either) : Committed.unknown(Certainty.UNDECIDED, List.of(either));
    }

    private static Committed withOnly(Committed voters, Proviso proviso) {
        return new Committed(voters.certainty(), voters.candidates(), voters.source(), Optional.empty(), List.of(proviso));
    }

    private static List<Integer> lastVotersOf(CopyHistory copy) {
        return copy.state().voters().at(copy.held().endOffset() - 1).value().map(set -> List.copyOf(set.ids()))
            .orElseGet(() -> copy.scan().quorumState().flatMap(FileReading::value).stream()
                .flatMap(state -> state.currentVoters().stream()).sorted().toList());
    }
}
