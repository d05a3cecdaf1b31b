package kraftaudit.replay.copy;

/** Offsets {@code [baseOffset, endOffset)} that a log holds in one epoch. */
public record EpochRange(long baseOffset, long endOffset, int epoch) {
}
