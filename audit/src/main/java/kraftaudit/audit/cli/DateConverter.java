package kraftaudit.audit.cli;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A day, such as 2026-12-31. */
final class DateConverter implements ITypeConverter<LocalDate> {
    /** @param seconds the value of SOURCE_DATE_EPOCH; null if it is not set */
    static Optional<LocalDate> ofEpoch(String seconds) throws WrongUsage {
        if (seconds == null || seconds.isBlank()) {
            return Optional.empty();
        }
        if (!seconds.strip().matches("[0-9]{1,11}")) {
            throw new WrongUsage("SOURCE_DATE_EPOCH: expected the seconds since 1970, got '" + seconds + "'");
        }
        return Optional.of(LocalDate.ofInstant(Instant.ofEpochSecond(Long.parseLong(seconds.strip())), ZoneOffset.UTC));
    }

    /**
     * The time of a recovery in milliseconds. It raises the producer ids, so SOURCE_DATE_EPOCH only counts if it is after the end
     * of the logs.
     */
    static long now(List<Analysis> clusters) throws WrongUsage {
        String seconds = System.getenv("SOURCE_DATE_EPOCH");
        long fixed = ofEpoch(seconds).isEmpty() ? Long.MIN_VALUE : Long.parseLong(seconds.strip()) * 1000;
        return clusters.stream().allMatch(cluster -> cluster.last().timestamp() < fixed) ? fixed : System.currentTimeMillis();
    }

    @Override
    public LocalDate convert(String value) {
        try {
            return LocalDate.parse(value.strip());
        } catch (DateTimeParseException malformed) {
            throw new TypeConversionException("expected a date such as 2026-12-31, got '" + value + "'");
        }
    }
}
