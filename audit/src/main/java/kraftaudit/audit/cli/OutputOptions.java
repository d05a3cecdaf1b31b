package kraftaudit.audit.cli;

import java.time.ZoneId;
import java.util.Locale;
import kraftaudit.audit.cli.shell.ZoneOption;
import kraftaudit.audit.print.Style;
import picocli.CommandLine.Option;

/** The output options of every command. */
final class OutputOptions {
    /** When to use colours. */
    enum Colour {
        AUTO, ALWAYS, NEVER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A command that has these options. */
    interface Has {
        OutputOptions output();
    }

    @Option(names = "--csv-raw", description = "CSV: leave text as it is, even if a spreadsheet would take it for a formula "
        + "or split it at a semicolon")
    private boolean csvRaw;

    @Option(names = "--color", paramLabel = "WHEN", defaultValue = "auto",
        description = "${COMPLETION-CANDIDATES}; auto uses colours on a terminal, unless NO_COLOR is set")
    private Colour colour = Colour.AUTO;

    @Option(names = ZoneOption.NAME, paramLabel = "ZONE", converter = ZoneOption.class,
        description = "read and show times in this zone, such as Europe/Berlin, +01:00 or local; only text shows it, other "
            + "formats and files stay in UTC")
    private ZoneId zone;

    @Option(names = {"-q", "--quiet"}, description = "only errors on stderr: no progress, no advice")
    private boolean quiet;

    @Option(names = {"-v", "--verbose"}, description = "say on stderr what was found and how long it took")
    private boolean verbose;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "help: -h on one screen, --help in full")
    private boolean help;

    private Terminal terminal = Terminal.NONE;

    void on(Terminal given) {
        terminal = given;
    }

    boolean csvRaw() {
        return csvRaw;
    }

    boolean colour() {
        return colour == Colour.ALWAYS || colour == Colour.AUTO && terminal.colours();
    }

    Style style() {
        return new Style(colour(), terminal.columns());
    }

    /** Whether to show the progress of long work. */
    boolean progress() {
        return terminal.progress() && !quiet;
    }

    boolean quiet() {
        return quiet;
    }

    boolean verbose() {
        return verbose && !quiet;
    }
}
