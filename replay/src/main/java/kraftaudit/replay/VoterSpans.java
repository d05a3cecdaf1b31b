package kraftaudit.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import kraftaudit.replay.branch.StaticVoters;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.StaleVoters;

/**
 * Turns the voters that were appended into the committed voters of every high watermark. A high watermark h commits the offsets
 * below h, so voters that were written at offset n are the committed ones from high watermark n + 1 on. With records at offsets
 * 2 and 40, the first set holds from high watermark 3 to 40, and the second from 41.
 */
final class VoterSpans {
    /** The offset of what holds before the first record. */
    private static final long BEFORE_LOG = -1;

    private final CaptureHistory history;
    private final Branch branch;
    private final Steps<VoterSet> voters;
    private final Steps<Integer> kraftVersions;
    /** No record has the voters of a static quorum. These are the lists that its elections and settings show, by offset. */
    private final NavigableMap<Long, StaticVoters.Claim> staticLists;

    private VoterSpans(CaptureHistory history, Branch branch) {
        this.history = history;
        this.branch = branch;
        voters = branch.state().voters();
        kraftVersions = branch.state().kraftVersion();
        staticLists = StaticListHistory.of(history, branch);
    }

    /**
     * The spans of one branch, without a hole.
     *
     * @param history      provides statuses and the copies that hold the beginning of a span; its branches have no spans yet
     * @param firstOffset  changes below it are skipped; -1 for the main branch
     * @param end          the last high watermark, inclusive
     * @param fromTheFirst whether a span begins at {@code firstOffset} even without a change, as on a branch from its fork
     */
    static List<VoterSpan> of(CaptureHistory history, Branch branch, long firstOffset, long end, boolean fromTheFirst) {
        VoterSpans finder = new VoterSpans(history, branch);
        TreeSet<Long> changes = finder.changes();
        if (fromTheFirst) {
            changes.add(firstOffset);
        }
        changes.removeIf(offset -> offset < firstOffset);
        changes.removeIf(offset -> offset >= end && offset != BEFORE_LOG);

        List<VoterSpan> spans = new ArrayList<>();
        for (long offset : changes) {
            long lastHighWatermark = Objects.requireNonNullElse(changes.higher(offset), end);
            append(spans, finder.span(offset, lastHighWatermark));
        }
        return spans;
    }

    /** The offsets at which the voters, or what is known of them, can change. */
    private TreeSet<Long> changes() {
        TreeSet<Long> offsets = new TreeSet<>();
        voters.steps().forEach(step -> offsets.add(step.offset()));
        // After the first voters record, a change of kraft.version does not change the set.
        kraftVersions.steps().stream().filter(step -> voters.at(step.offset()).value().isEmpty())
            .forEach(step -> offsets.add(step.offset()));
        staticLists.keySet().stream().filter(this::isStatic).forEach(offsets::add);
        return offsets;
    }

    /** A span that says nothing new extends the one before it. */
    private static void append(List<VoterSpan> spans, VoterSpan next) {
        int last = spans.size() - 1;
        if (last >= 0 && saysTheSame(spans.get(last), next)) {
            spans.set(last, ProvenVoters.cut(spans.get(last), spans.get(last).from(), next.to()));
        } else {
            spans.add(next);
        }
    }

    private static boolean saysTheSame(VoterSpan one, VoterSpan other) {
        return one.record().equals(other.record()) && one.source() == other.source() && one.why().equals(other.why())
            && one.voters().equals(other.voters());
    }

    // ---- one span, from the high watermark above an offset to the high watermark "to" ----

    private VoterSpan span(long offset, long to) {
        Step<VoterSet> step = voters.at(offset);
        // Kafka can write outdated voters into a checkpoint. If other files show that, the checkpoint's voters do not count.
        Optional<String> whyOutdated = StaleVoters.contradiction(branch.state(), step,
            history.named(branch.copies()));
        if (step.value().isPresent() && whyOutdated.isEmpty()) {
            return recorded(offset, to, step);
        } else if (isStatic(offset)) {
            return ofStaticQuorum(offset, to);
        }
        return unknown(offset, to, whyOutdated.orElseGet(() -> whyUnknown(offset, step)));
    }

    private VoterSpan recorded(long offset, long to, Step<VoterSet> step) {
        Cause cause = step.cause();
        VoterEvidence evidence = new VoterEvidence(history, branch, cause);
        VoterSource source = cause.kind() == Cause.Kind.RECORD ? VoterSource.VOTERS_RECORD : VoterSource.CHECKPOINT;
        // All branches have a record from before the fork, so only the copies of this branch stand for this span.
        boolean continuesAcrossFork = cause.offset() < offset && offset == branch.forkOffset().orElse(-1);
        List<String> copies = continuesAcrossFork ? branch.holders() : evidence.holders();
        return new VoterSpan(offset + 1, to, source, Optional.of(evidence.status()), evidence.proofs(), step.value(),
            Optional.of(cause), kraftVersion(offset), copies, "");
    }

    private VoterSpan ofStaticQuorum(long offset, long to) {
        StaticVoters.Claim list = staticLists.floorEntry(offset).getValue();
        Optional<VoterSet> set = list.ids().isEmpty() ? Optional.empty() : Optional.of(StaticVoters.fixedSet(list.ids()));
        return withoutRecord(offset, to, VoterSource.STATIC, set, list.source());
    }

    private VoterSpan unknown(long offset, long to, String why) {
        return withoutRecord(offset, to, VoterSource.UNKNOWN, Optional.empty(), why);
    }

    /** Such a span has no status and no proofs of its own. */
    private VoterSpan withoutRecord(long offset, long to, VoterSource source, Optional<VoterSet> set, String why) {
        return new VoterSpan(offset + 1, to, source, Optional.empty(), List.of(), set, Optional.empty(), kraftVersion(offset),
            branch.copies(), why);
    }

    /** A quorum that had kraft.version 0 stays static until its first voters record. */
    private boolean isStatic(long offset) {
        Step<VoterSet> step = voters.at(offset);
        boolean hasNoRecordYet = step.known() && step.value().isEmpty();
        return hasNoRecordYet && kraftVersions.within(BEFORE_LOG, offset + 1).stream()
            .anyMatch(version -> version.known() && version.value().orElse(0) == 0);
    }

    private OptionalInt kraftVersion(long offset) {
        Step<Integer> version = kraftVersions.at(offset);
        return version.known() ? OptionalInt.of(version.value().orElse(0)) : OptionalInt.empty();
    }

    private String whyUnknown(long offset, Step<VoterSet> step) {
        if (step.known()) {
            return "kraft.version " + kraftVersion(offset).orElse(0) + " without a voters record so far";
        }
        if (step.offset() == BEFORE_LOG) {
            boolean hasFirstRecord = branch.held().startOffset() == 0 && !branch.held().isEmpty();
            return hasFirstRecord ? "no voters record so far, and no zero checkpoint of the first leader names them"
                : "no copy shows what came before the first offset";
        }
        boolean hasBytes = step.cause().place().length() > 0;
        return hasBytes ? "the record at " + step.offset() + " cannot be decoded"
            : "no copy has an intact record at offset " + step.offset();
    }
}
