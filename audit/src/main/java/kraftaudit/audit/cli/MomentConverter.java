package kraftaudit.audit.cli;

import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.print.Zone;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the {@link Moment} of {@code --at}, {@code --since} and {@code --until}. */
final class MomentConverter implements ITypeConverter<Moment> {
    @Override
    public Moment convert(String value) {
        try {
            return Moment.parse(value, Zone.current());
        } catch (IllegalArgumentException unexpected) {
            throw new TypeConversionException(unexpected.getMessage());
        }
    }

    /** An offset, with or without commas between its thousands. */
    static final class OffsetOnly implements ITypeConverter<Long> {
        static String plain(String number) {
            return number.strip().replaceAll("(?<=[0-9]),(?=[0-9]{3}\\b)", "");
        }

        @Override
        public Long convert(String value) {
            try {
                return Long.valueOf(plain(value));
            } catch (NumberFormatException noNumber) {
                throw new TypeConversionException("expected an offset, got '" + value + "'; --since and --until take times");
            }
        }
    }
}
