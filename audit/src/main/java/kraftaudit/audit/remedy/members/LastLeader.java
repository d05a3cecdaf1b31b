package kraftaudit.audit.remedy.members;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.quorum.timing.LateCommits;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.Stall;

/** The leader of the last epoch in the log, as far as a voter change has left it in an unusual state. */
record LastLeader(Analysis analysis) {
    /** A leader whose own removal is committed in time resigns before it writes for this long. */
    private static final long RESIGNS_WITHIN_MS = 2000;

    /** Its id, if it still leads and a voter change or its followers keep it from committing anything. */
    OptionalInt waiting() {
        Optional<Stall> stall = ChangeVerdicts.ongoingStall(analysis.quorum());
        boolean isSeenWaiting = ChangeVerdicts.ofMain(analysis.quorum()).filter(ChangeVerdicts::leaderStillWaits).isPresent()
            || LateCommits.of(analysis.quorum()).ongoing().isPresent();
        // With one voter, a leader never misses a majority.
        boolean neverResigns = stall.filter(one -> one.after().ids().size() == 1).isPresent();
        return id().stream().filter(id -> isSeenWaiting && mayRun(id) || neverResigns && goesOnWithoutVote(id)).findFirst();
    }

    /**
     * Whether a node went on leading after its own removal. Kafka only makes it resign if the removal is committed before the
     * request times out, or if it misses a majority of several voters.
     */
    boolean goesOnWithoutVote(int node) {
        if (!id().equals(OptionalInt.of(node)) || !mayRun(node)) {
            return false;
        }
        CaptureHistory cluster = analysis.cluster();
        Branch main = cluster.main().orElseThrow();
        Cause removal = main.state().voters().at(Long.MAX_VALUE).cause();
        int epoch = main.held().lastEpoch().orElseThrow();
        boolean steppedDown = cluster.resignations().stream().anyMatch(resignation -> resignation.epoch() == epoch);
        return removal.kind() == Cause.Kind.RECORD && removal.epoch() == epoch && !steppedDown
            && analysis.last().timestamp() - removal.timestamp() > RESIGNS_WITHIN_MS
            && Leaders.latestEpoch(cluster, main).equals(OptionalInt.of(epoch));
    }

    private OptionalInt id() {
        return analysis.cluster().main().stream().flatMap(main -> Stream.ofNullable(Leaders.all(analysis.quorum(), main)
            .get(main.held().lastEpoch().orElse(-1)))).mapToInt(Leader::id).findFirst();
    }

    private boolean mayRun(int node) {
        return !analysis.cluster().options().wasStopped(node) && !analysis.replicas().liveness(node).isKnownDown();
    }
}
