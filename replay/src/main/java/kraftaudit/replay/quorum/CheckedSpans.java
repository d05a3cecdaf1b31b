package kraftaudit.replay.quorum;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.quorum.CheckedSpan.Known;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck.Result;
import kraftaudit.replay.quorum.clusterid.ClusterIdFaults;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/**
 * The voters and the cluster id check at every high watermark of one branch. What is in force at high watermark h was written at
 * an offset below h.
 */
public final class CheckedSpans {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final ClusterIdSpans clusterIds;
    private final Map<Branch, ClusterIdSpans> ofOtherBranches = new LinkedHashMap<>();
    private final NavigableSet<Long> faults;
    private final List<CheckedSpan> spans = new ArrayList<>();

    private CheckedSpans(QuorumEvidence quorum, Branch branch) {
        cluster = quorum.cluster();
        this.branch = branch;
        clusterIds = new ClusterIdSpans(cluster, branch, quorum.derived(ClusterIdRequirement.class,
            self -> ClusterIdRequirement.of(self.profile(), cluster)));
        if (branch.isMain() && !cluster.conflict()) {
            cluster.branches().stream().skip(1)
                .forEach(other -> ofOtherBranches.put(other, new ClusterIdSpans(cluster, other, clusterIds.requirement())));
        }
        faults = new ClusterIdFaults(cluster, branch, clusterIds).highWatermarks();
        cut(Watermarks.of(quorum, branch));
    }

    /** Worked out once for each branch. */
    public static CheckedSpans of(QuorumEvidence quorum, Branch branch) {
        record ByBranch(Map<Branch, CheckedSpans> all) {
        }

        return quorum.derived(ByBranch.class, self -> new ByBranch(new ConcurrentHashMap<>())).all()
            .computeIfAbsent(branch, first -> new CheckedSpans(quorum, branch));
    }

    /** In ascending order. Lost records at the end of the branch have no span. */
    public List<CheckedSpan> all() {
        return Collections.unmodifiableList(spans);
    }

    Result resultAt(long highWatermark) {
        int index = Sorted.first(spans.size(), i -> spans.get(i).last() >= highWatermark);
        boolean hasSpan = index < spans.size() && spans.get(index).first() <= highWatermark;
        return hasSpan ? spans.get(index).clusterIdCheck() : Result.UNDECIDED;
    }

    /** The first high watermark at which the record at an offset counts. */
    public long takesEffectAt(long offset) {
        return clusterIds.takesEffectAt(offset);
    }

    private void cut(Watermarks watermarks) {
        NavigableSet<Long> borders = borders();
        borders.addAll(watermarks.table().borders());
        borders.removeIf(first -> watermarks.evenIfLost(first).isEmpty());
        long end = watermarks.end();
        while (!borders.isEmpty() && watermarks.at(borders.last()).isEmpty()) {
            end = borders.pollLast() - 1;
        }
        for (long first : borders) {
            Long next = borders.higher(first);
            append(watermarks.at(first), first, next == null ? end : next - 1);
        }
    }

    /** The high watermarks at which anything but the voters changes. */
    private NavigableSet<Long> borders() {
        NavigableSet<Long> borders = new TreeSet<>(clusterIds.borders());
        ofOtherBranches.values().forEach(other -> borders.addAll(other.borders()));
        for (EpochRange gap : branch.held().gaps()) {
            borders.addAll(List.of(gap.baseOffset() + 1, gap.endOffset(), gap.endOffset() + 1));
        }
        if (!branch.held().isEmpty()) {
            long start = branch.held().startOffset();
            borders.addAll(List.of(start, start + 1, branch.held().endOffset() + 1));
        }
        return borders;
    }

    private void append(Optional<VoterAnswer> answer, long first, long last) {
        Optional<Known> known = answer.filter(voters -> isExamined(voters.span(), first))
            .map(voters -> new Known(voters, clusterIdsAt(first).at(first), clusterIdsAt(first).problemAt(first)));
        boolean goesOn = known.isPresent() && !spans.isEmpty() && spans.getLast().known().equals(known);
        long begin = goesOn ? spans.removeLast().first() : first;
        boolean hasFault = cluster.clusterIds().size() > 1 || !faults.subSet(begin, true, last, true).isEmpty();
        spans.add(new CheckedSpan(begin, last, known,
            known.map(then -> hasFault ? Result.FAIL : then.inForce().check().result()).orElse(Result.UNDECIDED)));
    }

    /** A checkpoint shows what was in force at its end, also where the records before it are gone. */
    private boolean isExamined(VoterSpan span, long highWatermark) {
        if (isHeld(Math.max(0, highWatermark - 1))) {
            return true;
        }
        // The high watermark before the first record can belong to an earlier epoch, whose static voters no file has.
        if (span.voters().isEmpty() && highWatermark == branch.held().startOffset() && isHeld(highWatermark)) {
            return false;
        }
        boolean recorded = span.voters().isPresent() && span.source() != VoterSource.STATIC;
        boolean levelKnown = clusterIds.at(highWatermark).level().isPresent();
        return highWatermark > 0 && (recorded || levelKnown);
    }

    /** There is one committed history, so what another branch proves also holds where this one has no records. */
    private ClusterIdSpans clusterIdsAt(long highWatermark) {
        if (isHeld(highWatermark - 1)) {
            return clusterIds;
        }
        return ofOtherBranches.keySet().stream()
            .filter(other -> other.isProven(highWatermark - 1) || other.isProven(highWatermark)).findFirst()
            .map(ofOtherBranches::get).orElse(clusterIds);
    }

    private boolean isHeld(long offset) {
        return branch.held().epochAt(offset).isPresent();
    }
}
