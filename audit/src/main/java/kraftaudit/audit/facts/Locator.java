package kraftaudit.audit.facts;

import java.util.Optional;

/**
 * A place that the user can copy from one output and give to another command. It looks like {@code node1:offset=1609}, or
 * like {@code node1:00000000000000000000.log@8543} if only the file and the position are known, or like {@code node1:} for a
 * whole copy.
 *
 * @param copy     name of the copy; empty if no single copy is meant
 * @param offset   log offset; -1 if there is none
 * @param file     name of the file without its folders; empty if there is none
 * @param position in the file, in bytes; 0 if there is no file
 */
public record Locator(String copy, long offset, String file, long position) {
    private static final String OFFSET = ":offset=";

    public Locator {
        if (offset < -1 || position < 0) {
            throw new IllegalArgumentException("offset " + offset + ", position " + position);
        }
    }

    /** The place of a finding, as far as it is known. */
    public static Locator of(Where where) {
        long offset = where.byPlace() ? -1 : Math.max(-1, where.offset().orElse(-1));
        return new Locator(where.copy(), offset, where.place().map(place -> baseName(place.file())).orElse(""),
            where.place().map(place -> place.position()).orElse(0L));
    }

    private static String baseName(String file) {
        return file.substring(file.lastIndexOf('/') + 1);
    }

    /** A log offset of a copy. */
    public static Locator offset(String copy, long offset) {
        return new Locator(copy, offset, "", 0);
    }

    /**
     * Reads what {@link #text} or {@link #fileText} wrote. The name of a copy may contain colons and at signs.
     *
     * @return empty if the text is not a locator
     */
    public static Optional<Locator> parse(String text) {
        int offset = text.lastIndexOf(OFFSET);
        Optional<Long> number = offset > 0 ? number(text.substring(offset + OFFSET.length())) : Optional.empty();
        if (number.isPresent()) {
            return number.map(o -> offset(text.substring(0, offset), o));
        }
        if (text.length() > 1 && text.endsWith(":")) {
            return Optional.of(new Locator(text.substring(0, text.length() - 1), -1, "", 0));
        }
        int at = text.lastIndexOf('@');
        int colon = at < 0 ? -1 : text.lastIndexOf(':', at);
        if (colon <= 0 || colon + 1 == at) {
            return Optional.empty();
        }
        return number(text.substring(at + 1))
            .map(p -> new Locator(text.substring(0, colon), -1, text.substring(colon + 1, at), p));
    }

    /** Whether a text was meant to be a locator, although {@link #parse} refuses it. */
    public static boolean isMeant(String text) {
        return text.contains(OFFSET) || text.matches(".+:[^/:]*\\.(log|checkpoint)@[^/]*");
    }

    private static Optional<Long> number(String digits) {
        try {
            return digits.matches("[0-9]{1,19}") ? Optional.of(Long.parseLong(digits)) : Optional.empty();
        } catch (NumberFormatException beyondLong) {
            return Optional.empty();
        }
    }

    /** Whether it names no place inside a copy. */
    public boolean isEmpty() {
        return offset < 0 && file.isEmpty();
    }

    /** The form with the offset if there is one, or else with the file, or else the form for a whole copy. */
    public String text() {
        return offset >= 0 ? copy + OFFSET + offset : fileText();
    }

    /** The form with file and position, or with the offset if no file is known. */
    public String fileText() {
        if (!file.isEmpty()) {
            return copy + ":" + file + "@" + position;
        }
        return offset >= 0 ? copy + OFFSET + offset : copy + ":";
    }
}
