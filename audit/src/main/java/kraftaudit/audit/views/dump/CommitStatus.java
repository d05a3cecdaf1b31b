package kraftaudit.audit.views.dump;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.capture.LogDirectory;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.HighWatermarks;

/**
 * Finds the commit status of one record after another. {@link CaptureHistory#status} looks through all branches and proofs.
 * Between the offsets where one of these begins or ends, all records of an epoch have the same status, so it is asked only
 * once for each such range. Not thread-safe.
 */
final class CommitStatus {
    private final CaptureHistory cluster;
    private final long[] borders;
    /** How far each branch is known to be committed; empty unless that was asked for. */
    private final Map<Branch, Long> committedEnds;
    private long from;
    private long to;
    private int epoch;
    private Status status = Status.UNPROVEN;

    private CommitStatus(CaptureHistory cluster, long[] borders, Map<Branch, Long> committedEnds) {
        this.committedEnds = committedEnds;
        this.cluster = cluster;
        this.borders = borders;
    }

    /** The clusters of a capture, by the directories of their copies. */
    static final class Copies {
        private final Map<LogDirectory, CaptureHistory> clusters = new HashMap<>();
        private final Map<CaptureHistory, long[]> borders = new HashMap<>();
        private final Map<CaptureHistory, Map<Branch, Long>> committedEnds = new HashMap<>();

        void add(Analysis analysis, boolean withCommittedEnds) {
            CaptureHistory cluster = analysis.cluster();
            committedEnds.put(cluster, cluster.branches().stream().filter(branch -> withCommittedEnds).collect(Collectors.toMap(
                branch -> branch, branch -> new HighWatermarks(analysis.quorum(), branch).present().atLeast())));
            for (CopyHistory copy : cluster.copies()) {
                clusters.put(copy.scan().directory(), cluster);
            }
            borders.put(cluster, borders(cluster));
        }

        /** Empty for a directory without a copy of a log. */
        Optional<CommitStatus> of(LogDirectory directory) {
            CaptureHistory cluster = clusters.get(directory);
            return Optional.ofNullable(cluster)
                .map(known -> new CommitStatus(known, borders.get(known), committedEnds.get(known)));
        }
    }

    private static long[] borders(CaptureHistory cluster) {
        TreeSet<Long> found = new TreeSet<>();
        for (Branch branch : cluster.branches()) {
            for (EpochRange range : branch.held().ranges()) {
                found.add(range.baseOffset());
                found.add(range.endOffset());
            }
            for (Proof proof : branch.proofs()) {
                found.add(proof.endOffset() - 1);
                found.add(proof.endOffset());
            }
        }
        return found.stream().mapToLong(Long::longValue).toArray();
    }

    /** Whether a leader's high watermark is known to have passed a record. It can be final without that. */
    boolean isCommitted(long offset, int ofEpoch) {
        for (Map.Entry<Branch, Long> end : committedEnds.entrySet()) {
            if (offset < end.getValue() && end.getKey().held().epochAt(offset).orElse(-1) == ofEpoch) {
                return true;
            }
        }
        return false;
    }

    Status of(long offset, int ofEpoch) {
        if (offset < from || offset >= to || ofEpoch != epoch) {
            int found = java.util.Arrays.binarySearch(borders, offset);
            int next = found >= 0 ? found + 1 : -1 - found;
            from = next == 0 ? 0 : borders[next - 1];
            to = next == borders.length ? Long.MAX_VALUE : borders[next];
            epoch = ofEpoch;
            status = cluster.status(offset, ofEpoch);
        }
        return status;
    }
}
