package kraftaudit.audit.facts.copies;

import java.util.List;
import java.util.OptionalInt;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.English;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;

/** Finds the copies of a voter, and how far copies go. */
public final class Copies {
    private Copies() {
    }

    /** The current copies of a voter: its node id and, where the voter has one, its directory id. */
    public static List<CopyHistory> of(CaptureHistory history, Voter voter) {
        return history.series().copiesOf(voter);
    }

    /** Such as {@code controllers 1 and 4}. The copies keep their own names if a node has several, or is not known. */
    public static String owners(Analysis analysis, List<String> copies) {
        List<CopyHistory> all = analysis.cluster().copies();
        List<Integer> ids = all.stream().filter(copy -> copies.contains(copy.id().name()))
            .flatMapToInt(copy -> copy.id().nodeId().stream())
            .filter(id -> all.stream().filter(copy -> copy.id().nodeId().equals(OptionalInt.of(id))).count() == 1)
            .sorted().boxed().toList();
        return ids.size() == copies.size() ? Nodes.of(analysis).name(ids) : English.and(copies);
    }

    /**
     * The end of a log, as an election compares it (KIP-595): the greater one wins.
     *
     * @param epoch     of the record below the end; -1 where there is none
     * @param endOffset exclusive
     */
    public record Tip(int epoch, long endOffset) implements Comparable<Tip> {
        @Override
        public int compareTo(Tip other) {
            return epoch == other.epoch ? Long.compare(endOffset, other.endOffset) : Integer.compare(epoch, other.epoch);
        }
    }

    /**
     * The end of what a copy would keep at a restart: its log up to the first break, or its newest checkpoint if that is ahead of
     * the log, which Kafka then empties (KafkaRaftLog).
     */
    public static Tip tip(CopyHistory copy) {
        Tip log = logTip(copy);
        return copy.checkpoints().stream().filter(CheckpointFacts::startable)
            .map(c -> new Tip(c.id().epoch(), c.id().endOffset()))
            .filter(checkpoint -> checkpoint.compareTo(log) > 0).max(Tip::compareTo).orElse(log);
    }

    private static Tip logTip(CopyHistory copy) {
        long end = soundEnd(copy.held());
        return new Tip(end > copy.held().startOffset() ? copy.held().epochAt(end - 1).orElse(-1) : -1, end);
    }

    /** Exclusive end of what a copy holds of a branch: up to its first break or where it leaves the branch. */
    public static long endOn(CopyHistory copy, Branch branch) {
        return Math.min(tip(copy).endOffset(), copy.held().divergence(branch.held()).orElse(Long.MAX_VALUE));
    }

    /** Exclusive end of a log up to its first break. */
    static long soundEnd(HeldOffsets line) {
        return Math.min(line.endOffset(), line.firstBreak().orElse(Long.MAX_VALUE));
    }
}
