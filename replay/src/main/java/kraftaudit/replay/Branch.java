package kraftaudit.replay;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.replay.branch.BranchRecords;
import kraftaudit.replay.branch.MinorityLeader;
import kraftaudit.replay.branch.Series;
import kraftaudit.replay.branch.StaticVoters;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.proof.ProofIndex;

/** One history of a cluster's log, from the first offset that any copy holds to the end of the longest copy. */
public final class Branch {
    private final HeldOffsets held;
    private final LogState state;
    private final List<String> copies;
    private final List<String> holders;
    private final OptionalLong forkOffset;
    private final boolean apart;
    private final List<Proof> proofs;
    private final List<VoterSpan> spans;
    private final StaticVoters staticVoters;
    private final List<Long> contradictions;
    private final List<BranchRecords> parts;
    private final Series series;
    private final LoggedByLeaders logged;
    private Map<Integer, StaticList> staticLists;
    private final ProofIndex index;
    private final long provenEnd;
    private final long exposedEnd;
    private final long firmEnd;
    private final long firmExposedEnd;
    private final long usurped;

    Branch(HeldOffsets held, LogState state, List<String> copies, List<String> holders, OptionalLong forkOffset, boolean apart,
        List<Proof> proofs, List<VoterSpan> spans, StaticVoters staticVoters, List<Long> contradictions,
        List<BranchRecords> parts, Series series, LoggedByLeaders logged) {
        this.logged = logged;
        this.series = series;
        this.parts = List.copyOf(parts);
        this.held = held;
        this.state = state;
        this.copies = List.copyOf(copies);
        this.holders = List.copyOf(holders);
        this.forkOffset = forkOffset;
        this.apart = apart;
        this.proofs = List.copyOf(proofs);
        this.spans = List.copyOf(spans);
        this.staticVoters = staticVoters;
        this.contradictions = List.copyOf(contradictions);
        this.index = new ProofIndex(held, proofs, Stream.concat(contradictions.stream(), looseEnds().stream()).toList());
        this.provenEnd = proofs.stream().mapToLong(Proof::endOffset).max().orElse(0);
        this.exposedEnd = proofs.stream().filter(p -> p.kind().exposed()).mapToLong(Proof::endOffset).max().orElse(0);
        this.firmEnd = proofs.stream().filter(Proof::isFirm).mapToLong(Proof::endOffset).max().orElse(0);
        this.firmExposedEnd = proofs.stream().filter(p -> p.isFirm() && p.kind().exposed()).mapToLong(Proof::endOffset).max()
            .orElse(0);
        this.usurped = MinorityLeader.last(state).map(leader -> leader.at().event().at().offset()).orElse(Long.MAX_VALUE);
    }

    /** The offsets that its copies hold together. */
    public HeldOffsets held() {
        return held;
    }

    /** The state that their records produce together. */
    public LogState state() {
        return state;
    }

    /** Names of the copies whose whole log is on this branch, longest first. */
    public List<String> copies() {
        return copies;
    }

    /** The copies that hold a record after the fork. A copy that ends before the fork is on the main branch too. */
    public List<String> holders() {
        return holders;
    }

    /**
     * The first offset at which this branch differs from the main branch; its start offset if it is {@code apart}; empty for
     * the main branch.
     */
    public OptionalLong forkOffset() {
        return forkOffset;
    }

    /** Whether no offset shows a difference to the earlier branches: everything that both hold is equal. */
    public boolean apart() {
        return apart;
    }

    /** The proofs on this branch, by kind, then by end offset. A proof that adds nothing to another of its kind is omitted. */
    public List<Proof> proofs() {
        return proofs;
    }

    /**
     * Committed voters. On the main branch they start at high watermark 0, on another branch at its first change of the voters
     * after the fork.
     */
    public List<VoterSpan> spans() {
        return spans;
    }

    /** The voters of the next election, as far as this branch shows them. */
    public Optional<VoterSet> lastVoters() {
        return spans.isEmpty() ? Optional.empty() : asConfigured(spans.get(spans.size() - 1)).voters();
    }

    /** A static span with the voters of the latest settings, which need not be those of its own time. */
    public VoterSpan asConfigured(VoterSpan span) {
        if (span.source() != VoterSource.STATIC) {
            return span;
        }
        Optional<VoterSet> voters = Optional.of(staticVoters.ids()).filter(ids -> !ids.isEmpty()).map(StaticVoters::fixedSet);
        return new VoterSpan(span.from(), span.to(), span.source(), span.status(), span.proofs(), voters, span.record(),
            span.kraftVersion(), span.copies(), staticVoters.source());
    }

