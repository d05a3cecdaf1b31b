package kraftaudit.replay.quorum.watermark;

import java.util.OptionalLong;

/**
 * The leader of an epoch, and what names it.
 *
 * @param offset of its LeaderChange record; empty if only a quorum-state or a text log names it
 * @param copy   name of the copy that shows it; empty for a text log
 */
public record Leader(int id, int epoch, OptionalLong offset, String copy) {
}
