package kraftaudit.replay.quorum.watermark;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.proof.ProofKind;

/**
 * Who the committed voters are at a high watermark of one branch, and how far that is proven.
 *
 * @param span      the voters and their source; it can cover more high watermarks than this answer does
 * @param below     the status of the record below the high watermark. LOST only from {@link Watermarks#evenIfLost}
 * @param exposed   whether a leader's high watermark is proven to have passed that record
 * @param rivalry   whether another log has committed other records below it
 * @param bootstrap whether it lies within the first batch of a new cluster, which writes the voters to the log
 * @param list      what shows the voters of a static quorum in this epoch; empty if they are unknown or dynamic
 * @param actedOn   the older voters that elected the leader, if it had missed those of its own log
 * @param verdict   what became of the change that set these voters
 * @param nodesAreKnown whether that change was committed, or keeps the nodes of a committed one, as a new address does
 * @param isPassed  whether a leader's high watermark is known to have got to the end of the span, if only without a proof
 * @param isUnconfirmed whether these voters come from a checkpoint, and no majority of them is seen to have used the same set
 */
public record VoterAnswer(Branch branch, VoterSpan span, Status below, boolean exposed, Rivalry rivalry, boolean bootstrap,
    Optional<StaticList.Basis> list, Optional<List<Integer>> actedOn, ChangeVerdict verdict, boolean nodesAreKnown,
    boolean isPassed, boolean isUnconfirmed) {
    public boolean disputed() {
        return rivalry != Rivalry.NONE;
    }

    /** The same answer, with an earlier span that has the same voters as their source. */
    public VoterAnswer from(VoterSpan earlier) {
        return new VoterAnswer(branch, earlier, below, exposed, rivalry, bootstrap, list, actedOn, verdict, nodesAreKnown,
            isPassed, isUnconfirmed);
    }

    /** Whether these static voters are only a later setting or the operator's statement. */
    public boolean assumed() {
        return restsOn(StaticList.Basis.LAST_START) || restsOn(StaticList.Basis.OPERATOR);
    }

    public boolean restsOn(StaticList.Basis basis) {
        return list.equals(Optional.of(basis));
    }

    /** Whether the high watermark got this far. UNPROVEN: these voters, if it did. */
    public Status reached() {
        return isOnlyDurable() ? Status.UNPROVEN : below;
    }

    /** Whether the records can no longer be lost, although no leader is known to have committed them. A quorum can stall so. */
    public boolean isOnlyDurable() {
        return below == Status.PROVEN && !exposed;
    }

    /** What Kafka can have broken without a trace, if no firm proof shows as much of a high watermark that has this answer. */
    public List<Assumption> assumptions(long highWatermark) {
        Predicate<Proof> counts = proof -> proof.endOffset() >= highWatermark && (proof.kind().exposed() || !exposed);
        if (below != Status.PROVEN || Math.max(1, highWatermark) <= branch.firmEnd(exposed)) {
            return List.of();
        }
        // One proof is enough, so it is the one that assumes the least.
        return branch.proofsOf(Math.max(0, highWatermark - 1)).stream().filter(counts)
            .map(proof -> proof.assumptions().stream().filter(one -> isOpen(one, proof)).sorted().toList())
            .min(Comparator.comparingInt(List::size)).orElse(List.of());
    }

    /** The same for the records below a log end, which prove a high watermark. */
    public List<Assumption> assumptionsUntil(long highWatermark, long logEnd) {
        List<Proof> proofs = branch.proofs().stream().filter(proof -> proof.kind().exposed() && proof.shownAt() < logEnd
            && proof.endOffset() >= span.from() && proof.endOffset() <= highWatermark).toList();
        return proofs.stream().anyMatch(Proof::isFirm) ? List.of() : proofs.stream().limit(1)
            .flatMap(proof -> proof.assumptions().stream()).filter(Assumption::canBreakUnseen).toList();
    }

    /** A node acts only on committed records. It cannot have seen another leader's in place of one that cannot be lost. */
    private boolean isOpen(Assumption assumption, Proof proof) {
        boolean ofAnotherLog = assumption == Assumption.ONE_BROKER_EPOCH || assumption == Assumption.ONE_LEVEL_RECORD;
        return assumption.canBreakUnseen() && !(ofAnotherLog && proof.endOffset() <= branch.firmEnd(false));
    }

    /** Node ids, ascending; empty if the voters are unknown. */
    public Optional<List<Integer>> ids() {
        return span.voters().map(set -> List.copyOf(set.ids()));
    }

    /** Whether the record of the voters was committed, or they are the known settings of a static quorum. */
    public boolean votersAreKnown() {
        return span.voters().isPresent() && verdict.isCommitted();
    }

    /** Whether the change to these voters has stalled, so that the high watermark cannot have got this far yet. */
    public boolean stalled() {
        return verdict.state() == ChangeVerdict.State.STALLED;
    }

    /** Whether the cluster can never have other committed voters at this high watermark. */
    public boolean isProven() {
        return votersAreKnown() && below == Status.PROVEN && !disputed();
    }

    /** The one decision on how well the voters are known. Every other word and value for that derives from it. */
    public Certainty certainty() {
        if (rivalry == Rivalry.SPLIT) {
            // Another quorum has committed other records below this high watermark.
            return Certainty.SPLIT;
        } else if (span.voters().isEmpty()) {
            return Certainty.UNKNOWN;
        } else if (bootstrap || span.isAsFormatted()) {
            // The first batch of the log is not committed yet, or only the checkpoint of kafka-storage names the voters.
            return Certainty.AS_FORMATTED;
        } else if (assumed()) {
            // No election shows these static voters. They come from the operator, or from a later setting.
            return restsOn(StaticList.Basis.OPERATOR) ? Certainty.AS_STATED : Certainty.BY_THE_SETTINGS;
        } else if (stalled()) {
            return Certainty.STALLED;
        } else if (!verdict.isCommitted()) {
            return Certainty.UNDECIDED;
        } else if (!verdict.isFinal()) {
            return Certainty.COMMITTED;
        }
        if (below == Status.PROVEN) {
            return verdict.sign().isPresent() || isUnconfirmed ? Certainty.COMMITTED : Certainty.PROVEN;
        }
        // Otherwise another leader can still replace the records after the change, with a change of its own among them.
        return isPassed && below == Status.UNPROVEN ? Certainty.COMMITTED : Certainty.UNDECIDED;
    }

    /** Whether these are static voters, and their election or their leader shows them. */
    public boolean isElected() {
        return span.source() == VoterSource.STATIC && span.voters().isPresent() && !assumed();
    }

    /** The kinds of proof that reach a high watermark with this answer, the strongest first. */
    public List<ProofKind> proofs(long highWatermark) {
        if (!status().equals(Optional.of(Status.PROVEN))) {
            return List.of();
        }
        List<Proof> covering = branch.proofsOf(Math.max(0, highWatermark - 1));
        // A checkpoint ahead of the log, or another branch, can be the only proof.
        return covering.isEmpty() ? span.proofs() : covering.stream().map(Proof::kind).toList();
    }

    /** The weaker of the proofs for the voters record and for the one below the high watermark; empty if no record has them. */
    public Optional<Status> status() {
        if (stalled() && below == Status.PROVEN) {
            // The records can no longer be lost, but these are not the committed voters.
            return Optional.of(Status.UNPROVEN);
        } else if (isElected()) {
            return Optional.of(below);
        }
        return span.status().map(ofRecord -> below == Status.PROVEN || ofRecord == Status.LOST ? ofRecord : below);
    }

    /** The span, cut to high watermarks that have this answer and with no more than their proof. */
    public VoterSpan cut(long first, long last) {
        List<ProofKind> ofRecord = status().equals(span.status()) ? span.proofs() : List.of();
        return new VoterSpan(first, last, span.source(), status(), isElected() ? proofs(first) : ofRecord,
            span.voters(), span.record(), span.kraftVersion(), span.copies(), span.why());
    }

    /**
     * The last offset that had certainly been appended when the high watermark was last {@code highWatermark}. It moved on
     * because the record there was replicated, unless a later epoch wrote that record. A batch is appended as a whole.
     */
    public long lastAppended(long highWatermark) {
        OptionalInt epoch = branch.held().epochAt(highWatermark - 1);
        if (epoch.isEmpty() || !branch.held().epochAt(highWatermark).equals(epoch)) {
            return highWatermark - 1;
        }
        return branch.state().events().from(highWatermark).stream().map(sourced -> sourced.event().at())
            .takeWhile(at -> at.baseOffset() <= highWatermark).mapToLong(RecordAt::offset).reduce(highWatermark, Math::max);
    }

    /** The appended voters at a high watermark that has this answer, if they are other nodes: a change was in progress. */
    public Optional<List<Integer>> appended(long highWatermark) {
        return branch.state().voters().at(lastAppended(highWatermark)).value().map(set -> List.copyOf(set.ids()))
            .filter(appended -> ids().filter(committed -> !committed.equals(appended)).isPresent());
    }
}
