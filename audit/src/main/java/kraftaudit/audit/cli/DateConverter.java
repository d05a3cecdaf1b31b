package kraftaudit.audit.cli;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Optional;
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

    @Override
    public LocalDate convert(String value) {
        try {
            return LocalDate.parse(value.strip());
        } catch (DateTimeParseException malformed) {
            throw new TypeConversionException("expected a date such as 2026-12-31, got '" + value + "'");
        }
    }
}
