package kraftaudit.simulation;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.replay.proof.Assumption;

/** Compares claims about a capture with the truth of its history, after the history has ended. */
final class Judge {
    private final Simulation history;
    private final Copies capture;

    Judge(Simulation history, Copies capture) {
        this.history = history;
        this.capture = capture;
    }

    /** What is wrong with a claim; empty if it is true. */
    Optional<String> fault(Claim claim) {
        return claim.durable() ? lost(claim) : exposed(claim) ? Optional.empty()
                : Optional.of(claim + ", but no leader had exposed it by step " + capture.taken);
    }

    boolean exposed(Claim claim) {
        return history.cluster.truth.exposed(claim.offset(), claim.epoch(), capture.taken);
    }

    boolean permanent(long offset, int epoch) {
        return capture.permanent().map(log -> log.has(offset, epoch)).orElse(true);
    }

    private Optional<String> lost(Claim claim) {
        if (!permanent(claim.offset(), claim.epoch())) {
            return Optional.of(claim + ", but elections could still lose it; permanent is " + capture.permanent().orElseThrow());
        }
        Truth truth = history.cluster.truth;
        Optional<Truth.Elected> without = truth.elections().stream()
                .filter(e -> e.step() > capture.taken && !e.log().has(claim.offset(), claim.epoch())).findFirst();
        if (without.isPresent()) {
            return Optional.of(claim + ", but the leader elected at step " + without.get() + " does not have it");
        }
        int committed = truth.committed().epochAt(claim.offset());
        return committed >= 0 && committed != claim.epoch()
            ? Optional.of(claim + ", but epoch " + committed + " was committed there") : Optional.empty();
    }

    /** What is wrong with calling a record lost; empty if it was never committed until the end of the history. */
    Optional<String> notLost(long offset, int epoch) {
        return history.cluster.truth.isCommitted(offset, epoch)
                ? Optional.of("LOST " + offset + "@" + epoch + ", but it is part of the committed log") : Optional.empty();
    }

    /**
     * Whether a false claim names an assumption that this history breaks without a trace in the files: a voter that returned
     * with an empty disk and its old id, a voters record that was queued behind another and looks like a clean step, a number
     * that two leaders assigned, unsynced bytes in a live copy.
     */
    Optional<String> excuse(Claim claim) {
        if (history.strained()) {
            return Optional.of("wiped voter under its old id");
        }
        boolean noQueue = claim.assumptions().contains(Assumption.NO_QUEUED_CHANGE);
        if (history.cluster.truth.isApart() && (noQueue && claim.durable() || !history.cluster.truth.broken().isEmpty())) {
            return Optional.of("queued voter changes left majorities that can miss each other");
        }
        if (isRefuted(claim)) {
            return Optional.empty();
        }
        if (history.cluster.truth.isMisread()
            && (claim.assumptions().contains(Assumption.LATEST_VOTERS) || !history.cluster.truth.broken().isEmpty())) {
            return Optional.of("nodes that had truncated acted on older voters than their logs held");
        }
        if (history.cluster.truth.isForgotten() && claim.assumptions().contains(Assumption.QUORUM_STATE_KEPT)) {
            return Optional.of("quorum-state deleted, which " + claim.kind() + " assumes not to happen");
        }
        if (history.cluster.truth.isForgotten() && !history.cluster.truth.broken().isEmpty()) {
            return Optional.of("deleted quorum-state broke the quorum");
        }
        if (noQueue && claim.kind().equals("LATER_CHANGE") && restsOnRace(claim)) {
            return Optional.of("voter change queued behind another, without a trace");
        }
        if (claim.assumptions().contains(Assumption.ONE_BROKER_EPOCH) && above(claim, e -> e instanceof Entry.RegisterBroker r
                && history.cluster.truth.givers(r.broker(), r.epoch()) > 1)) {
            return Optional.of("broker epoch given by two leaders, one of them stale");
        }
        if (claim.assumptions().contains(Assumption.ONE_LEVEL_RECORD) && history.cluster.truth.levelWriters() > 1
                && above(claim, e -> e instanceof Entry.Level level && level.level() >= 15 || e instanceof Entry.End)) {
            return Optional.of("level raised by two leaders, one of them stale");
        }
        if (claim.durable() && capture.nodes.stream().anyMatch(n -> n.log.lineage().has(claim.offset(), claim.epoch())
                && n.log.synced <= claim.offset() && history.lostPower(n.node, claim.offset(), n.logTaken))) {
            return Optional.of("power loss took a tail that was copied before it was synced");
        }
        return Optional.empty();
    }

    /** Whether stopped copies show that the voters record of a claim never had its majority. */
    private boolean isRefuted(Claim claim) {
        return claim.assumptions().contains(Assumption.NO_QUEUED_CHANGE) && lacksMajority(claim);
    }

    boolean lacksMajority(Claim claim) {
        if (!claim.kind().equals("LATER_CHANGE") || !capture.stopped()) {
            return false;
        }
        // The checkpoints of a node that lacks the record can show that its log is not all that it had.
        Predicate<NodeCopy> without = copy -> !copy.log.lineage().has(claim.offset(), claim.epoch())
            && copy.checkpoints.stream().allMatch(checkpoint -> checkpoint.end() <= copy.log.end());
        return history.cluster.truth.votersOf(claim.offset(), claim.epoch()).filter(set -> !set.majority(member -> {
            List<NodeCopy> own = capture.nodes.stream()
                .filter(copy -> copy.node.id == member.id() && copy.node.generation == member.generation()).toList();
            return own.isEmpty() || !own.stream().allMatch(without);
        })).isPresent();
    }

    /** Whether a copy with the record also holds a matching entry at the same offset or above. */
    private boolean above(Claim claim, Predicate<Entry> entry) {
        return capture.nodes.stream().filter(copy -> copy.holds(claim.offset(), claim.epoch()))
                .flatMap(copy -> copy.batches().stream()).filter(batch -> batch.end() > claim.offset())
                .anyMatch(batch -> batch.entries.stream().anyMatch(entry));
    }

    /** Whether a change that was queued behind another, at the claimed record or above, looks like a clean step from it. */
    private boolean restsOnRace(Claim claim) {
        for (NodeCopy copy : capture.nodes) {
            Voters before = null;
            for (Batch batch : copy.holds(claim.offset(), claim.epoch()) ? copy.batches() : List.<Batch>of()) {
                for (Entry entry : batch.entries) {
                    if (entry instanceof Entry.VoterChange change) {
                        if (change.raced() && before != null && before.oneStepTo(change.voters())) {
                            return true;
                        }
                        before = batch.end() > claim.offset() ? change.voters() : null;
                    }
                }
            }
        }
        return false;
    }
}
