package kraftaudit.simulation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.proof.Proof;
import kraftaudit.written.NodeDirectory;

/**
 * A capture of a simulated history together with what really happened, for tests of other modules. Copies are named by the
 * label that the audit uses for them.
 */
public final class SimulatedCapture {
    private final Simulation history;
    private final Copies capture;
    private final Judge judge;
    private final Path folder;

    private SimulatedCapture(Simulation history, Copies capture, Path folder) {
        this.history = history;
        this.capture = capture;
        this.judge = new Judge(history, capture);
        this.folder = folder;
    }

    /** All captures of all histories whose quorum kept its promises and lost no disk without a trace. */
    public static void each(long firstSeed, long histories, Consumer<SimulatedCapture> test) {
        try (Pipe pipe = new Pipe()) {
            for (long seed = firstSeed; seed < firstSeed + histories; seed++) {
                Simulation history = new Simulation(seed, false);
                history.run();
                if (isLegal(history)) {
                    history.captures.forEach(capture ->
                        test.accept(new SimulatedCapture(history, capture, pipe.write(capture))));
                }
            }
        }
    }

    /**
     * One capture of each history that has any, with what the product makes of it. Static quorums also grow, shrink and split.
     */
    public static void eachWithResizing(long firstSeed, long histories, BiConsumer<SimulatedCapture, CaptureHistory> test) {
        try (Pipe pipe = new Pipe()) {
            for (long seed = firstSeed; seed < firstSeed + histories; seed++) {
                Simulation history = new Simulation(seed, false, true);
                history.run();
                history.cluster.any(history.captures).ifPresent(capture -> {
                    List<DirectoryScan> scans = (capture.times.isEmpty() ? List.of(capture) : capture.times).stream()
                        .flatMap(time -> pipe.read(time).stream()).toList();
                    pipe.restore(capture.times);
                    pipe.replay(scans, capture.stopped())
                        .forEach(answer -> test.accept(new SimulatedCapture(history, capture, pipe.folder), answer));
                });
            }
        }
    }

    /** All captures of histories that age by Kafka's retention rules. In every other one, a static quorum also changes. */
    public static void eachAged(long firstSeed, long histories, Consumer<SimulatedCapture> test) {
        try (Pipe pipe = new Pipe()) {
            for (long seed = firstSeed; seed < firstSeed + histories; seed++) {
                Simulation history = new Simulation(seed, false, seed % 2 == 0);
                history.cluster.ages = true;
                history.run();
                if (isLegal(history) || history.cluster.isSplit()) {
                    for (Copies capture : history.captures) {
                        test.accept(new SimulatedCapture(history, capture, withProducerSnapshots(capture, pipe.write(capture))));
                    }
                }
            }
        }
    }

    private static Path withProducerSnapshots(Copies capture, Path folder) {
        for (int i = 0; i < capture.nodes.size(); i++) {
            Path node = folder.resolve(capture.label(i));
            capture.nodes.get(i).producerSnapshot().ifPresent(name -> new NodeDirectory().inLog(name, new byte[0]).write(node));
        }
        return folder;
    }

    /** Whether retention had deleted the first segment from every copy. */
    public boolean isAged() {
        return capture.nodes.stream().allMatch(copy -> copy.log.firstBase() > 0);
    }

    /** Whether it has copies of the same nodes from several times. */
    public boolean isOfSeveralTimes() {
        return !capture.times.isEmpty();
    }

    /** Whether the copies hold two different records at one offset, both of which a leader had committed. */
    public boolean holdsSplit() {
        Map<Long, Integer> epochs = new HashMap<>();
        return capture.nodes.stream().flatMap(copy -> copy.batches().stream())
            .filter(batch -> wasReached(batch.base, batch.epoch))
            .anyMatch(batch -> epochs.computeIfAbsent(batch.base, offset -> batch.epoch) != batch.epoch);
    }

    /** A voters record in a copy, with the node ids before and after it. */
    public record HeldChange(long offset, int epoch, List<Integer> before, List<Integer> after) {
    }

