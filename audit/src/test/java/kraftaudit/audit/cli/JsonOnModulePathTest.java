package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The window runs on the module path, where Jackson can only write a record that its module lets it read. */
class JsonOnModulePathTest {
    private final Set<Class<?>> records = new HashSet<>();

    @Test
    void jacksonMayReadEveryRecordOfEveryDocument() throws URISyntaxException {
        CommandLineTool.documents().values().forEach(this::collect);
        assertTrue(records.size() > 100, "the records inside the documents were found");
        Map<Path, ModuleDescriptor> modules = new HashMap<>();
        Set<String> closed = new TreeSet<>();
        for (Class<?> type : records) {
            ModuleDescriptor module = modules.computeIfAbsent(
                Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()),
                place -> ModuleFinder.of(place).findAll().iterator().next().descriptor());
            boolean isExported = Modifier.isPublic(type.getModifiers()) && module.exports().stream()
                .anyMatch(exports -> exports.source().equals(type.getPackageName()) && !exports.isQualified());
            if (!module.isOpen() && !isExported) {
                closed.add(type.getName());
            }
        }
        assertEquals(Set.of(), closed);
    }

    private void collect(Type type) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(this::collect);
        } else if (type instanceof Class<?> named && named.isRecord() && records.add(named)) {
            Stream.of(named.getRecordComponents()).forEach(component -> collect(component.getGenericType()));
        }
    }
}
