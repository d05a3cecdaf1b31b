package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kraftaudit.audit.answers.LogSpan;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.quorum.Committed;
import kraftaudit.replay.quorum.Proviso;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.LogEnds;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;
import kraftaudit.simulation.SimulatedCapture;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;

/**
 * Compares the answer for every high watermark of every branch, and for times before, within and after the copies, with what
 * happened. {@code -Dhistories=N -Dseed=FIRST} turns it into a campaign, which prints its counts.
 */
class WatermarkSimulationTest {
    private final List<String> faults = new ArrayList<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private ByTime clock = WatermarkSimulationTest::asAnswered;

    @Slow
    @Test
    void noAnswerIsFalse() {
        SimulatedCapture.eachWithResizing(Simulated.FIRST_SEED, Simulated.HISTORIES,
            (capture, cluster) -> check(capture, cluster, UnaryOperator.identity()));
        if (System.getProperty("histories") != null) {
            counts.forEach((what, count) -> System.out.println(count + " " + what));
        }
        assertEquals(List.of(), faults.stream().limit(20).toList(), () -> faults.size() + " captures have false answers");
        for (String tried : List.of("answers PROVEN", "answers UNPROVEN", "answers LOST", "answers only durable",
            "answers in a split", "unknown voters", "times BEFORE", "times within", "times AFTER", "answers by time PROVEN",
            "answers by time CHANGING",
            "changes in progress", "captures that begin late", "captures with static quorums grown",
            "captures with static quorums shrunk", "captures with upgrades to kraft.version 1")) {
            assertTrue(counts.containsKey(tried), () -> tried + " was not tried: " + counts);
        }
    }

    @Test
    void todaysStaticVotersForAllTimesAreCaught() {
        assertIsCaught(answer -> new VoterAnswer(answer.branch(), answer.branch().asConfigured(answer.span()), answer.below(),
            answer.exposed(), answer.rivalry(), answer.bootstrap(), answer.list(), answer.actedOn(), answer.verdict(),
            answer.nodesAreKnown(), false, answer.isUnconfirmed()));
    }

    @Slow
    @Test
    void theProofOfTheVotersRecordForAllHighWatermarksIsCaught() {
        assertIsCaught(answer -> new VoterAnswer(answer.branch(), answer.span(), answer.span().status().orElse(answer.below()),
            answer.exposed(), answer.rivalry(), answer.bootstrap(), answer.list(), answer.actedOn(), answer.verdict(),
            answer.nodesAreKnown(), false, answer.isUnconfirmed()));
    }

    @Test
    void takingDurableRecordsForAReachedHighWatermarkIsCaught() {
        assertIsCaught(answer -> new VoterAnswer(answer.branch(), answer.span(), answer.below(), answer.below() == Status.PROVEN,
            answer.rivalry(), answer.bootstrap(), answer.list(), answer.actedOn(), answer.verdict(),
            answer.nodesAreKnown(), false, answer.isUnconfirmed()));
    }

    @Test
    void theEndOfTheLogForAllLaterTimesIsCaught() {
        clock = (cluster, time) -> asAnswered(cluster,
            Math.min(time, LogSpan.of(cluster).map(span -> span.end().toEpochMilli()).orElse(time)));
        assertIsCaught(UnaryOperator.identity());
    }

    @Test
    void votersThatWereOnlyWrittenByThenAreCaught() {
        clock = (cluster, time) -> asAnswered(cluster, time).stream().map(WatermarkSimulationTest::withTheLastCandidate).toList();
        assertIsCaught(UnaryOperator.identity());
    }

    private static QuorumAnswer withTheLastCandidate(QuorumAnswer then) {
        List<List<Integer>> all = then.committed().candidates();
        Committed last = new Committed(then.certainty(), all.subList(Math.max(0, all.size() - 1), all.size()),
            then.committed().source(), then.committed().timeBasis(), then.committed().provisos(), then.committed().since());
        return new QuorumAnswer(then.asked(), then.branch(), last, then.change(), then.currentVoters(), then.leader(),
            then.highWatermark(), then.clusterIdCheck());
    }

    private static Watermarks watermarks(CaptureHistory cluster, Branch branch) {
        return Watermarks.of(QuorumEvidence.of(cluster, TextLogs.NONE, Profiles.builtIn().get(0)), branch);
    }