    public List<HeldChange> heldChanges() {
        List<HeldChange> changes = new ArrayList<>();
        for (NodeCopy copy : capture.nodes) {
            for (Batch batch : copy.batches()) {
                if (batch.base > 0 && batch.entries.get(batch.entries.size() - 1) instanceof Entry.VoterChange change) {
                    List<Integer> after = change.voters().ids().stream().sorted().toList();
                    changes.add(new HeldChange(batch.base + batch.entries.size() - 1, batch.epoch,
                        votersOf(batch.base - 1, copy.log.lineage().epochAt(batch.base - 1)).orElse(after), after));
                }
            }
        }
        return changes;
    }

    /** Whether a majority of the voters that were committed when the capture was taken has a copy with records. */
    public boolean hasMajority() {
        Truth truth = history.cluster.truth;
        long last = committedEndThen() - 1;
        return last >= 0 && truth.votersOf(last, truth.committed().epochAt(last)).filter(voters -> capture.nodes.stream()
            .filter(copy -> voters.has(copy.node) && !copy.batches().isEmpty()).map(copy -> copy.node).distinct().count()
            >= voters.majority()).isPresent();
    }

    /** Whether the committed records of a copy put a metadata.version in force. */
    public boolean holdsLevel() {
        return capture.nodes.stream().anyMatch(copy -> setsLevel(copy.batches().stream()
            .filter(batch -> exposed(batch.base, batch.epoch)).flatMap(batch -> batch.entries.stream()).toList()));
    }

    private static boolean setsLevel(List<Entry> entries) {
        boolean inTransaction = false;
        boolean written = false;
        for (Entry entry : entries) {
            if (entry instanceof Entry.Begin || entry instanceof Entry.End || entry instanceof Entry.Abort) {
                inTransaction = entry instanceof Entry.Begin;
                written &= entry instanceof Entry.End;
            }
            written |= entry instanceof Entry.Level;
            if (written && !inTransaction) {
                return true;
            }
        }
        return false;
    }

    /** How often each thing happened in its history. */
    public Map<String, Long> happened() {
        return history.cluster.counts;
    }

    /** The ids of the voters in the log or the settings of a leader, once it had written a record. */
    public Optional<List<Integer>> votersOf(long offset, int epoch) {
        return history.cluster.truth.votersOf(offset, epoch).map(set -> set.ids().stream().sorted().toList());
    }

    /** A time, and the end of the committed log then. */
    public record Then(long time, long committedEnd) {
    }

    /** Moments of the whole history, also before and after the capture: some at even intervals, and all with a commit. */
    public List<Then> moments() {
        Truth truth = history.cluster.truth;
        return IntStream.concat(IntStream.iterate(0, at -> at <= history.cluster.step, at -> at + 97), truth.commitSteps())
            .mapToObj(step -> new Then(history.cluster.timeOf(step), truth.committedEnd(step))).toList();
    }

    /** Whether a time is before or after all copied records. */
    public boolean isOutside(long time) {
        LongSummaryStatistics copied = capture.nodes.stream().flatMap(copy -> copy.batches().stream())
            .mapToLong(batch -> batch.time).summaryStatistics();
        return time < copied.getMin() || time > copied.getMax();
    }

    /** The ids of the voters that elected the leader of an epoch. */
    public List<Integer> electorate(int epoch) {
        return history.cluster.truth.electorates.get(epoch).ids().stream().sorted().toList();
    }

    /** Whether the high watermark of any leader passed a record, before or after the capture. */
    public boolean wasReached(long offset, int epoch) {
        return history.cluster.truth.wasReached(offset, epoch);
    }

    /** The epoch of the committed record at an offset; -1 if there is none, or the quorum has several histories. */
    public int committedEpoch(long offset) {
        return hasOneHistory() ? history.cluster.truth.committed().epochAt(offset) : -1;
    }

    /** Whether the quorum never split, and no leader lost what it had committed. */
    public boolean hasOneHistory() {
        Truth truth = history.cluster.truth;
        return !history.cluster.isSplit() && truth.broken().isEmpty() && !truth.isExposedLost();
    }

