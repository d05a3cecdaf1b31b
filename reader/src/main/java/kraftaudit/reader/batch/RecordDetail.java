package kraftaudit.reader.batch;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.event.Place;

/**
 * One record with its bytes and the meaning of each of them, or a region that is not a record. For display, never for
 * judging. All positions are positions in the file.
 *
 * @param place   the record's bytes, including its length field; for damage and zeros, the whole region
 * @param offset  log offset; in a checkpoint the offset within that file
 * @param epoch   leader epoch of its batch
 * @param timestamp milliseconds since 1970, -1 for none
 * @param control whether it is a control record
 * @param type    name of its type, or what the bytes are instead
 * @param version version of its value, if known
 * @param fields  headings and fields in the order of the bytes: batch header, record, value
 * @param bytes   the batch header and the record; only the beginning if they are long
 * @param json    the value as JSON; empty if it cannot be decoded
 * @param problem why the value cannot be decoded, a clause without a full stop
 */
public record RecordDetail(Place place, OptionalLong offset, OptionalInt epoch, long timestamp, boolean control, String type,
                           OptionalInt version, List<Field> fields, List<Bytes> bytes, String json, Optional<String> problem) {
    public RecordDetail {
        fields = List.copyOf(fields);
        bytes = List.copyOf(bytes);
    }

    /**
     * A field and its bytes.
     *
     * @param name  name, or the index of an array's element
     * @param depth 0 for a heading, more for what is below it
     * @param value value to show; empty for a heading, a structure or an array
     * @param from  position of its first byte
     * @param to    exclusive; equal to {@code from} if it has no bytes of its own
     */
    public record Field(String name, int depth, String value, long from, long to) {
    }

    /**
     * Consecutive bytes of the file.
     *
     * @param hex two lower-case digits for each byte
     */
    public record Bytes(long position, String hex) {
        /** Number of bytes. */
        public int length() {
            return hex.length() / 2;
        }
    }
}
