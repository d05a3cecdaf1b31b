package kraftaudit.reader.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.written.Slow;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** What is derived from the jars of each release, against the built-in tables and against Kafka's own enum. */
@Slow
class ReleasedJarsTest {
    @ParameterizedTest
    @FieldSource("kraftaudit.reader.record.ReleasedJars#ALL")
    void theLevelsAreTheBuiltInOnes(String release) throws Exception {
        KafkaBuild build = ReleasedJars.build(release);
        Map<Integer, String> names = build.levels().names();
        names.forEach((level, name) -> assertEquals(MetadataVersions.name(level), name));
        assertEquals(build.levels().highest() - (release.startsWith("3.") ? 0 : MetadataVersions.LEAST_READ - 1), names.size());
        assertTrue(names.values().stream().anyMatch(name -> name.startsWith(release.substring(0, 3))));
        assertTrue(build.lacksClusterId());
    }

    @ParameterizedTest
    @FieldSource("kraftaudit.reader.record.ReleasedJars#ALL")
    void theRecordsAreTheBuiltInOnes(String release) throws Exception {
        KafkaBuild build = ReleasedJars.build(release);
        Schemas with = Schemas.builtIn().with(build);
        assertEquals(Schemas.builtIn().typeNames(), with.typeNames());
        assertTrue(build.records().definitions().size() >= 18);
        build.records().definitions().forEach((key, definition) -> {
            for (int version = 0; version <= definition.versions().highest(); version++) {
                List<String> sources = with.layouts(key, version).stream().map(layout -> layout.source).toList();
                assertEquals(Schemas.builtIn().layouts(key, version).stream().map(layout -> layout.source).toList(), sources,
                    definition.name() + " version " + version);
            }
        });
    }

    @Test
    void theInstructionsSayWhatTheRunningEnumSays() throws Exception {
        JarLevels levels = ReleasedJars.build(ReleasedJars.ALL.getLast()).levels();
        assertEquals(Stream.of(MetadataVersion.values())
            .collect(Collectors.toMap(level -> (int) level.featureLevel(), MetadataVersion::version)), levels.names());
        assertEquals(MetadataVersion.LATEST_PRODUCTION.featureLevel(), levels.stable());
        assertTrue(levels.supports().size() > 5);
        for (Map.Entry<String, Integer> method : levels.supports().entrySet()) {
            for (MetadataVersion level : MetadataVersion.values()) {
                assertEquals(level.featureLevel() >= method.getValue(),
                    MetadataVersion.class.getMethod(method.getKey()).invoke(level), method.getKey());
            }
        }
    }
}
