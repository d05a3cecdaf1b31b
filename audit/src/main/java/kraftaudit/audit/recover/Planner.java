package kraftaudit.audit.recover;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.answers.Recovering;
import kraftaudit.audit.answers.Recovery;
import kraftaudit.audit.recover.RecoveryPlan.Addition;
import kraftaudit.audit.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.recover.RecoveryPlan.Source;
import kraftaudit.audit.rules.CheckpointWords;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Transaction;
import kraftaudit.replay.state.CheckpointComparison;

/** Makes the plan for bringing back a quorum. Reads; never writes. */
public final class Planner {
    /** How many elections a node that nobody copied may have seen. */
    private static final int EPOCH_MARGIN = 1000;
    /**
     * The most NoOp records to add, which take 240 MB. A node that is further ahead, or claims so in a damaged file, has to fetch
     * the log again in any case.
     */
    private static final long MOST_NO_OPS = 20_000_000;

    private final CaptureInput whole;
    private final CaptureHistory cluster;
    private final Request request;
    private final Recovery recovery;
    private final List<CheckpointComparison> checkpoints;
    private final CopyHistory copy;
    private final Recovery.Ranked ranked;

    private Planner(CaptureInput whole, CaptureHistory cluster, Request request) throws RecoveryRefused {
        this.whole = whole;
        this.cluster = cluster;
        this.request = request;
        this.checkpoints = checkpoints(whole, cluster);
        // The new quorum would start from a wrong state, and could lose users.
        this.recovery = Recovering.recovery(cluster, checkpoints.stream().filter(one -> !one.isEqual())
            .map(one -> one.checkpoint().copy()).collect(Collectors.toSet()));
        this.ranked = source();
        this.copy = cluster.copy(ranked.copy()).orElseThrow();
    }

    /** Makes the plan for one cluster of a capture. */
    public static RecoveryPlan plan(CaptureInput whole, CaptureHistory cluster, Request request) throws RecoveryRefused {
        return new Planner(whole, cluster, request).plan();
    }

    // ---- the source ----

    private Recovery.Ranked source() throws RecoveryRefused {
        List<Recovery.Ranked> ranking = recovery.ranking();
        if (request.from().isEmpty()) {
            return usable(recovery.best().orElseThrow(() -> RecoveryRefused.input("no copy holds a record or a checkpoint, so "
                + "there is nothing to recover from")));
        }
        String name = request.from().get();
        Optional<Recovery.Ranked> chosen = ranking.stream().filter(r -> r.copy().equals(name)).findFirst();
        return usable(chosen.orElseThrow(() -> RecoveryRefused.usage("--from: no copy is named " + name + "; there are "
            + ranking.stream().map(Recovery.Ranked::copy).sorted().collect(Collectors.joining(", ")))));
    }

    private static List<CheckpointComparison> checkpoints(CaptureInput whole, CaptureHistory cluster) {
        try {
            return CheckpointComparison.of(cluster, whole.schemas(), whole.profile());
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private static Recovery.Ranked usable(Recovery.Ranked chosen) throws RecoveryRefused {
        if (chosen.endOffset() == 0) {
            throw RecoveryRefused.usage("--from: " + chosen.copy() + " holds no record and no checkpoint");
        }
        if (chosen.missingStart().isPresent()) {
            throw RecoveryRefused.input(chosen.copy() + ": its log begins above offset 0, and no sound checkpoint of it holds "
                + "what was before; add the checkpoints of this node, or copies of other nodes");
        }
        return chosen;
    }

    // ---- the plan ----

    private RecoveryPlan plan() throws RecoveryRefused {
        KeptLog kept = KeptLog.of(copy);
        long end = kept.endOffset();
        Known known = Known.of(copy, end, cluster);
        boolean wasDynamic = kraftVersion(end) > 0;
        boolean dynamic = wasDynamic || request.dynamic();
        Source source = new Source(copy.id().name(), request.from().isPresent(), kept.lastEpoch(), end, ranked.brokenAt(),
            openFrom(end), kept.timestamp(), kept.files(),
            CheckpointWords.ofNewest(checkpoints, copy.id().name()));
        Addition addition = addition(dynamic, dynamic && !wasDynamic, kept);
        List<NewVoter> voters = new NewVoters(cluster, known, dynamic, request.newIds()).of(request.voters());
        return new RecoveryPlan(clusterId(), dynamic, source, addition,
            known.voters().stream().map(Voter::id).distinct().sorted().toList(),
            recovery.lastProven().flatMap(VoterSpan::voters).map(set -> List.copyOf(set.ids())).orElse(List.of()), voters,
            known.others(voters, cluster, end, dynamic ? addition.votersOffset() : Long.MAX_VALUE), metadataVersion(end),
            Losses.of(whole, cluster, recovery, copy, kept));
    }

    private String clusterId() throws RecoveryRefused {
        List<String> ids = copy.id().clusterId().map(List::of).orElse(cluster.clusterIds());
        if (ids.size() != 1) {
            throw RecoveryRefused.input(ids.isEmpty() ? "the cluster id is not known: add the meta.properties of any node of the "
                + "cluster"
                : "the copies name several cluster ids (" + String.join(", ", ids) + "): give the copies of one cluster");
        }
        return ids.get(0);
    }

    private Addition addition(boolean dynamic, boolean withVersion, KeptLog kept) throws RecoveryRefused {
        SeenLimits seen = SeenLimits.of(cluster);
        if (seen.epoch() > Integer.MAX_VALUE - 2 * EPOCH_MARGIN) {
            throw RecoveryRefused.input("a copy has epoch " + seen.epoch()
                + ", and the new quorum needs a higher one than Kafka can count; leave out the copy with that epoch if it is "
                + "damaged");
        }
        long end = kept.endOffset();
        long most = Math.min(MOST_NO_OPS, Long.MAX_VALUE - end - 2);
        long noOps = Math.min(most, Math.max(0, seen.end() - end) + request.margin());
        return new Addition(seen.epoch() + EPOCH_MARGIN, seen.epoch(), seen.end(), end, dynamic ? end + noOps : end, withVersion,
            request.now());
    }

    // ---- what was in force at the end of the kept log ----

    private int kraftVersion(long end) {
        return states().map(state -> state.kraftVersion().at(end - 1)).filter(Step::known).findFirst().flatMap(Step::value)
            .orElse(0);
    }

    private OptionalInt metadataVersion(long end) {
        return states().flatMap(state -> Stream.ofNullable(state.features().get(LogState.METADATA_VERSION)))
            .map(steps -> steps.at(end - 1))
            .filter(Step::known).findFirst().flatMap(Step::value).map(OptionalInt::of).orElse(OptionalInt.empty());
    }

    private OptionalLong openFrom(long end) {
        return copy.state().transactions().stream().filter(transaction -> transaction.begin().at().offset() < end)
            .filter(transaction -> transaction.end().map(at -> at.offset() >= end)
                .orElse(transaction.outcome() == Transaction.Outcome.OPEN_AT_LOG_END))
            .mapToLong(transaction -> transaction.begin().at().offset()).findFirst();
    }

    /** The copy's own state, then that of its branches, which may know more. */
    private Stream<LogState> states() {
        return Stream.concat(Stream.of(copy.state()), cluster.branches().stream()
            .filter(branch -> branch.copies().contains(copy.id().name()))
            .map(Branch::state));
    }
}
