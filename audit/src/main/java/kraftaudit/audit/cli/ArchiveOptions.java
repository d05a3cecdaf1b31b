package kraftaudit.audit.cli;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.archive.ArchiveLimits;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Limits for unpacking archives. */
final class ArchiveOptions {
    @Option(names = "--archive-max-entries", paramLabel = "N", converter = CountConverter.class,
        description = "the maximum number of files and folders in an archive (default 200000)")
    private Optional<Integer> entries = Optional.empty();

    @Option(names = "--archive-max-bytes", paramLabel = "N[K|M|G|T]", converter = BytesConverter.class,
        description = "the maximum unpacked size of an archive (default 64G)")
    private Optional<Long> bytes = Optional.empty();

    @Option(names = "--archive-max-ratio", paramLabel = "N", converter = CountConverter.class,
        description = "the maximum compression ratio of an archive (default 200, and only above 1G)")
    private Optional<Integer> ratio = Optional.empty();

    @Option(names = "--archive-max-depth", paramLabel = "N", converter = CountConverter.class,
        description = "how deeply archives may be nested (default 8); they share the limits of the outer one")
    private Optional<Integer> depth = Optional.empty();

    ArchiveLimits limits() {
        ArchiveLimits standard = ArchiveLimits.DEFAULT;
        // A ratio that was given applies to small archives too.
        return new ArchiveLimits(entries.orElse(standard.entries()), bytes.orElse(standard.bytes()),
            ratio.orElse(standard.ratio()), ratio.isPresent() ? 0 : standard.ratioFrom(), depth.orElse(standard.depth()));
    }

    /** A number of at least 1. */
    static final class CountConverter implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String value) {
            return atLeast(1, "a number", value);
        }
    }

    static int atLeast(int least, String what, String value) {
        try {
            int number = Integer.parseInt(value.strip());
            if (number >= least) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new TypeConversionException("expected " + what + " of at least " + least + ", got '" + value + "'");
    }

    /** A number of bytes, with or without a unit such as K for KiB. */
    static final class BytesConverter implements ITypeConverter<Long> {
        private static final Pattern FORM = Pattern.compile("([0-9]{1,18})([KMGT]?)");
        private static final String UNITS = "KMGT";

        @Override
        public Long convert(String value) {
            Matcher form = FORM.matcher(value.strip().toUpperCase(Locale.ROOT));
            if (form.matches()) {
                long unit = form.group(2).isEmpty() ? 1 : 1L << 10 * (UNITS.indexOf(form.group(2)) + 1);
                long count = Long.parseLong(form.group(1));
                if (count >= 1 && count <= Long.MAX_VALUE / unit) {
                    return count * unit;
                }
            }
            throw new TypeConversionException("expected a number of bytes such as 500000 or 64G, got '" + value + "'");
        }
    }
}
