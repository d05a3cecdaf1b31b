package kraftaudit.audit.print;

/**
 * How a page is laid out.
 *
 * @param colour whether to use the colours of a terminal
 * @param width  in columns, from {@value #LEAST} to {@value #MOST}; tables do not read well beyond these limits
 */
public record Style(boolean colour, int width) {
    /** The width in columns if nothing says otherwise. */
    public static final int WIDTH = 100;
    /** No colours, {@value #WIDTH} columns: for files and pipes. */
    public static final Style PLAIN = new Style(false, WIDTH);
    private static final int LEAST = 72;
    private static final int MOST = 180;

    public Style {
        width = Math.max(LEAST, Math.min(MOST, width));
    }
}
