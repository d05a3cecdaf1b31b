package kraftaudit.replay.textlog.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The catalogue's text against the constants in Kafka's own classes. The build copies the jars, and names their folder. */
@EnabledIfSystemProperty(named = "kafka.jars", matches = ".+")
@Slow
class CatalogueJarsTest {
    static List<String> releases() {
        return List.of("4.4", "3.9", "3.6");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void everyTemplateIsInTheReleasesThatItClaims(String release) throws IOException {
        Collection<StringBuilder> classes = classes(release);
        List<String> missing = new ArrayList<>();
        int checked = 0;
        for (Listing listing : Catalogue.builtIn().listings()) {
            for (Template template : Stream.concat(listing.logged().stream(), listing.thrown().stream()).toList()) {
                if (template.isIn(release)) {
                    checked++;
                    if (!inOneClass(template, classes)) {
                        missing.add(listing.known().id() + " " + template.fragments());
                    }
                }
            }
        }
        assertEquals("", String.join("\n", missing));
        assertTrue(checked > 80, "templates checked: " + checked);
        assertFalse(inOneClass(new Template("Shutdown broker because {} is on fire", ""), classes));
    }

    private static boolean inOneClass(Template template, Collection<StringBuilder> classes) {
        return classes.stream()
            .anyMatch(bytes -> template.fragments().stream().allMatch(fragment -> bytes.indexOf(fragment.strip()) >= 0));
    }

    /** The bytes of each class, together with those of its inner classes. */
    private static Collection<StringBuilder> classes(String release) throws IOException {
        Map<String, StringBuilder> classes = new HashMap<>();
        List<Path> jars;
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("kafka.jars")))) {
            jars = files.filter(file -> file.getFileName().toString().contains("-" + release + ".")).toList();
        }
        for (Path jar : jars) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    if (entry.getName().endsWith(".class") && !entry.getName().matches(".*/(message|shaded|generated)/.*")) {
                        try (InputStream in = zip.getInputStream(entry)) {
                            classes.computeIfAbsent(entry.getName().split("[$.]")[0], name -> new StringBuilder())
                                .append(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
                        }
                    }
                }
            }
        }
        return classes.values();
    }
}
