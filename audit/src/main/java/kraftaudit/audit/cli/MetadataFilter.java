package kraftaudit.audit.cli;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.state.Kind;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The filter of {@code state} and {@code changes}. */
final class MetadataFilter extends WantedOptions {
    @Option(names = "--kind", paramLabel = "KIND", split = ",", converter = KindConverter.class,
        description = "only these: ${COMPLETION-CANDIDATES}")
    private List<Kind> kinds = List.of();

    /** Takes singular and plural: {@code acl} and {@code acls}. */
    static final class KindConverter implements ITypeConverter<Kind> {
        @Override
        public Kind convert(String value) {
            return find(value).orElseThrow(() -> new TypeConversionException("expected one of "
                + Stream.of(Kind.values()).map(Kind::toString).collect(Collectors.joining(", ")) + ", got '" + value + "'"));
        }

        static Optional<Kind> find(String value) {
            String singular = value.strip().toLowerCase(Locale.ROOT).replaceFirst("s$", "");
            return Stream.of(Kind.values()).filter(kind -> kind.toString().equals(singular)).findFirst();
        }
    }

    @Override
    Set<Kind> kinds() {
        return Set.copyOf(kinds);
    }
}