    private static VoterAnswer onMain(CaptureHistory cluster, long highWatermark) {
        return watermarks(cluster, cluster.main().orElseThrow()).at(highWatermark).orElseThrow();
    }

    /** The change at 27 followed before the one at 26 was committed. Two of four voters were stopped without either. */
    @Test
    void stoppedCopiesThatShowAQueuedChangeTakeItsProofAway() {
        SimulatedCapture.eachWithResizing(3307, 1, (capture, cluster) -> {
            check(capture, cluster, UnaryOperator.identity());
            assertEquals(Status.UNPROVEN, onMain(cluster, 27).reached());
        });
        assertEquals(1, counts.get("captures"));
        assertEquals(List.of(), faults);
    }

    /** The same in copies of running nodes, which can have been taken before the record arrived. */
    @Test
    void aQueuedChangeWithoutATraceIsNamedAsAnAssumption() {
        List<Assumption> named = new ArrayList<>();
        SimulatedCapture.eachWithResizing(835, 1,
            (capture, cluster) -> named.addAll(onMain(cluster, 26).assumptions(26)));
        assertEquals(List.of(Assumption.NO_QUEUED_CHANGE), named);
    }

    /** A copy ends before the fork, and has a checkpoint of the main branch that lies beyond the end of the lost one. */
    @Test
    void aCheckpointDoesNotContinueALostBranch() {
        Map.of(173146, 4L, 210940, 14L).forEach((seed, end) ->
            assertIsTrue(seed,
                cluster -> assertEquals(end, watermarks(cluster, cluster.branches().get(1)).end())));
    }

    /** Node 5 had got a list with only itself. After the capture it committed the record that voters 1, 2 and 3 had replaced. */
    @Test
    void aRecordIsNotLostWhileANodeWithOtherStaticVotersHoldsIt() {
        assertIsTrue(226453, cluster -> {
            assertEquals(Status.UNPROVEN, cluster.status(0, 1));
            assertEquals(Status.LOST, cluster.status(1, 3));
        });
    }

    /** The only proof is the name of a checkpoint that ends at 2 in epoch 4. The only log is of epoch 1. */
    @Test
    void aRowEndsWhereACheckpointWithoutALogExcludesItsRecords() {
        assertIsTrue(273017, cluster -> assertEquals(List.of(1L), watermarks(cluster, cluster.branches().get(1))
            .table().rows(OptionalLong.empty()).stream().map(VoterSpan::to).toList()));
    }

    /** The leader committed three more records in the millisecond of the last one that was copied. */
    @Test
    void theTimeOfTheLastRecordIsNotSettled() {
        assertIsTrue(105894, cluster -> assertTrue(answersAt(cluster, 1700000023900L).get(0).committed().provisos()
            .contains(Proviso.Plain.MAY_MISS_A_CHANGE)));
    }

    private void assertIsTrue(long seed, Consumer<CaptureHistory> expected) {
        counts.clear();
        SimulatedCapture.eachWithResizing(seed, 1, (capture, cluster) -> {
            check(capture, cluster, UnaryOperator.identity());
            expected.accept(cluster);
        });
        assertEquals(1, counts.get("captures"));
        assertEquals(List.of(), faults);
    }

    private void assertIsCaught(UnaryOperator<VoterAnswer> mistake) {
        for (long seed = 1; seed <= 300 && faults.isEmpty(); seed++) {
            SimulatedCapture.eachWithResizing(seed, 1, (capture, cluster) -> check(capture, cluster, mistake));
        }
        assertFalse(faults.isEmpty());
    }

