package kraftaudit.replay.quorum.describe;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Generation;
import kraftaudit.replay.lineage.Lineage;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.changes.Transitions;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.LogEnds;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** What DescribeQuorum with committed voters (KIP-1204) would have answered. */
public final class Describe {
    private final QuorumEvidence quorum;
    private final CaptureHistory history;
    private final Branch branch;
    private final Watermarks watermarks;

    private Describe(QuorumEvidence quorum, Branch branch) {
        this.quorum = quorum;
        this.branch = branch;
        history = quorum.cluster();
        watermarks = Watermarks.of(quorum, branch);
    }

    /** One answer for the main branch, and more only where branches that exclude each other are both proven. */
    public static List<Description> now(QuorumEvidence quorum) {
        CaptureHistory history = quorum.cluster();
        return history.branches().stream()
            .filter(branch -> branch.isMain() || QuorumHistory.isSideOfSplit(history, branch))
            .map(branch -> new Describe(quorum, branch).now(QuorumHistory.of(quorum).present(branch)))
            .toList();
    }

    /** Like {@link #now}, but without an answer where a break leaves open which log is in use. A split has one for each side. */
    public static List<Description> present(QuorumEvidence quorum) {
        List<Description> answers = now(quorum);
        if (quorum.lineage().doubt().isEmpty() && quorum.lineage().behindConflict(quorum.cluster()).isPresent()) {
            return answers.subList(0, 1);
        }
        if (answers.size() != 1) {
            return answers;
        }
        QuorumAnswer present = QuorumHistory.of(quorum).present();
        Describe describe = new Describe(quorum, present.branch().orElseThrow());
        Optional<Break> replacing = quorum.replacedBy();
        if (replacing.isPresent()) {
            return List.of(describe.unknown(new Reason.Replaced(replacing.get())));
        } else if (quorum.lineage().doubt().isEmpty()) {
            return answers;
        } else if (present.committed().candidates().isEmpty()) {
            return List.of(describe.unknown(new Reason.LogInDoubt(present)));
        }
        Description plain = answers.get(0);
        return List.of(describe.description(plain.asked(), plain.highWatermark(), OptionalInt.empty(), plain.committed(),
            plain.current(), plain.logEndOffset()));
    }

    /** One answer for each branch that holds this high watermark as its own, and is not lost there. */
    public static List<Description> at(QuorumEvidence quorum, long highWatermark) {
        return QuorumHistory.of(quorum).atHighWatermark(highWatermark).stream()
            .map(answer -> new Describe(quorum, answer.branch().orElseThrow()).at(highWatermark)).toList();
    }

    /** The answers at a time, in milliseconds since 1970. Each side of a split has its own high watermark then. */
    public static List<Description> atTime(QuorumEvidence quorum, long time) throws IOException {
        List<QuorumAnswer> all = QuorumHistory.of(quorum).atTime(time);
        List<Description> answers = new ArrayList<>();
        for (QuorumAnswer then : all.stream().filter(answer -> answer.branch().isPresent()).toList()) {
            Describe describe = new Describe(quorum, then.branch().get());
            if (then.outside().isEmpty()) {
                answers.add(describe.byThen(describe.atTime(time, then), time, then.highWatermark().proven()));
            } else if (all.size() == 1) {
                answers.add(describe.unknown(new Reason.NotExamined(then.outside().get())));
            }
        }
        return answers;
    }

    private Description unknown(Reason why) {
        return new Description(branch, OptionalLong.empty(), 0, Optional.empty(), List.of(),
            new Description.ProvenEnds(0, 0, Optional.empty(), Optional.empty(), List.of(), List.of()), OptionalInt.empty(),
            Optional.empty(), new Description.Empty(why), new Description.Current(Optional.empty(), false, why), List.of(),
            OptionalLong.empty(), List.of());
    }

    /** The highest high watermark that can be asked for. */
    public static long highest(CaptureHistory history) {
        return history.branches().stream().mapToLong(Branch::knownEnd).max().orElse(0);
    }

    /** The high watermark is the lower bound of its range. Nothing ties a checkpoint ahead of the log to the records. */
    private Description now(QuorumAnswer present) {
        QuorumAnswer.HighWatermark range = present.highWatermark();
        OptionalInt epoch = present.leader().stream().mapToInt(QuorumAnswer.Leadership::epoch).findFirst();
        boolean isCheckpointAhead = branch.isMain() && branch.provenEnd() < history.provenEnd();
        long highWatermark = Math.min(range.atLeast(), isCheckpointAhead ? branch.provenEnd() : branch.knownEnd());
        Description.Committed committed = emptyUntilExposed(epoch, isCheckpointAhead ? range.proven() : highWatermark)
            .<Description.Committed>map(Description.Empty::new).orElseGet(() -> committed(highWatermark));
        return description(OptionalLong.empty(), highWatermark, epoch, committed, current(branch, branch.knownEnd() - 1),
            OptionalLong.of(branch.knownEnd()));
    }

