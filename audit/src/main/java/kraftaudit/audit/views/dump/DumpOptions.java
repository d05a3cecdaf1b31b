package kraftaudit.audit.views.dump;

import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;

/**
 * What is shown, and how.
 *
 * @param format      of the output
 * @param csvRaw      whether CSV text that a spreadsheet would take for a formula is left as it is
 * @param colour      whether text is coloured
 * @param from        first offset; 0 for all
 * @param to          last offset, inclusive; {@link Long#MAX_VALUE} for all
 * @param since       first time, in milliseconds since 1970; 0 for all
 * @param until       last time, exclusive; {@link Long#MAX_VALUE} for all
 * @param epochs      only batches of these epochs; empty for all
 * @param keys        only records of these types, with keys as in {@link Schemas}; empty for all
 * @param control     whether only control records are shown
 * @param withoutNoOp whether NoOpRecords are left out
 * @param status      whether the commit status is shown
 * @param committed   whether only records that are final and committed are shown
 * @param limit       number of records after which the dump ends
 * @param hex         whether bytes are shown too
 * @param showSecrets whether possible passwords and keys are shown
 * @param schemas     record types that can be decoded, apart from those of the profile
 * @param profile     says which key ClusterIdRecord has
 */
public record DumpOptions(Format format, boolean csvRaw, boolean colour, long from, long to, long since, long until,
    Set<Integer> epochs, Set<Integer> keys, boolean control, boolean withoutNoOp, boolean status, boolean committed,
    OptionalLong limit, boolean hex, boolean showSecrets, Schemas schemas, Profile profile) {
    public DumpOptions {
        epochs = Set.copyOf(epochs);
        keys = Set.copyOf(keys);
    }

    /** The formats of the output. */
    public enum Format {
        /** For people. */
        TEXT,
        /** A row for each record, batch and region. */
        CSV,
        /** A line with a JSON object for each of these. */
        JSON
    }

    /** Whether only some times are shown. */
    boolean hasTimes() {
        return since > 0 || until < Long.MAX_VALUE;
    }

    /** Whether only some offsets or times are shown. */
    boolean hasRange() {
        return from > 0 || to < Long.MAX_VALUE || hasTimes();
    }

    /** Whether some records of a file may be left out. */
    boolean filtersRecords() {
        return hasRange() || !epochs.isEmpty() || !keys.isEmpty() || control || withoutNoOp || committed;
    }
}
