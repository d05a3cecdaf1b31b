package kraftaudit.audit.cli.shell;

import java.time.ZoneId;
import java.time.ZoneOffset;
import kraftaudit.audit.answers.ZoneNames;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads {@code --zone}. It is needed before the other options, because moments depend on it. */
public final class ZoneOption implements ITypeConverter<ZoneId> {
    public static final String NAME = "--zone";

    @Override
    public ZoneId convert(String value) {
        try {
            return ZoneNames.parse(value);
        } catch (IllegalArgumentException unknown) {
            throw new TypeConversionException(unknown.getMessage());
        }
    }

    /** The zone for reading moments. */
    public static ZoneId given(String[] arguments) {
        try {
            for (int i = 0; i < arguments.length && !arguments[i].equals("--"); i++) {
                if (arguments[i].startsWith(NAME + "=")) {
                    return ZoneNames.parse(arguments[i].substring(NAME.length() + 1));
                }
                if (arguments[i].equals(NAME) && i + 1 < arguments.length) {
                    return ZoneNames.parse(arguments[i + 1]);
                }
            }
        } catch (IllegalArgumentException unknown) {
            // The converter reports it, like any other wrong value.
        }
        return ZoneOffset.UTC;
    }

    /** The zone for showing times. What programs read and what is stored stays in UTC, its sentences too. */
    public static ZoneId shown(CommandLine.ParseResult parsed) {
        if (parsed.hasSubcommand()) {
            return shown(parsed.subcommand());
        }
        Object format = parsed.<Object>matchedOptionValue("--format", "text");
        return format.toString().equalsIgnoreCase("text") && !parsed.hasMatchedOption("--output")
            ? parsed.<ZoneId>matchedOptionValue(NAME, ZoneOffset.UTC) : ZoneOffset.UTC;
    }
}