    /** Whether a node wrote older voters into a checkpoint than its log held. */
    public boolean isMiswritten() {
        return history.cluster.truth.isMiswritten();
    }

    /** Why a proof is false, if it is, and the history broke an assumption without a trace. */
    public Optional<String> excuse(Branch branch, Proof proof) {
        Claim claim = Claim.of(branch, proof);
        return judge.fault(claim).flatMap(fault -> judge.excuse(claim));
    }

    /** An assumption that a proof names, and that the history broke without a trace. */
    public Optional<String> brokenAssumption(Branch branch, Proof proof) {
        return judge.excuse(Claim.of(branch, proof));
    }

    /** Why a record that was reached can seem lost, if the history has a reason that no copy shows. */
    public Optional<String> whyItSeemsLost(long offset, int epoch) {
        Voters splitOff = history.cluster.splitOff;
        boolean shown = capture.nodes.stream().anyMatch(copy -> splitOff.has(copy.node) && copy.log.lineage().has(offset, epoch)
            && copy.lists(splitOff));
        if (history.cluster.isSplit() && !shown) {
            return Optional.of("some static voters got another list, and no copy shows it");
        }
        Truth truth = history.cluster.truth;
        if (history.strained() && !history.cluster.isSplit() && !truth.isExposedLost() && !truth.isForgotten()) {
            // The copy of a new disk shows when it was formatted.
            boolean allCopied = history.cluster.nodes.stream().filter(node -> node.controller && node.generation > 1)
                .allMatch(node -> node.generation == 2 && capture.nodes.stream().anyMatch(copy -> copy.node == node));
            return allCopied ? Optional.empty() : Optional.of("a voter came back empty, and that disk was not copied");
        }
        return history.cluster.truth.isExposedLost() ? Optional.of("a single voter lost records that it had not synced")
            : judge.excuse(new Claim("", false, offset, epoch));
    }

    /** Whether the quorum kept its promises, lost no disk without a trace, and no bug of Kafka had an effect. */
    private static boolean isLegal(Simulation history) {
        Truth truth = history.cluster.truth;
        return truth.broken().isEmpty() && !truth.isExposedLost() && !history.strained() && !truth.isMisread()
            && !truth.isMiswritten() && !history.cluster.deletesQuorumState;
    }

    /**
     * Whether any copy of this history holds a voter change that was made from the set before the previous change. Kafka's
     * checks do not prevent this.
     */
    public boolean isRaced() {
        return history.captures.stream().flatMap(other -> other.nodes.stream())
                .flatMap(node -> Stream.concat(node.log.batches.stream(), node.batches().stream()))
                .anyMatch(b -> b.entries.stream().anyMatch(e -> e instanceof Entry.VoterChange change && change.raced()));
    }

    /** Whether its nodes were stopped before they were copied. */
    public boolean isStopped() {
        return capture.stopped();
    }

    /** The folder with its files. They are deleted when the next capture begins. */
    public Path folder() {
        return folder;
    }

    /** Whether it has every disk that a controller ever had, and all nodes were stopped. */
    public boolean isWholeAndStopped() {
        return capture.isWholeAndStopped();
    }

    /** Whether a copy is of a node that had come back with an empty disk. */
    public boolean hasReplacedDisk() {
        return capture.nodes.stream().anyMatch(copy -> copy.node.generation > 1);
    }

    /** Whether a node truncated its log or deleted segments while its files were being copied. */
    public boolean isOvertaken(String label) {
        return copy(label).overtaken();
    }

    /** Whether a node entered an epoch after its log was copied. */
    public boolean hasEnteredEpoch(String label) {
        return copy(label).enteredEpoch();
    }

    /** Whether a copy has a checkpoint beyond its log: it was written after the log was copied, or the log was not synced. */
    public boolean hasCheckpointAhead(String label) {
        return copy(label).checkpoints.stream().anyMatch(checkpoint -> checkpoint.end() > copy(label).log.end());
    }

