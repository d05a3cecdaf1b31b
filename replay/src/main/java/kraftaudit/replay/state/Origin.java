package kraftaudit.replay.state;

/**
 * The record that set a value.
 *
 * @param offset     its log offset; for a checkpoint, the last offset that it covers
 * @param epoch      leader epoch of the record at that offset
 * @param timestamp  milliseconds since 1970 by the writer's clock; -1 is none
 * @param checkpoint whether only a checkpoint has the value: the record that set it is somewhere at or below the offset, in a
 *                   part of the log that is not in the capture
 */
public record Origin(long offset, int epoch, long timestamp, boolean checkpoint) {
}
