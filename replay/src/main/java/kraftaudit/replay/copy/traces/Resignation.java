package kraftaudit.replay.copy.traces;

/**
 * What a leader wrote to its text log when it stopped leading. No checksum covers a text log, so no proof uses this.
 *
 * @param highWatermark its last high watermark
 */
public record Resignation(int epoch, long highWatermark) {
}
