package kraftaudit.audit.print;

import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.collect.RedactedCopy;

/**
 * How a table is written.
 *
 * @param isRaw            whether text that a spreadsheet would take for a formula stays as it is
 * @param isOfRedactedCopy whether the table gets a last column that says so
 */
public record CsvForm(boolean isRaw, boolean isOfRedactedCopy) {
    /** For a table that is not about one capture. */
    public static CsvForm of(boolean isRaw) {
        return new CsvForm(isRaw, false);
    }

    public static CsvForm of(boolean isRaw, Capture capture) {
        return new CsvForm(isRaw, RedactedCopy.is(capture));
    }
}