    /** The latest voters while kraft.version was 0. {@link #spans} has the earlier ones. */
    public StaticVoters staticVoters() {
        return staticVoters;
    }

    /** Whether this is the branch that proofs and epochs favour, or that has replaced it in a restore. */
    public boolean isMain() {
        return forkOffset.isEmpty();
    }

    /**
     * Exclusive end of what is proven, 0 if nothing is. No copy may hold the records just below it; {@link #provenHeldEnd} is
     * the end of those that some copy holds.
     */
    public long provenEnd() {
        return provenEnd;
    }

    /** Exclusive end of the proven records that some copy holds, 0 if there are none. */
    public long provenHeldEnd() {
        return index.provenHeldEnd();
    }

    /**
     * Whether the record at an offset of this branch is proven: it is below the proven end, and no contradiction separates it
     * from the proof.
     */
    public boolean isProven(long offset) {
        return held.epochAt(offset).isPresent() && index.isProven(offset);
    }

    /**
     * Exclusive ends of the offsets where other files disagree with this branch below a record that they share with it,
     * ascending.
     */
    public List<Long> contradictions() {
        return contradictions;
    }

    /**
     * Where earlier captures end before a gap in which the leader changed, ascending. Their last records can have been lost in
     * the gap, so no proof above such an end covers a record below it.
     */
    public List<Long> looseEnds() {
        return parts.stream().skip(1).map(part -> part.held().endOffset()).sorted().toList();
    }

    /** The voters that leaders wrote to their text logs, by epoch. */
    Map<Integer, StaticList> loggedLists() {
        return logged.lists();
    }

    LoggedByLeaders logged() {
        return logged;
    }

    /** Found once, because that looks at the files of every leader. */
    synchronized Map<Integer, StaticList> staticLists(CaptureHistory history) {
        if (staticLists == null) {
            staticLists = Map.copyOf(new LeaderLists(history, this).byEpoch());
        }
        return staticLists;
    }

    /** This branch with what the text logs add, and without spans. */
    Branch with(LoggedByLeaders added) {
        return new Branch(held, state, copies, copies, OptionalLong.empty(), false, proofs, List.of(), staticVoters,
            contradictions, parts, series, added);
    }

    /** All copies of the cluster, by time. */
    Series series() {
        return series;
    }

    /** Exclusive end of the proven records in {@code [from, to)}, which no gap interrupts; {@code from} if there are none. */
    public long provenEndWithin(long from, long to) {
        if (to > from && isProven(to - 1)) {
            return to;
        }
        return Stream.concat(Stream.of(to), proofs.stream().map(Proof::endOffset))
            .filter(end -> end > from && end <= to && isProven(end - 1)).max(Long::compare).orElse(from);
    }

    /** The undecided records before each of the {@link #looseEnds}. Their epoch is that of the last one. */
    public List<EpochRange> undecidedBeforeGaps() {
        return parts.stream().skip(1).map(BranchRecords::held).filter(part -> !isProven(part.endOffset() - 1))
            .map(part -> new EpochRange(provenEndWithin(part.startOffset(), part.endOffset()), part.endOffset(),
                part.lastEpoch().getAsInt())).sorted(Comparator.comparingLong(EpochRange::baseOffset)).toList();
    }

    /** The stretches between the loose ends, newest first. Proofs are found for each on its own. */
    List<BranchRecords> parts() {
        return parts;
    }

    /** Exclusive end of the records that a leader provably exposed as committed, 0 if there are none. */
    public long exposedEnd() {
        return exposedEnd;
    }

    /** Like {@link #exposedEnd} or {@link #provenEnd}, by the {@link Proof#isFirm firm} proofs alone. */
    public long firmEnd(boolean exposed) {
        return exposed ? firmExposedEnd : firmEnd;
    }

    /** Whether a proven record of this branch has the same offset in another epoch, or a lower offset in a higher epoch, or a
     *  higher offset in a lower epoch: then a record at {@code offset} in {@code epoch} cannot be committed. */
    public boolean excludes(long offset, int epoch) {
        // What a minority committed does not bind the majority.
        if (offset >= usurped) {
            return false;
        }
        OptionalInt there = isProven(offset) ? held.epochAt(offset) : OptionalInt.empty();
        return there.isPresent() && there.getAsInt() != epoch || index.excludes(offset, epoch);
    }

    /** For each kind of proof, the earliest one in the log that covers an offset; strongest kind first. */
    public List<Proof> proofsOf(long offset) {
        return index.covering(offset, held.epochAt(offset).isPresent());
    }

    /** Exclusive end of what is known of it: of its log, or of a checkpoint beyond that. */
    public long knownEnd() {
        return spans().isEmpty() ? held().endOffset() : spans().get(spans().size() - 1).to();
    }
}
