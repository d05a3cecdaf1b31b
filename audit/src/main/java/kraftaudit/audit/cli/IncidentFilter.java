package kraftaudit.audit.cli;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.views.incidents.FaultFilter;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.state.Kind;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The filter of {@code incidents}, whose {@code --kind} takes a kind of incident, or a kind of thing that it affects. */
final class IncidentFilter extends WantedOptions {
    @Option(names = "--kind", paramLabel = "KIND", split = ",", converter = Converter.class, completionCandidates = Values.class,
        description = "only incidents of these kinds, or about these things: ${COMPLETION-CANDIDATES}")
    private List<Enum<?>> given = List.of();

    /** What the column {@code kind} can say. SPLIT is a kind of incident too, and an interlude is listed by its cause. */
    private static Stream<Enum<?>> events() {
        return Stream.concat(Stream.concat(Stream.of(Incident.Type.values()), Stream.of(FaultFilter.Own.values())),
            Stream.of(Break.Kind.values()).filter(kind -> kind != Break.Kind.SPLIT && kind != Break.Kind.INTERLUDE));
    }

    static final class Values implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.concat(events(), Stream.of(Kind.values())).map(Object::toString).iterator();
        }
    }

    static final class Converter implements ITypeConverter<Enum<?>> {
        @Override
        public Enum<?> convert(String value) {
            String name = value.strip().replace('-', '_');
            Optional<Enum<?>> type = events().filter(known -> known.name().equalsIgnoreCase(name)).findFirst();
            return type.or(() -> MetadataFilter.KindConverter.find(value)).orElseThrow(() ->
                new TypeConversionException("expected one of " + String.join(", ", new Values()) + ", got '" + value + "'"));
        }
    }

    @Override
    Set<Kind> kinds() {
        return given(Kind.class);
    }

    FaultFilter filter() {
        return new FaultFilter(wanted(), given(Incident.Type.class), given(Break.Kind.class), given(FaultFilter.Own.class));
    }

    private <T> Set<T> given(Class<T> type) {
        return given.stream().filter(type::isInstance).map(type::cast).collect(Collectors.toSet());
    }
}
