package kraftaudit.audit.rules;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.LogEvents;
import kraftaudit.replay.quorum.evidence.Registrations;

/**
 * The input for rules about one cluster.
 *
 * @param cluster       its copies, replayed together
 * @param whole         the capture that it belongs to
 * @param lineages      every branch with the part that only it has, so that shared parts are checked only once
 * @param registrations those of the main branch
 * @param textLogs      those of the cluster's nodes
 */
public record ClusterInput(CaptureHistory cluster, CaptureInput whole, List<Own> lineages,
    Optional<Registrations> registrations, TextLogs textLogs) {
    /** Finds here what several rules need, and what takes long if a log is large. */
    public ClusterInput(CaptureHistory cluster, CaptureInput whole) {
        this(cluster, whole, cluster.branches().stream().map(branch -> new Own(branch, branch.forkOffset().orElse(-1))).toList(),
            cluster.main().map(branch -> Registrations.of(whole.analysis(cluster).quorum())), whole.textLogsOf(cluster));
    }

    /** The history of the cluster's metadata. */
    public Analysis analysis() {
        return period().whole();
    }

    /** The part of that history about which the audit reports. */
    public Analysis period() {
        return whole.analysis(cluster);
    }

    /** All checkpoints and bootstrap files, copy by copy. */
    public List<CheckpointFacts> checkpoints() {
        return cluster.copies().stream().flatMap(copy -> copy.allCheckpoints().stream()).toList();
    }

    /** Says which record key and level KIP-1262 uses. */
    public Profile profile() {
        return analysis().profile();
    }

    /**
     * A branch and the part of it that no earlier branch has.
     *
     * @param from   first offset, inclusive; -1 for the whole branch
     * @param events the records of this part, in the order of offsets
     */
    public record Own(Branch branch, long from, LogEvents events) {
        /** With the records of this part. Those of a whole branch are not copied. */
        public Own(Branch branch, long from) {
            this(branch, from, from < 0 ? branch.state().events() : new LogEvents(branch.state().events().from(from)));
        }

        /** Whether an offset is in this part. */
        public boolean has(long offset) {
            return offset >= from;
        }
    }
}
