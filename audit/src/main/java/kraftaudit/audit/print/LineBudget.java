package kraftaudit.audit.print;

/** The lines that the texts of page one may take beyond their usual limits, so that a sentence is only cut on a full page. */
public final class LineBudget {
    /** The page has at least this much room to spare, which it otherwise gives to the history. */
    private int spare = 12;

    /** Other scripts than Latin take twice the room. */
    public static int width(String text) {
        return text.codePoints().map(letter -> letter < 0x250 ? 1 : 2).sum();
    }

    /** @param letters how many are sure to fit on a line */
    public int linesFor(String text, int usual, int letters) {
        int more = Math.min(spare, Math.max(0, (width(text) + letters - 1) / letters - usual));
        spare -= more;
        return usual + more;
    }
}