    private void check(SimulatedCapture capture, CaptureHistory cluster, UnaryOperator<VoterAnswer> mistake) {
        count("captures");
        capture.happened().keySet().stream().filter(what -> what.startsWith("static") || what.startsWith("upgrades"))
            .forEach(what -> count("captures with " + what));
        cluster.main().filter(main -> main.held().startOffset() > 0).ifPresent(main -> count("captures that begin late"));
        Set<String> excuses = new TreeSet<>();
        List<String> wrong = new ArrayList<>();
        for (Branch branch : cluster.branches()) {
            Watermarks watermarks = watermarks(cluster, branch);
            NavigableSet<Long> borders = watermarks.table().borders();
            for (long h = branch.forkOffset().orElse(0) + 1; h <= watermarks.end(); h++) {
                if (!watermarks.at(h).equals(watermarks.at(borders.floor(h)))) {
                    wrong.add("the row of " + h + " is not the answer for it");
                }
                VoterAnswer answer = mistake.apply(watermarks.evenIfLost(h).orElseThrow());
                Asked asked = new Asked(capture, cluster, h, answer, watermarks.at(h).isEmpty() ? Status.LOST : answer.below());
                Stream.of(voters(asked), reach(asked), leader(asked)).flatMap(Optional::stream).forEach(fault ->
                    fault.excuse().ifPresentOrElse(excuses::add, () -> wrong.add(fault.what() + " at " + asked.highWatermark())));
            }
        }
        for (SimulatedCapture.Then then : capture.moments()) {
            for (QuorumAnswer answer : answersAt(cluster, then.time())) {
                byTime(capture, cluster, then, answer).ifPresent(fault ->
                    fault.excuse().ifPresentOrElse(excuses::add, () -> wrong.add(fault.what() + " at " + then)));
            }
        }
        excuses.forEach(excuse -> count("captures with a false answer, because " + excuse));
        wrong.stream().findFirst().ifPresent(first -> faults.add(first + ": " + capture + "\n"));
    }

