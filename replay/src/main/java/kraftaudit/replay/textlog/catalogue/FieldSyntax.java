package kraftaudit.replay.textlog.catalogue;

import kraftaudit.replay.textlog.Field;

/** The characters that each field may consist of. Text with any other character is not taken for that field. */
final class FieldSyntax {
    private static final int LONGEST_NUMBER = 18;
    private static final int LONGEST_VALUE = 300;

    private FieldSyntax() {
    }

    /** The end of the longest value that begins at a position, without a full stop at its end. */
    static int end(Field field, String text, int from) {
        int end = from;
        while (end < text.length() && allows(field, text.charAt(end)) && (field == Field.TEXT || text.charAt(end) != ' ')) {
            end++;
        }
        return end > from && text.charAt(end - 1) == '.' ? end - 1 : end;
    }

    static boolean accepts(Field field, String value) {
        if (value.isEmpty() || field != Field.TEXT && value.length() > LONGEST_VALUE) {
            return false;
        }
        for (int i = 0; i < value.length(); i++) {
            if (!allows(field, value.charAt(i))) {
                return false;
            }
        }
        boolean wellFormed = value.length() <= LONGEST_NUMBER && value.lastIndexOf('-') <= 0 && !value.equals("-");
        return wellFormed || !isNumber(field);
    }

    private static boolean isNumber(Field field) {
        return switch (field) {
            case SELF, NODE, OFFSET, HIGH_WATERMARK, EPOCH, NUMBER, MILLIS, PID -> true;
            default -> false;
        };
    }

    private static boolean allows(Field field, char c) {
        boolean digit = c >= '0' && c <= '9';
        boolean word = digit || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c == '_' || c == '-';
        return switch (field) {
            case SELF, NODE, OFFSET, HIGH_WATERMARK, EPOCH, NUMBER, MILLIS, PID -> digit || c == '-';
            case CLUSTER, EXPECTED, INCARNATION, REQUEST -> word;
            case RELEASE, TOPIC, PARTITION, NAME -> word || c == '.';
            case ADDRESS -> word || "./:[]<>%".indexOf(c) >= 0;
            case PATH -> word || Character.isLetter(c) || "./\\:+ ,@~".indexOf(c) >= 0;
            case PRINCIPAL, RESOURCE -> !Character.isISOControl(c);
            case TEXT -> true;
        };
    }
}
