package kraftaudit.audit.views.dump;

import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;

/**
 * Which batches, records and regions of one file are shown.
 *
 * @param options     what was asked for
 * @param from        first offset
 * @param to          last offset, inclusive
 * @param position    of a byte in the file: only the batch or region that contains it is shown, and only the record that
 *                    contains it, or all records of the batch if the byte is in the batch header
 * @param everyRecord whether nothing in the file is left out, not even a batch without records
 */
record Wanted(DumpOptions options, long from, long to, OptionalLong position, boolean everyRecord) {
    private static final int NO_OP = 20;

    Wanted(DumpOptions options, long from, long to, OptionalLong position) {
        this(options, from, to, position, !options.filtersRecords() && from == 0 && to == Long.MAX_VALUE && position.isEmpty());
    }

    /** Whether records of this batch may be shown. */
    boolean batch(Batches batch) {
        return everyRecord || batch.baseOffset() <= to && batch.endOffset() > from
            && (options.epochs().isEmpty() || options.epochs().contains(batch.epoch()))
            && (!options.control() || batch.isControl())
            && (!options.hasTimes() || batch.maxTimestamp() >= options.since() && batch.baseTimestamp() < options.until())
            && (position.isEmpty() || holds(batch.batchPosition(), batch.batchLength()));
    }

    /** Whether rows of this type are shown even where no record is. */
    boolean rows(RowType type) {
        return everyRecord || options.keys().contains(type.key());
    }

    /** Whether a record of such a batch is shown, as far as its commit status does not matter. */
    boolean record(Batches record, BooleanSupplier hasNotes) {
        return everyRecord || recordOfMany(record) && isOfType(record.key(), hasNotes);
    }

    private boolean isOfType(int key, BooleanSupplier hasNotes) {
        if (options.keys().isEmpty() || options.keys().contains(key) || rows(RowType.BYTES)) {
            return true;
        }
        return rows(RowType.NOTE) && hasNotes.getAsBoolean();
    }

    private boolean recordOfMany(Batches record) {
        int key = record.key();
        return record.offset() >= from && record.offset() <= to
            && (!options.hasTimes() || record.timestamp() >= options.since() && record.timestamp() < options.until())
            && (!options.withoutNoOp() || key != NO_OP)
            && (position.isEmpty() || position.getAsLong() < record.batchPosition() + Lines.HEADER_LENGTH
            || holds(record.recordPosition(), record.length()));
    }

    /**
     * Whether damage or zeros are shown: yes, unless they are known to be outside the range.
     *
     * @param expectedOffset offset expected where they begin
     */
    boolean region(Region region, OptionalLong expectedOffset) {
        if (position.isPresent()) {
            return holds(region.position(), region.length());
        }
        if (region instanceof Damage damage && damage.baseOffset().isPresent() && damage.endOffset().isPresent()) {
            return damage.baseOffset().getAsLong() <= to && damage.endOffset().getAsLong() > from;
        }
        return expectedOffset.isEmpty() || expectedOffset.getAsLong() <= to;
    }

    private boolean holds(long first, long length) {
        return position.getAsLong() >= first && position.getAsLong() < first + length;
    }
}
