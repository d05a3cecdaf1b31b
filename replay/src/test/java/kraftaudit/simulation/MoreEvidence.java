package kraftaudit.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.StaleVoters;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.Proof;

/** Checks that all copies of a capture prove what a part of them proves: records, voters and the proven end. */
final class MoreEvidence {
    private final Simulation history;
    private final Copies capture;
    private final Figures figures;
    private final CaptureHistory whole;

    MoreEvidence(Simulation history, Copies capture, Figures figures, CaptureHistory whole) {
        this.history = history;
        this.capture = capture;
        this.figures = figures;
        this.whole = whole;
    }

    /** The parts are the capture of each time, and a random choice of copies. */
    void check(Pipe pipe, List<DirectoryScan> scans, Map<Copies, List<DirectoryScan>> byTime) {
        capture.times.forEach(time -> pipe.replay(byTime.get(time), capture.stopped()).forEach(this::compare));
        if (scans.size() > 1) {
            Random random = new Random(history.seed * 0x9E3779B97F4A7C15L + capture.taken);
            List<DirectoryScan> some = new ArrayList<>(scans);
            Collections.shuffle(some, random);
            // Copies of several times were not stopped together.
            pipe.replay(some.subList(0, 1 + random.nextInt(some.size() - 1)), capture.stopped() && capture.times.isEmpty())
                .forEach(this::compare);
        }
    }

    private void compare(CaptureHistory part) {
        figures.note("parts compared with all copies");
        lacking(part).ifPresent(what -> contradiction(part).ifPresentOrElse(why -> figures.note("part contradicted: " + why),
            () -> figures.fault(history.seed, "seed " + history.seed + ", capture " + history.captures.indexOf(capture)
                + ": only the part " + part.copies().stream().map(copy -> copy.id().label()).toList() + " proves " + what)));
    }

    private Optional<String> lacking(CaptureHistory part) {
        for (Branch branch : part.branches()) {
            for (EpochRange range : branch.held().ranges()) {
                for (long offset = range.baseOffset(); offset < range.endOffset(); offset++) {
                    if (branch.isProven(offset) && whole.status(offset, range.epoch()) != Status.PROVEN) {
                        return Optional.of("record " + offset + "@" + range.epoch() + " by "
                            + branch.proofsOf(offset).stream().map(Proof::kind).toList());
                    }
                }
            }
            for (VoterSpan span : branch.spans()) {
                for (long at : isProven(span) ? List.of(span.from(), lastProven(branch, span)) : List.<Long>of()) {
                    if (whole.branches().stream().flatMap(other -> other.spans().stream()).noneMatch(other -> isProven(other)
                        && other.from() <= at && at <= other.to() && other.voters().equals(span.voters()))) {
                        return Optional.of("voters at " + at + " from " + span.source());
                    }
                }
            }
        }
        return part.provenEnd() > whole.provenEnd() ? Optional.of("end " + part.provenEnd()) : Optional.empty();
    }

    private static boolean isProven(VoterSpan span) {
        return span.status().equals(Optional.of(Status.PROVEN));
    }

    /** The last high watermark of a span up to which the branch has no undecided record. */
    static long lastProven(Branch branch, VoterSpan span) {
        long last = span.from();
        while (last < span.to() && (branch.isProven(last) || branch.held().epochAt(last).isEmpty())) {
            last++;
        }
        return last;
    }

    private Optional<String> contradiction(CaptureHistory part) {
        if (whole.conflict()) {
            return Optional.of("proofs exclude each other");
        }
        if (new Verdict(history, capture, figures).strainedProof(part)) {
            return Optional.of("its proof was false, by an assumption that it names");
        }
        if (whole.branches().stream().anyMatch(branch -> !branch.contradictions().isEmpty())) {
            return Optional.of("a copy contradicts its own later records");
        }
        if (history.cluster.truth.isMiswritten() && part.branches().stream().flatMap(branch -> branch.spans().stream())
            .anyMatch(this::isRefuted)) {
            return Optional.of("its checkpoint has older voters than the log of another copy");
        }
        if ((history.cluster.truth.isMiswritten() || history.cluster.truth.isMisread()) && doubtsCheckpoint()) {
            return Optional.of("a node missed a voters record, and another copy contradicts the voters of a checkpoint");
        }
        if (whole.copies().stream().anyMatch(MoreEvidence::jumps) && assumes(part, Assumption.OVERLAP)) {
            return Optional.of("another copy has a voter change of several steps");
        }
        if (part.branches().stream().anyMatch(branch -> branch.proofs().stream().anyMatch(proof -> isWithheld(branch, proof)))) {
            return Optional.of("the stopped copies of the other voters lack the change that its proof takes for committed");
        }
        if (assumes(part, Assumption.ONE_BROKER_EPOCH) && branchesRepeatBrokerEpoch()) {
            return Optional.of("another branch gives a broker the same epoch");
        }
        if (history.cluster.truth.isMisread() && assumes(part, Assumption.STOPPED) && firmEnd(whole) > firmEnd(part)) {
            return Optional.of("another copy shows a commit by a leader that had missed a voters record");
        }
        return Optional.empty();
    }

    /** Across a gap, the files cannot show whether another leader gave the epoch again, or the broker only registered again. */
    private boolean branchesRepeatBrokerEpoch() {
        Map<List<Long>, Set<List<Long>>> firstRecords = new HashMap<>();
        for (Branch branch : whole.branches()) {
            Map<List<Long>, List<Long>> own = new HashMap<>();
            branch.state().events().only(Event.RegisterBroker.class).forEach(one -> own.putIfAbsent(
                List.of((long) one.brokerId(), one.brokerEpoch()), List.of(one.at().offset(), (long) one.at().epoch())));
            own.forEach((epoch, record) -> firstRecords.computeIfAbsent(epoch, any -> new HashSet<>()).add(record));
        }
        return firstRecords.values().stream().anyMatch(records -> records.size() > 1);
    }

    private static long firmEnd(CaptureHistory copies) {
        return copies.branches().stream().flatMap(branch -> branch.proofs().stream())
            .filter(proof -> proof.isFirm() && proof.kind().exposed()).mapToLong(Proof::endOffset).max().orElse(0);
    }

    private boolean isWithheld(Branch branch, Proof proof) {
        return !proof.isFirm() && new Judge(history, capture).lacksMajority(Claim.of(branch, proof));
    }

    private boolean doubtsCheckpoint() {
        return whole.branches().stream().map(Branch::state).anyMatch(state -> state.voters().steps().stream()
            .anyMatch(step -> StaleVoters.contradiction(state, step, whole.copies().stream()).isPresent()));
    }

    /** Whether the part has a proof with this assumption that all copies together do not bear out. */
    private boolean assumes(CaptureHistory part, Assumption assumption) {
        return part.branches().stream().flatMap(branch -> branch.proofs().stream())
            .anyMatch(proof -> proof.assumptions().contains(assumption)
                && whole.status(proof.endOffset() - 1, proof.epoch().orElse(-1)) != Status.PROVEN);
    }

    private static boolean jumps(CopyHistory copy) {
        List<VoterSet> sets = copy.state().events().only(Event.Voters.class).map(set -> new VoterSet(set.voters())).toList();
        return IntStream.range(1, sets.size()).anyMatch(i -> sets.get(i - 1).changeTo(sets.get(i)).steps() > 1);
    }

    private boolean isRefuted(VoterSpan span) {
        return span.assumptions().contains(Assumption.LATEST_VOTERS) && whole.main().orElseThrow().state().voters()
            .at(span.from() - 1).value().filter(set -> !set.equals(span.voters().orElseThrow())).isPresent();
    }
}
