package kraftaudit.audit.casefile;

import java.util.function.UnaryOperator;
import kraftaudit.reader.collect.RedactedCopy;

/** Puts the notice of a redacted copy into documents that programs read. Nothing else in them changes. */
public final class RedactionNotice {
    private static final String JSON_END = "\n}\n";
    private static final String SVG_END = "</svg>\n";
    /** Each of a million rows repeats it, so it is short. */
    private static final String IN_ROW = "redacted copy";

    private RedactionNotice() {
    }

    /** A JSON document gets a last field, and so does each line of JSON Lines. A picture gets a line above its title. */
    public static String in(String document) {
        if (document.startsWith("{\n") && document.endsWith(JSON_END)) {
            return before(JSON_END, document, ",\n  \"redactionNotice\" : \"" + RedactedCopy.NOTICE + "\"");
        }
        if (document.startsWith("{\"")) {
            return document.replace("}\n", ",\"redactionNotice\":\"" + IN_ROW + "\"}\n");
        }
        if (document.endsWith(SVG_END)) {
            return before(SVG_END, document, "<text x=\"12\" y=\"11\" font-size=\"10\" fill=\"#d9480f\">" + RedactedCopy.NOTICE
                + "</text>\n");
        }
        return document;
    }

    private static String before(String end, String document, String addition) {
        return document.substring(0, document.length() - end.length()) + addition + end;
    }

    /** Adds a last column to one CSV table, which can come in several parts of whole rows. */
    public static final class Column implements UnaryOperator<String> {
        private String cell = "redaction_notice";

        @Override
        public String apply(String rows) {
            StringBuilder marked = new StringBuilder();
            boolean isQuoted = false;
            for (char next : rows.toCharArray()) {
                isQuoted ^= next == '"';
                if (next == '\r' && !isQuoted) {
                    marked.append(',').append(cell);
                    cell = IN_ROW;
                }
                marked.append(next);
            }
            return marked.toString();
        }
    }
}