    private List<QuorumAnswer> answersAt(CaptureHistory cluster, long time) {
        try {
            for (Branch main : cluster.main().stream().toList()) {
                count("times " + new LogEnds(cluster, main).outside(time).map(Enum::name).orElse("within"));
            }
            return clock.at(cluster, time);
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    private static List<QuorumAnswer> asAnswered(CaptureHistory cluster, long time) throws IOException {
        return QuorumHistory.of(Analyses.of(cluster).quorum()).atTime(time).stream()
            .filter(answer -> answer.branch().isPresent() && answer.outside().isEmpty()).toList();
    }

    private interface ByTime {
        List<QuorumAnswer> at(CaptureHistory cluster, long time) throws IOException;
    }

    /** A split quorum has no single high watermark to compare with. */
    private Optional<Fault> byTime(SimulatedCapture capture, CaptureHistory cluster, SimulatedCapture.Then then,
        QuorumAnswer answer) {
        if (capture.isOutside(then.time())) {
            return Optional.of(new Fault("an answer outside the copies", Optional.empty()));
        }
        count("answers by time " + answer.certainty());
        boolean isClaim = Set.of(Certainty.PROVEN, Certainty.COMMITTED, Certainty.CHANGING, Certainty.UNDECIDED)
            .contains(answer.certainty());
        if (!isClaim || answer.committed().provisos().contains(Proviso.Plain.MAY_MISS_A_CHANGE) || !capture.hasOneHistory()) {
            return Optional.empty();
        }
        long last = Math.max(0, then.committedEnd() - 1);
        Optional<List<Integer>> truth = capture.votersOf(last, capture.committedEpoch(last));
        QuorumAnswer.HighWatermark range = answer.highWatermark();
        List<List<Integer>> candidates = answer.committed().candidates();
        boolean inBounds = range.atLeast() <= then.committedEnd() && then.committedEnd() <= range.atMost();
        if (inBounds && (truth.isEmpty() || candidates.contains(truth.get()) || candidates.contains(List.<Integer>of()))) {
            return Optional.empty();
        }
        Optional<String> excuse = anyFalseProof(capture, cluster);
        if (inBounds && capture.isMiswritten()
            && answer.committed().source().orElseThrow().span().assumptions().contains(Assumption.LATEST_VOTERS)) {
            excuse = Optional.of("a node wrote older voters into its checkpoint");
        }
        // Such a proof can have become true by the time of the capture.
        Branch branch = answer.branch().orElseThrow();
        Optional<String> early = branch.proofs().stream()
            .filter(proof -> proof.endOffset() == range.atLeast() && proof.endOffset() > then.committedEnd())
            .flatMap(proof -> capture.brokenAssumption(branch, proof).stream()).findFirst();
        return Optional.of(new Fault("voters " + AnswerWords.withReason(answer) + " " + AnswerWords.range(range) + ", not "
            + truth,
            excuse.or(() -> early)));
    }

    /** Any false proof can exclude a record, or contradict a true one. */
    private static Optional<String> anyFalseProof(SimulatedCapture capture, CaptureHistory cluster) {
        return cluster.branches().stream().flatMap(branch -> branch.proofs().stream()
            .flatMap(proof -> capture.excuse(branch, proof).stream())).findFirst();
    }

    /** @param below LOST if the number is said not to have been a high watermark */
    private record Asked(SimulatedCapture capture, CaptureHistory cluster, long highWatermark, VoterAnswer answer, Status below) {
        /** Of the record below the high watermark; -1 if no copy holds it. */
        int epoch() {
            return answer.branch().held().epochAt(highWatermark - 1).orElse(-1);
        }
    }

    /** @param excuse an assumption that the product states, and that this history broke */
    private record Fault(String what, Optional<String> excuse) {
    }

    private Optional<Fault> voters(Asked asked) {
        VoterAnswer answer = asked.answer();
        long offset = asked.highWatermark() - 1;
        boolean committed = asked.epoch() < 0 && answer.below() == Status.PROVEN;
        Optional<List<Integer>> truth = asked.capture().votersOf(offset,
            committed ? asked.capture().committedEpoch(offset) : asked.epoch());
        if (answer.ids().isEmpty()) {
            count("unknown voters");
        }
        if (answer.ids().isEmpty() || truth.isEmpty() || truth.equals(answer.ids())) {
            return Optional.empty();
        }
        Optional<String> excuse = Optional.empty();
        if (answer.assumed()) {
            excuse = Optional.of("the static voters were changed after an election that no copy holds");
        } else if (asked.capture().isMiswritten() && answer.span().assumptions().contains(Assumption.LATEST_VOTERS)) {
            excuse = Optional.of("a node wrote older voters into its checkpoint");
        }
        return Optional.of(new Fault("voters " + answer.ids().get() + ", not " + truth.get(), excuse));
    }

    /** A record that can no longer be lost need not have been reached, but no other one is committed in its place. */
    private Optional<Fault> reach(Asked asked) {
        VoterAnswer answer = asked.answer();
        SimulatedCapture capture = asked.capture();
        long offset = asked.highWatermark() - 1;
        count("answers " + (answer.isOnlyDurable() ? "only durable" : asked.below()));
        if (answer.disputed()) {
            count("answers in a split");
        }
        boolean reached = capture.wasReached(offset, asked.epoch());
        boolean durable = !answer.exposed() && capture.committedEpoch(offset) < 0;
        boolean wrong = switch (asked.below()) {
            case PROVEN -> asked.epoch() >= 0 && !reached && !durable;
            case LOST -> reached;
            case UNPROVEN -> false;
        };
        if (!wrong && (!answer.disputed() || !capture.hasOneHistory())) {
            return Optional.empty();
        }
        if (wrong && asked.below() == Status.PROVEN) {
            return Optional.of(new Fault("PROVEN", falseProof(asked)));
        }
        Optional<String> excuse = anyFalseProof(capture, asked.cluster());
        return Optional.of(wrong ? new Fault("LOST", excuse.or(() -> capture.whyItSeemsLost(offset, asked.epoch())))
            : new Fault("a split", excuse));
    }

    /** The false proof must cover the record. Unless it is firm, the answer must name what it assumes. */
    private static Optional<String> falseProof(Asked asked) {
        boolean named = !asked.answer().assumptions(asked.highWatermark()).isEmpty();
        return asked.cluster().branches().stream().flatMap(branch -> branch.proofs().stream()
            .filter(proof -> proof.endOffset() >= asked.highWatermark() && (named || proof.isFirm()))
            .flatMap(proof -> asked.capture().excuse(branch, proof).stream())).findFirst();
    }

    private Optional<Fault> leader(Asked asked) {
        VoterAnswer answer = asked.answer();
        long h = asked.highWatermark();
        Optional<List<Integer>> appended = answer.appended(h);
        appended.ifPresent(ids -> count("changes in progress"));
        answer.actedOn().ifPresent(ids -> count("answers of a leader that missed voters"));
        if (appended.isPresent() && !appended.equals(asked.capture().votersOf(answer.lastAppended(h), asked.epoch()))) {
            return Optional.of(new Fault("appended voters " + appended.get(), Optional.empty()));
        }
        return answer.actedOn().filter(ids -> !ids.equals(asked.capture().electorate(asked.epoch())))
            .map(ids -> new Fault("elected by " + ids, Optional.empty()));
    }

    private void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
