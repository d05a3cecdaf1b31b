package kraftaudit.audit.cli;

import java.util.Locale;
import picocli.CommandLine.Option;

/** The formats that nearly every command has. */
final class FormatOption {

    enum Format {
        TEXT, CSV, JSON;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(names = "--format", paramLabel = "FORMAT", defaultValue = "text",
        description = "${COMPLETION-CANDIDATES} (default text)")
    private Format format = Format.TEXT;

    Format format() {
        return format;
    }
}
