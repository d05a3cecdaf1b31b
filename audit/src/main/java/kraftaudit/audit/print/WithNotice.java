package kraftaudit.audit.print;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import kraftaudit.reader.collect.RedactedCopy;

/** A JSON document about a redacted copy. It has the fields of the document, and then the notice. */
public record WithNotice(@JsonUnwrapped Object document, String redactionNotice) {

    /** The document itself, unless it is about a redacted copy. */
    public static Object of(Object document, boolean isOfRedactedCopy) {
        return isOfRedactedCopy ? new WithNotice(document, RedactedCopy.NOTICE) : document;
    }
}