    private Description at(long highWatermark) {
        OptionalInt epoch = highWatermark > 0 ? branch.held().epochAt(highWatermark - 1) : OptionalInt.empty();
        return description(OptionalLong.of(highWatermark), highWatermark, epoch, committed(highWatermark),
            currentAt(highWatermark), OptionalLong.empty());
    }

    private Description.Current currentAt(long highWatermark) {
        return current(branch, watermarks.evenIfLost(highWatermark).orElseThrow().lastAppended(highWatermark));
    }

    /** The high watermark is the lower bound of its range. While a change may have taken effect, the old voters are listed. */
    private Description atTime(long time, QuorumAnswer then) throws IOException {
        long logEnd = then.highWatermark().logEnd();
        long atLeast = then.highWatermark().atLeast();
        boolean isOpen = then.committed().candidates().size() > 1 && span(atLeast).flatMap(VoterSpan::voters).isPresent();
        long atMost = then.highWatermark().atMost();
        Description.Current current = currentAt(Math.max(logEnd, atMost));
        if (current.voters().isPresent() && then.currentVoters().isEmpty()) {
            current = new Description.Current(Optional.empty(), false, Reason.Plain.CLOCKS_DIFFER);
        } else if (then.change().filter(change -> change.state() == QuorumAnswer.Change.State.LOST).isPresent()) {
            current = lost(current, then.change().get().to());
        }
        Description plain = description(OptionalLong.of(atLeast), atLeast, branch.held().epochAt(logEnd - 1),
            committed(isOpen ? atLeast : atMost), current, OptionalLong.empty());
        if (then.leader().isEmpty()) {
            return withoutHighWatermark(plain, OptionalInt.empty(), Reason.Plain.NO_WORKING_LEADER);
        }
        OptionalInt epoch = plain.leaderEpoch();
        List<EpochSpan> spans = history.copies().stream().flatMap(copy -> copy.epochs().stream())
            .filter(span -> epoch.equals(OptionalInt.of(span.epoch()))).toList();
        if (spans.stream().filter(EpochSpan::firstIsControl).anyMatch(span -> logEnd == span.firstBatchEnd()
            && span.startIsHere())) {
            return withoutHighWatermark(plain, epoch, Reason.Plain.JUST_ELECTED);
        }
        Optional<Branch> tail = watermarks.tail(logEnd);
        if (tail.isPresent()) {
            return description(plain.asked(), atLeast, epoch, plain.committed(),
                current(tail.get(), new LogEnds(history, tail.get()).at(time) - 1), OptionalLong.empty());
        }
        return plain;
    }

    /** The voters of a change that was truncated later. Only its node ids are known. */
    private static Description.Current lost(Description.Current before, List<Integer> ids) {
        Map<Integer, Voter> known = before.voters().stream().flatMap(set -> set.voters().stream())
            .collect(Collectors.toMap(Voter::id, voter -> voter, (first, second) -> first));
        return new Description.Current(Optional.of(new VoterSet(ids.stream().map(id -> known.getOrDefault(id,
            new Voter(id, DirectoryId.ZERO, List.of(), new VersionRange(0, 1)))).toList())), false,
                    Reason.Plain.LOST_LATER);
    }

    /** What a later leader or a checkpoint proves may have been committed only after that time. */
    private Description byThen(Description ever, long time, long proven) {
        boolean wasProven = ever.highWatermark() <= proven;
        return new Description(ever.branch(), ever.asked(), ever.highWatermark(),
            ever.status().map(status -> wasProven ? status : Status.UNPROVEN), wasProven ? ever.proofs() : List.of(),
            ends(proven), ever.leaderEpoch(), ever.leader(), ever.committed(), ever.current(),
            DescribedNodes.existingAt(time, ever.nodes(), history), ever.logEndOffset(), ever.pending());
    }

    private Description withoutHighWatermark(Description plain, OptionalInt epoch, Reason why) {
        return description(OptionalLong.empty(), plain.highWatermark(), epoch, new Description.Empty(why), plain.current(),
            OptionalLong.empty());
    }

    private Description description(OptionalLong asked, long highWatermark, OptionalInt epoch, Description.Committed committed,
        Description.Current current, OptionalLong logEnd) {
        Optional<Leader> leader = Optional.ofNullable(Leaders.all(quorum, branch).get(epoch.orElse(-1)));
        Optional<Status> status = highWatermark == 0 ? Optional.empty()
            : atOrOnMain(highWatermark).map(VoterAnswer::below);
        return new Description(branch, asked, highWatermark, status,
            status.equals(Optional.of(Status.PROVEN)) ? branch.proofsOf(highWatermark - 1) : List.of(),
            ends(branch.exposedEnd()), epoch, leader, committed, current,
            new DescribedNodes(history, branch, highWatermark, logEnd).of(current, leader, committed), logEnd,
            Transitions.all(history, branch).stream().filter(t -> t.offset() >= highWatermark && t.isKnownChange())
                .map(record -> new Description.Pending(record, verdictOn(record))).toList());
    }

