package kraftaudit.audit.views.timeline.drawing;

import java.util.stream.IntStream;

/** How wide a text is, roughly enough to decide whether it fits. The result does not depend on the fonts of the machine. */
public final class Widths {
    private static final String NARROW = " .,:;'|!iljtfrI()[]{}·-/";
    private static final String WIDE = "mwMW@%…";
    private static final double[] OF_ASCII = IntStream.range(0, 128).mapToDouble(Widths::of).toArray();

    private Widths() {
    }

    /** Pixels of a text in a plain sans-serif font of this size. */
    public static double of(String text, double size) {
        double width = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            width += c < OF_ASCII.length ? OF_ASCII[c] : of(c);
        }
        return width * size;
    }

    private static double of(int c) {
        return NARROW.indexOf(c) >= 0 ? 0.35 : WIDE.indexOf(c) >= 0 ? 0.95 : Character.isUpperCase(c) || c > 0x2000 ? 0.72 : 0.58;
    }

    /** As many of the first words as fit, with an ellipsis; empty if the first one does not. */
    static String wholeWords(String text, double size, double width) {
        int end = text.lastIndexOf(' ');
        while (end > 0 && of(text.substring(0, end) + " …", size) > width) {
            end = text.lastIndexOf(' ', end - 1);
        }
        return end <= 0 ? "" : text.substring(0, end) + " …";
    }

    /** As much of a text as fits, with an ellipsis if it was cut; empty if not even three characters fit. */
    public static String fitted(String text, double size, double width) {
        if (of(text, size) <= width) {
            return text;
        }
        int end = text.length() - 1;
        while (end > 2 && of(text.substring(0, end) + "…", size) > width) {
            end--;
        }
        return end <= 2 ? "" : text.substring(0, end).stripTrailing() + "…";
    }
}
