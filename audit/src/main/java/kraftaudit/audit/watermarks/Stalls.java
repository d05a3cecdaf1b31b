package kraftaudit.audit.watermarks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Resignation;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.traces.EmptiedVoters;

/**
 * Decides which voter changes of the main branch have stalled. A record that can no longer be lost need not be committed: that
 * takes a majority of the new voters. Two kinds of evidence show that a change did not get one:
 *
 * <ul>
 * <li>So many new voters were stopped without the record that the others are no majority. The stall is then ongoing.
 * <li>The leader that wrote the record logged a last high watermark that does not include it. The stall then lasted at least
 *     until the next election.
 * </ul>
 *
 * <p>A proof that a leader had committed the record by then overrules both.
 */
public final class Stalls {
    private final CaptureHistory cluster;
    private final Branch main;

    private Stalls(CaptureHistory cluster, Branch main) {
        this.cluster = cluster;
        this.main = main;
    }

    /** All stalls, in the order of the log. */
    public static List<Stall> of(CaptureHistory cluster) {
        return cluster.main().map(main -> new Stalls(cluster, main).all()).orElse(List.of());
    }

    /** The change that keeps the present high watermark from moving. */
    public static Optional<Stall> ongoing(CaptureHistory cluster) {
        return cluster.main().flatMap(main -> new Stalls(cluster, main).ongoing());
    }

    /** The high watermark of the main branch if all records below an offset are final: an ongoing stall keeps it lower. */
    public static long limit(CaptureHistory cluster, long finalEnd) {
        return limit(ongoing(cluster).stream().toList(), finalEnd);
    }

    /** The same for a caller that has the stalls already. */
    public static long limit(List<Stall> stalls, long finalEnd) {
        return stalls.stream().filter(Stall::isOngoing).mapToLong(Stall::highWatermark).reduce(finalEnd, Math::min);
    }

    /** The highest high watermark that any leader can have reached on a branch. Only stopped voters limit it. */
    public static long highestPossible(CaptureHistory cluster, Branch branch) {
        return branch.isMain() ? new Stalls(cluster, branch).highestPossible() : Long.MAX_VALUE;
    }

    private List<Stall> all() {
        Optional<Stall> ongoing = ongoing();
        List<Stall> stalls = new ArrayList<>();
        for (Resignation resignation : cluster.resignations()) {
            logged(resignation).filter(stall -> ongoing.stream().noneMatch(last -> last.covers(stall.record().offset() + 1)))
                .ifPresent(stalls::add);
        }
        ongoing.ifPresent(stalls::add);
        stalls.sort(Comparator.comparingLong(stall -> stall.record().offset()));
        return List.copyOf(stalls);
    }

    // ---- what stopped copies show ----

    private Optional<Stall> ongoing() {
        if (main.state().voters().within(reached(), Long.MAX_VALUE).isEmpty()) {
            return Optional.empty();
        }
        long highWatermark = highestPossible();
        return firstChangeFrom(highWatermark).map(change -> {
            List<Integer> lacking = change.value().orElseThrow().voters().stream()
                .filter(voter -> mostHeldBy(voter, change.cause().timestamp()) <= change.offset()).map(Voter::id).toList();
            return stall(change, highWatermark, lacking, Optional.empty(), Optional.empty());
        });
    }

    /** The high watermark that a leader is proven to have reached, or has logged. */
    private long reached() {
        boolean isCheckpointAhead = cluster.provenEnd() > main.provenEnd();
        long proven = isCheckpointAhead ? cluster.provenEnd() : main.exposedEnd();
        return cluster.resignations().stream().mapToLong(Resignation::highWatermark).reduce(proven, Math::max);
    }

    /** The voters of a span can commit its records and all earlier ones, as far as a majority of them holds these. */
    private long highestPossible() {
        long highest = reached();
        for (VoterSpan span : main.spans()) {
            if (span.to() > highest) {
                long since = span.record().map(Cause::timestamp).orElseGet(this::firstTimestamp);
                long held = span.voters().map(voters -> mostHeldByMajority(voters, since)).orElse(Long.MAX_VALUE);
                highest = Math.max(highest, Math.min(span.to(), held));
            }
        }
        return highest;
    }

