package kraftaudit.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.traces.StaleVoters;

/** Turns the steps of voters and kraft.version into the committed voters for every high watermark. */
final class VoterSpans {
    private VoterSpans() {
    }

    /** Static voters as a set: only their ids are known. */
    static VoterSet fixedSet(List<Integer> ids) {
        return new VoterSet(ids.stream().map(id -> new Voter(id, DirectoryId.ZERO, List.of(), new VersionRange(0, 0))).toList());
    }

    /**
     * The spans of one branch. The value at high watermark h is the value at offset {@code h - 1}, so a step at offset o
     * begins a span at {@code o + 1}.
     *
     * @param history      provides statuses and the copies that hold the beginning of a span; its branches have no spans yet
     * @param firstOffset  steps below it are skipped; -1 for the main branch
     * @param endOffset    last high watermark, inclusive
     * @param fromTheFirst whether a span begins at {@code firstOffset} even without a step
     */
    static List<VoterSpan> of(CaptureHistory history, Branch branch, long firstOffset, long endOffset, boolean fromTheFirst) {
        Steps<VoterSet> voters = branch.state().voters();
        Steps<Integer> levels = branch.state().kraftVersion();
        TreeSet<Long> borders = new TreeSet<>();
        voters.steps().forEach(step -> borders.add(step.offset()));
        // After the first voters record, a change of kraft.version does not change the set.
        levels.steps().stream().filter(step -> voters.at(step.offset()).value().isEmpty())
            .forEach(step -> borders.add(step.offset()));
        NavigableMap<Long, StaticVoters.Claim> fixed = StaticVoterFinder.history(history, branch);
        fixed.keySet().stream().filter(offset -> isStatic(branch, offset)).forEach(borders::add);
        if (fromTheFirst) {
            borders.add(firstOffset);
        }
        List<Long> offsets = borders.stream().filter(o -> o >= firstOffset && o < endOffset || o == -1 && firstOffset == -1)
            .toList();
        List<VoterSpan> spans = new ArrayList<>();
        for (int i = 0; i < offsets.size(); i++) {
            long to = i + 1 < offsets.size() ? offsets.get(i + 1) : endOffset;
            VoterSpan span = span(history, branch, offsets.get(i), to, fixed.floorEntry(offsets.get(i)).getValue());
            VoterSpan last = spans.isEmpty() ? null : spans.get(spans.size() - 1);
            boolean sameGap = last != null && last.record().equals(span.record()) && last.source() == span.source()
                && last.why().equals(span.why()) && last.voters().equals(span.voters());
            if (sameGap) {
                spans.set(spans.size() - 1, ProvenVoters.cut(last, last.from(), span.to()));
            } else {
                spans.add(span);
            }
        }
        return spans;
    }

    private static VoterSpan span(CaptureHistory history, Branch branch, long offset, long to, StaticVoters.Claim fixed) {
        Step<VoterSet> step = branch.state().voters().at(offset);
        Step<Integer> level = branch.state().kraftVersion().at(offset);
        OptionalInt kraftVersion = level.known() ? OptionalInt.of(level.value().orElse(0)) : OptionalInt.empty();
        long from = offset + 1;
        Optional<String> stale = StaleVoters.contradiction(branch.state(), step,
            branch.copies().stream().flatMap(name -> history.copy(name).stream()));
        if (step.value().isPresent() && stale.isEmpty()) {
            Cause cause = step.cause();
            boolean record = cause.kind() == Cause.Kind.RECORD;
            Status status = cause.kind() == Cause.Kind.ZERO_CHECKPOINT ? Status.UNPROVEN
                : record ? history.status(cause.offset(), cause.epoch()) : statusOfCheckpoint(branch, cause);
            return new VoterSpan(from, to, record ? VoterSource.VOTERS_RECORD : VoterSource.CHECKPOINT, Optional.of(status),
                proofKinds(history, branch, cause, status), step.value(), Optional.of(cause), kraftVersion,
                cause.offset() < offset && offset == branch.forkOffset().orElse(-1) ? branch.holders()
                    : holders(history, branch, cause), "");
        }
        if (isStatic(branch, offset)) {
            return new VoterSpan(from, to, VoterSource.STATIC, Optional.empty(), List.of(),
                fixed.ids().isEmpty() ? Optional.empty() : Optional.of(fixedSet(fixed.ids())), Optional.empty(), kraftVersion,
                branch.copies(), fixed.source());
        }
        String why = step.known() ? "kraft.version " + kraftVersion.orElse(0) + " without a voters record so far"
            : why(branch, step);
        return new VoterSpan(from, to, VoterSource.UNKNOWN, Optional.empty(), List.of(), Optional.empty(), Optional.empty(),
            kraftVersion, branch.copies(), stale.orElse(why));
    }

