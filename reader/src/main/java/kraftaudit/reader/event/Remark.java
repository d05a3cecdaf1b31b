package kraftaudit.reader.event;

/**
 * Something that KRaft never writes, or that a reader must know, in bytes that are otherwise sound. Rules judge it.
 *
 * @param at       the record; for a batch, its bytes and base offset
 * @param expected what KRaft writes
 * @param found    what is there
 */
public record Remark(Kind kind, RecordAt at, String expected, String found) {
    /** What is odd. */
    public enum Kind {
        /** Attribute bits other than the control bit are set. A compressed batch has {@link #COMPRESSED} instead. */
        ATTRIBUTES,
        /** Compression types 1 to 4: readable in principle, but never written by KRaft. */
        COMPRESSED,
        /** A batch without records. */
        EMPTY_BATCH,
        /** producerId, producerEpoch or baseSequence is not -1. */
        PRODUCER,
        /** maxTimestamp differs from baseTimestamp. */
        MAX_TIMESTAMP,
        /** A record's attributes are not 0. */
        RECORD_ATTRIBUTES,
        /** A record's timestamp delta is not 0. */
        TIMESTAMP_DELTA,
        /** A record's offset delta is not its index. */
        OFFSET_DELTA,
        /** A record has headers. */
        HEADERS,
        /** A data record has a key. */
        DATA_KEY,
        /** A control record's key version is not 0, or bytes follow its key. */
        CONTROL_KEY,
        /** The version of a control record's value is above the known ones. */
        CONTROL_VERSION,
        /** Tagged fields that the schema does not know. They are skipped. */
        UNKNOWN_TAGS,
        /** A timestamp before that of the previous batch. */
        TIME_BACK,
        /** Timestamp -1. */
        TIME_NONE,
        /** A timestamp outside the years 2000 to 2199. */
        TIME_ABSURD,
        /** The base offset of the first batch is not the one in the file name. */
        FILE_NAME,
        /** A log of the Kafka 2.8 preview, with frame version 0. Its records are not decoded. */
        PREVIEW
    }
}
