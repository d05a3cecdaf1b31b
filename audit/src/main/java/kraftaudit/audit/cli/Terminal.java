package kraftaudit.audit.cli;

import java.util.Optional;
import kraftaudit.audit.print.Style;

/**
 * What stdout and stderr are connected to.
 *
 * @param colours  whether {@code --color auto} means colours
 * @param columns  width of stdout; {@link Style#WIDTH} if it is not a terminal
 * @param progress whether stderr is a terminal, so that a progress line can be redrawn
 */
public record Terminal(boolean colours, int columns, boolean progress) {
    /** Files or pipes. */
    public static final Terminal NONE = new Terminal(false, Style.WIDTH, false);

    /**
     * The terminal of this process. The launcher sets the property {@code kraftaudit.terminal} to those of {@code out} and {@code
     * err} that are terminals, and {@code kraftaudit.columns} to the width. Without the launcher Java only knows whether both
     * are.
     */
    static Terminal ofProcess() {
        String told = told();
        boolean out = told.contains("out");
        return new Terminal(out && System.getenv("NO_COLOR") == null, out ? width() : Style.WIDTH, told.contains("err"));
    }

    /** Whether the standard output of this process is a terminal. */
    static boolean isStandardOutput() {
        return told().contains("out");
    }

    private static String told() {
        return System.getProperty("kraftaudit.terminal", System.console() != null ? "out err" : "");
    }

    private static int width() {
        String told = Optional.ofNullable(System.getProperty("kraftaudit.columns"))
            .or(() -> Optional.ofNullable(System.getenv("COLUMNS"))).orElse("");
        return told.matches("[1-9][0-9]{0,4}") ? Integer.parseInt(told) : Style.WIDTH;
    }
}
