package kraftaudit.replay.proof;

import java.util.OptionalLong;
import kraftaudit.reader.event.Place;

/**
 * Where a proof comes from.
 *
 * @param copy   name of the copy
 * @param place  file and bytes
 * @param offset log offset of the record, or the last offset of a log; empty for anything else
 */
public record Evidence(String copy, Place place, OptionalLong offset) {
}
