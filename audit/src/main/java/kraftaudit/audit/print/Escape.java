package kraftaudit.audit.print;

/** Escapes text from the log, which may hold anything, even commands to a terminal. */
public final class Escape {
    private Escape() {
    }

    /** Returns the text with control, format and line-separating characters and lone surrogates escaped. */
    public static String text(String text) {
        return isPlain(text) ? text : Quote.visible(text);
    }

    /** Whether a text has only printable ASCII characters, as nearly all do. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }
}