    private Description.ProvenEnds ends(long exposedEnd) {
        long finalEnd = branch.provenEnd();
        return new Description.ProvenEnds(exposedEnd, finalEnd, span(exposedEnd), span(finalEnd),
            proofsBelow(exposedEnd).stream().filter(proof -> proof.kind().exposed()).toList(), proofsBelow(finalEnd));
    }

    private List<Proof> proofsBelow(long end) {
        return end > 0 ? branch.proofsOf(end - 1) : List.of();
    }

    private ChangeVerdict verdictOn(Transition record) {
        boolean isRecord = record.appended().kind() == Cause.Kind.RECORD && record.status() != Status.LOST;
        return isRecord && record.change() instanceof Transition.Voters voters
            ? watermarks.verdicts().of(record.appended(), voters.after()) : ChangeVerdict.of(record.status());
    }

    // ---- the high watermark of the latest leader ----

    /**
     * Why the high watermark of the latest leader is unknown, so that it would answer with no committed voters; empty where
     * a proof shows that it had exposed one. A leader's high watermark is unknown until its LeaderChange record is committed
     * (LeaderState.maybeUpdateHighWatermark).
     */
    private Optional<Reason> emptyUntilExposed(OptionalInt epoch, long exposedEnd) {
        if (epoch.isEmpty()) {
            return Optional.of(Reason.Plain.NO_LEADER_NAMED);
        }
        int latest = epoch.getAsInt();
        List<EpochRange> ranges = branch.held().ranges().stream().filter(s -> s.epoch() == latest).toList();
        boolean proven = branch.proofs().stream().anyMatch(p -> p.kind().exposed() && p.epoch().equals(epoch));
        if (proven || !ranges.isEmpty() && exposedEnd > ranges.get(0).baseOffset()) {
            return Optional.empty();
        }
        if (!ranges.isEmpty()) {
            long start = ranges.get(0).baseOffset();
            return Optional.of(new Reason.EpochNotExposed(latest, start, branch.provenEnd() > start));
        }
        return Optional.of(new Reason.EpochWithoutRecord(latest));
    }

    // ---- voters ----

    private Optional<VoterSpan> span(long highWatermark) {
        return highWatermark < 1 ? Optional.empty() : spanAt(highWatermark);
    }

    private Optional<VoterSpan> spanAt(long highWatermark) {
        return atOrOnMain(highWatermark).map(VoterAnswer::span);
    }

    /** Up to its fork, a branch has the answers of the main one. */
    private Optional<VoterAnswer> atOrOnMain(long highWatermark) {
        return watermarks.at(highWatermark).or(() -> Watermarks.of(quorum, history.main().orElseThrow())
            .at(highWatermark));
    }

    private Description.Committed committed(long highWatermark) {
        Optional<VoterSpan> span = spanAt(highWatermark);
        if (span.isEmpty()) {
            return new Description.Empty(new Reason.BeyondCopies(highWatermark));
        }
        if (span.get().source() == VoterSource.UNKNOWN || span.get().source() != VoterSource.STATIC
            && span.get().voters().isEmpty()) {
            return new Description.Empty(new Reason.OfSpan(span));
        }
        return span.get().source() == VoterSource.STATIC
            ? new Description.Fixed(atOrOnMain(highWatermark).orElseThrow().cut(span.get().from(), span.get().to()))
            : new Description.Recorded(span.get());
    }

    private Description.Current current(Branch log, long appendedTo) {
        Step<VoterSet> step = log.state().voters().at(appendedTo);
        if (step.value().isPresent()) {
            return new Description.Current(step.value(), false, new Reason.Written(step.cause()));
        }
        Step<Integer> level = log.state().kraftVersion().at(appendedTo);
        if (step.known() && level.known() && level.value().orElse(0) == 0) {
            Optional<VoterSpan> fixed = Watermarks.of(quorum, log).evenIfLost(appendedTo + 1).map(VoterAnswer::span)
                .or(() -> spanAt(appendedTo + 1));
            return new Description.Current(fixed.flatMap(VoterSpan::voters), true, new Reason.OfSpan(fixed));
        }
        Optional<VoterSpan> explained = spanAt(appendedTo + 1).filter(span -> !span.why().isEmpty());
        return new Description.Current(Optional.empty(), false,
            explained.isPresent() ? new Reason.OfSpan(explained) : new Reason.NoVotersRecord(appendedTo));
    }

    /**
     * The generations that had a high watermark, the oldest first. The past that a restored log shares with
     * the lost one occurred only once, and a wiped log shares none.
     */
    public static List<Generation> reaching(long highWatermark, Lineage lineage) {
        List<Generation> all = new ArrayList<>();
        for (Generation generation : lineage.generations()) {
            long fork = lineage.beginningOf(generation.history()).flatMap(Break::fork).map(Break.Fork::offset).orElse(0L);
            boolean holds = generation.history().main().orElseThrow().held().startOffset() <= highWatermark
                && highWatermark <= highest(generation.history());
            if (holds && (highWatermark > fork || fork == 0 || all.isEmpty()) && !generation.isSideOfSplit()) {
                all.add(generation);
            }
        }
        return all;
    }
}