    /** Whether the quorum was static when the value at an offset began. It stays static until the first voters record. */
    private static boolean isStatic(Branch branch, long offset) {
        Step<VoterSet> voters = branch.state().voters().at(offset);
        return voters.known() && voters.value().isEmpty() && branch.state().kraftVersion().within(-1, offset + 1).stream()
            .anyMatch(step -> step.known() && step.value().orElse(0) == 0);
    }

    private static String why(Branch branch, Step<VoterSet> step) {
        if (step.offset() == -1) {
            return branch.held().startOffset() == 0 && !branch.held().isEmpty()
                ? "no voters record so far, and no zero checkpoint of the first leader names them"
                : "no copy shows what came before the first offset";
        }
        return step.cause().place().length() > 0 ? "the record at " + step.offset() + " cannot be decoded"
            : "no copy has an intact record at offset " + step.offset();
    }

    private static Status statusOfCheckpoint(Branch branch, Cause cause) {
        // If a checkpoint is ahead of every log, its name proves what it says, whatever happens to the log below.
        return ahead(branch, cause) || cause.offset() < branch.provenEnd() ? Status.PROVEN : Status.UNPROVEN;
    }

    private static boolean ahead(Branch branch, Cause cause) {
        return cause.kind() == Cause.Kind.CHECKPOINT && cause.offset() >= branch.held().endOffset();
    }

    private static List<ProofKind> proofKinds(CaptureHistory history, Branch branch, Cause cause, Status status) {
        if (status == Status.UNPROVEN) {
            return List.of();
        }
        if (status == Status.PROVEN && !branch.proofsOf(cause.offset()).isEmpty()) {
            return branch.proofsOf(cause.offset()).stream().map(Proof::kind).toList();
        }
        if (ahead(branch, cause)) {
            return List.of(ProofKind.CHECKPOINT);
        }
        // For a lost record, or one that is proven through another branch, use the proofs of that branch.
        return history.branches().stream()
            .filter(other -> other != branch && (status == Status.LOST ? other.excludes(cause.offset(), cause.epoch())
                : other.held().epochAt(cause.offset()).equals(OptionalInt.of(cause.epoch()))))
            .flatMap(other -> other.proofs().stream())
            .filter(proof -> status == Status.PROVEN ? proof.endOffset() > cause.offset()
            : proof.epoch().orElse(-1) > cause.epoch() || proof.endOffset() > cause.offset())
            .map(Proof::kind).distinct().sorted().toList();
    }

    private static List<String> holders(CaptureHistory history, Branch branch, Cause cause) {
        if (cause.kind() == Cause.Kind.ZERO_CHECKPOINT) {
            return List.of(cause.copy());
        }
        List<String> holders = history.copies().stream()
            .filter(r -> r.held().epochAt(cause.offset()).equals(OptionalInt.of(cause.epoch()))
                || r.checkpoints().stream().anyMatch(c -> c.id().endOffset() - 1 == cause.offset()
                && c.id().epoch() == cause.epoch()))
            .map(r -> r.id().name()).toList();
        return holders.isEmpty() ? branch.copies() : holders;
    }
}