    private long mostHeldByMajority(VoterSet voters, long since) {
        long[] ascending = voters.voters().stream().mapToLong(voter -> mostHeldBy(voter, since)).sorted().toArray();
        return ascending.length == 0 ? Long.MAX_VALUE : ascending[ascending.length - voters.majority()];
    }

    /** The most that a voter can have acknowledged since a time. If it was formatted after that, its copy does not show it. */
    private long mostHeldBy(Voter voter, long since) {
        boolean wasFormatted = cluster.series().copiesOf(voter).stream().anyMatch(copy -> EmptiedVoters.formatted(copy) > since);
        return wasFormatted ? Long.MAX_VALUE : cluster.lacksFrom(voter).orElse(Long.MAX_VALUE);
    }

    /** Static voters have no record. */
    private long firstTimestamp() {
        return cluster.copies().stream().flatMap(copy -> copy.epochs().stream()).mapToLong(EpochSpan::firstTimestamp).min()
            .orElse(-1);
    }

    // ---- what a leader's text log shows ----

    private Optional<Stall> logged(Resignation resignation) {
        long epochEnd = main.held().endOfEpoch(resignation.epoch(), Long.MAX_VALUE - 1);
        Optional<RecordAt> nextElection = main.state().events().from(epochEnd).stream().findFirst()
            .map(LogState.Sourced::event).filter(Event.LeaderChange.class::isInstance).map(Event::at)
            .filter(at -> at.offset() == epochEnd);
        if (nextElection.isEmpty() && epochEnd < main.held().endOffset()) {
            // The next election is missing, so the end of the stall is unknown.
            return Optional.empty();
        }
        return firstChangeFrom(resignation.highWatermark()).filter(change -> change.cause().epoch() == resignation.epoch())
            .filter(change -> !isExposedBefore(change.offset(), epochEnd))
            .map(change -> stall(change, resignation.highWatermark(), resignation.silentVoters(),
                Optional.of(resignation.line()), nextElection));
    }

    private boolean isExposedBefore(long offset, long epochEnd) {
        return main.proofsOf(offset).stream().anyMatch(proof -> proof.kind().exposed() && proof.shownAt() < epochEnd);
    }

    // ---- both ----

    /** The first voters of a cluster are no change, and neither is a record that follows a gap or was lost. */
    private Optional<Step<VoterSet>> firstChangeFrom(long offset) {
        return main.state().voters().within(offset, Long.MAX_VALUE).stream().findFirst()
            .filter(step -> step.cause().kind() == Cause.Kind.RECORD)
            .filter(step -> cluster.status(step.offset(), step.cause().epoch()) != Status.LOST)
            .filter(step -> before(step).value().isPresent() && before(step).cause().kind() != Cause.Kind.ZERO_CHECKPOINT);
    }

    private Step<VoterSet> before(Step<VoterSet> change) {
        return main.state().voters().at(change.offset() - 1);
    }

    private Stall stall(Step<VoterSet> change, long highWatermark, List<Integer> waitsFor, Optional<String> line,
        Optional<RecordAt> nextElection) {
        VoterSet before = before(change).value().orElseThrow();
        long oldVotersWithIt = before.voters().stream().filter(voter -> !waitsFor.contains(voter.id()) && holds(voter, change))
            .count();
        boolean tookMajority = !waitsFor.isEmpty() && oldVotersWithIt >= before.majority();
        return new Stall(change.cause(), before, change.value().orElseThrow(), highWatermark, waitsFor,
            main.isProven(change.offset()), tookMajority, line, nextElection);
    }

    private boolean holds(Voter voter, Step<VoterSet> change) {
        return cluster.copies().stream().filter(copy -> copy.id().nodeId().equals(OptionalInt.of(voter.id())))
            .anyMatch(copy -> copy.held().epochAt(change.offset()).equals(OptionalInt.of(change.cause().epoch())));
    }
}
