package kraftaudit.replay.quorum.watermark;

import java.util.OptionalLong;
import kraftaudit.reader.event.Place;

/**
 * The leader of an epoch, and what names it.
 *
 * @param offset    of its LeaderChange record; empty if only a quorum-state or a text log names it
 * @param timestamp of that record; -1 if there is none
 * @param copy      name of the copy that shows it; empty for a text log
 */
public record Leader(int id, int epoch, OptionalLong offset, long timestamp, String copy, Place place) {
}