    /** Whether a node downloaded a checkpoint but kept its dead branch, because that has the later epoch. */
    public boolean hasCheckpointOfOtherBranch(String label) {
        return copy(label).checkpoints.stream().anyMatch(checkpoint -> checkpoint.end() <= copy(label).log.end()
            && !lineage(label).has(checkpoint.end() - 1, checkpoint.epoch()));
    }

    /** Whether the segments of some copy are of two times, so that they do not form one log. */
    public boolean isPatched() {
        return capture.patched();
    }

    /**
     * Whether an answer is based on a proof that is false for a reason that no files show. Then what follows from it is false
     * too.
     */
    public boolean restsOnStrain(CaptureHistory answer) {
        return answer.branches().stream().anyMatch(branch -> branch.proofs().stream()
            .anyMatch(proof -> judge.fault(Claim.of(branch, proof)).isPresent()));
    }

    /** Whether a leader's high watermark had passed a record when the capture was taken. */
    public boolean exposed(long offset, int epoch) {
        return history.cluster.truth.exposed(offset, epoch, capture.taken);
    }

    /** First offset of an epoch in any copy's log. */
    public OptionalLong startOf(int epoch) {
        return capture.nodes.stream().mapToLong(n -> n.log.lineage().startOf(epoch)).filter(start -> start >= 0).findFirst();
    }

    /** Committed voters at a high watermark, from node id to directory id and endpoint. */
    public Map<Integer, String> committedVoters(long highWatermark) {
        Map<Integer, String> byId = new TreeMap<>();
        history.cluster.truth.votersBelow(highWatermark).ifPresent(set -> set.written()
                .forEach(v -> byId.put(v.id(), v.directoryId() + " " + v.endpoints().get(0))));
        return byId;
    }

    /** Exclusive end of what is committed at the end of the history. */
    public long committedEnd() {
        return history.cluster.truth.committed().end();
    }

    /** Exclusive end of what was committed when the capture was taken and remained so. */
    public long committedEndThen() {
        return Math.min(history.cluster.truth.committedEnd(capture.taken), committedEnd());
    }

    /** Exclusive end of what was committed before the first log was copied and remained so. */
    public long committedEndBefore() {
        int first = capture.nodes.stream().mapToInt(copy -> copy.begun).min().orElseThrow();
        return Math.min(history.cluster.truth.committedEnd(first - 1), committedEndThen());
    }

    /** Exclusive end of the committed records that a copy has, either in its log or as the state in a checkpoint. */
    public long heldOfCommitted(String label) {
        Lineage committed = history.cluster.truth.committed();
        long state = copy(label).checkpoints.stream().filter(c -> committed.has(c.end() - 1, c.epoch()))
            .mapToLong(Checkpoint::end).max().orElse(0);
        return Math.max(state, lineage(label).commonEnd(committed));
    }

    /** Exclusive end of the committed records that any copy has. */
    public long heldOfCommittedByAny() {
        Lineage committed = history.cluster.truth.committed();
        return capture.nodes.stream().mapToLong(
            node -> Math.max(node.log.lineage().commonEnd(committed), node.checkpoints.stream()
                .filter(c -> committed.has(c.end() - 1, c.epoch())).mapToLong(Checkpoint::end).max().orElse(0))).max().orElse(0);
    }

    /** First offset at which two copies hold different records. Only offsets count whose bytes both still have. */
    public OptionalLong parting(String label, String other) {
        Lineage one = lineage(label);
        Lineage two = lineage(other);
        long first = Math.max(one.commonEnd(two), Math.max(copy(label).log.firstBase(), copy(other).log.firstBase()));
        return first < Math.min(one.end(), two.end()) ? OptionalLong.of(first) : OptionalLong.empty();
    }

    private NodeCopy copy(String label) {
        return capture.nodes.get(Integer.parseInt(label.substring(label.indexOf('/') + 1, label.indexOf('-'))));
    }

    private Lineage lineage(String label) {
        return copy(label).log.lineage();
    }

    @Override
    public String toString() {
        return "seed " + history.seed + ", capture " + history.captures.indexOf(capture) + " (" + capture.kind + ") "
            + capture.nodes
                + " committed " + history.cluster.truth.committed();
    }
}
