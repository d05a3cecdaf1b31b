package kraftaudit.audit.rules.original;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.stored.RedactionMarks;

/**
 * A control that the original did not pass, for a reason that its redacted copy cannot show. It is stored as one line of
 * {@link RedactionMarks#SUMMARY}, whose wording is therefore fixed.
 *
 * @param id        empty if the line is damaged
 * @param hasFailed false if the control was only incomplete
 */
public record OriginalControl(String id, boolean hasFailed, String sentence) {
    private static final String MARK = "Not shown by this copy: ";
    private static final String SENTENCE = "For the original, the control %s was %s.";
    private static final Pattern STORED = Pattern.compile(SENTENCE.formatted("(\\S+)", "(\\w+)"));
    private static final String FAILED = "FAIL";

    /** It leaves out the details, which can have a length or a checksum of the original. */
    public static String line(String id, boolean hasFailed) {
        return MARK + SENTENCE.formatted(id, hasFailed ? FAILED : "INCOMPLETE");
    }

    /** Empty unless the files are a redacted copy. */
    public static List<OriginalControl> in(Capture capture) {
        return RedactedCopy.summary(capture).map(RedactionMarks::lines).orElse(List.of()).stream()
            .filter(line -> line.startsWith(MARK)).map(line -> read(line.substring(MARK.length()))).toList();
    }

    private static OriginalControl read(String sentence) {
        Matcher parts = STORED.matcher(sentence);
        if (!parts.lookingAt()) {
            return new OriginalControl("", false, sentence);
        }
        return new OriginalControl(parts.group(1), parts.group(2).equals(FAILED), sentence);
    }
}
