package kraftaudit.replay.copy;

/**
 * The end of a log, as an election compares it (KIP-595): the greater one wins.
 *
 * @param epoch     of the record below the end; -1 where there is none
 * @param endOffset exclusive
 */
public record Tip(int epoch, long endOffset) implements Comparable<Tip> {
    /**
     * The end of what a copy would keep at a restart: its log up to the first break, or its newest checkpoint if that is ahead of
     * the log, which Kafka then empties (KafkaRaftLog).
     */
    public static Tip of(CopyHistory copy) {
        Tip log = ofLog(copy.held());
        return copy.checkpoints().stream().filter(CheckpointFacts::startable)
            .map(checkpoint -> new Tip(checkpoint.id().epoch(), checkpoint.id().endOffset()))
            .filter(checkpoint -> checkpoint.compareTo(log) > 0).max(Tip::compareTo).orElse(log);
    }

    private static Tip ofLog(HeldOffsets log) {
        long end = Math.min(log.endOffset(), log.firstBreak().orElse(Long.MAX_VALUE));
        return new Tip(end > log.startOffset() ? log.epochAt(end - 1).orElse(-1) : -1, end);
    }

    /** Exclusive end of what a copy holds of another log: up to its first break, or to where it leaves that log. */
    public static long endOn(CopyHistory copy, HeldOffsets log) {
        return Math.min(of(copy).endOffset(), copy.held().divergence(log).orElse(Long.MAX_VALUE));
    }

    @Override
    public int compareTo(Tip other) {
        return epoch == other.epoch ? Long.compare(endOffset, other.endOffset) : Integer.compare(epoch, other.epoch);
    }
}
