package kraftaudit.gui.text;

/** Finds text in any letter case. It creates no strings, because a search can go through a million labels. */
public final class AnyCase {
    private static final char LAST_ASCII = 127;

    private AnyCase() {
    }

    public static boolean contains(String text, String part) {
        if (part.isEmpty()) {
            return true;
        }
        char upper = Character.toUpperCase(part.charAt(0));
        char lower = Character.toLowerCase(upper);
        for (int i = 0; i <= text.length() - part.length(); i++) {
            char first = text.charAt(i);
            // Outside ASCII, a letter can have more than two forms.
            boolean mayStartHere = first == lower || first == upper || first > LAST_ASCII;
            if (mayStartHere && text.regionMatches(true, i, part, 0, part.length())) {
                return true;
            }
        }
        return false;
    }
}
