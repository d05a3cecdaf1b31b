package kraftaudit.reader.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.GeneratedPage;
import kraftaudit.audit.facts.KnownReleases;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.Test;

class BehaviourTest {
    @Test
    void theManualHasTheTable() throws IOException {
        String table = Stream.of(Behaviour.values()).map(Behaviour::row).collect(Collectors.joining("\n"));
        GeneratedPage.check("releases.md", """
            # Kafka releases

            <!-- BehaviourTest writes this page from Behaviour. -->

            The types, ranges and defaults of settings are taken from the jars of each release. A newer release is treated as
            the newest known one. Advice follows the node's release, and is safe for all of them where that is unknown.
            The [checks of a start](starting.md) use these differences:

            | releases | behaviour |
            |---|---|
            """ + table + "\n");
    }

    @Test
    void theTablesReachTheReleaseThatWeBuildWith() {
        assertEquals(List.of(Release.NEWEST), KnownReleases.withHighestLevel(MetadataVersion.latestProduction().featureLevel()));
        assertEquals(Release.NEWEST, Release.parse(MetadataVersion.latestProduction().version()).orElseThrow());
    }

    @Test
    void anUnstableLevelCanBeFromEitherRelease() {
        assertEquals(List.of(new Release(3, 9), Release.FOUR),
            KnownReleases.withHighestLevel(MetadataVersion.IBP_4_0_IV1.featureLevel()));
    }

    /** The definitions were taken from the jars of each release. */
    @Test
    @SuppressWarnings("deprecation")
    void theTableAgreesWithKafkasDefinitions() {
        for (Release release : KnownReleases.ALL) {
            Map<String, Definition> settings = Definitions.settings(release.toString());
            Optional<Definition> ahead = Optional.ofNullable(settings.get("log.message.timestamp.after.max.ms"));
            Map<Behaviour, Boolean> defined = Map.of(
                Behaviour.HAS_ZOOKEEPER_MODE, settings.containsKey("zookeeper.connect"),
                Behaviour.HAS_DYNAMIC_QUORUM, Definitions.features(release.toString()).containsKey("kraft.version"),
                Behaviour.DROPS_OLD_LEVELS, Definitions.features(release.toString()).get("metadata.version").min() > 1,
                Behaviour.LIMITS_FUTURE_TIMESTAMPS, ahead.isPresent(),
                Behaviour.REFUSES_FUTURE_TIMESTAMPS, ahead.flatMap(Definition::defaultValue).equals(Optional.of("3600000")),
                Behaviour.CHECKS_SMALL_SEGMENTS, settings.get("log.segment.bytes").has("least=1048576"));
            defined.forEach((behaviour, has) -> assertEquals(has, behaviour.isIn(release), behaviour + " in " + release));
            assertEquals(release.isAtLeast(new Release(4, 1)), Behaviour.CHECKS_SMALL_TOPIC_SEGMENTS.isIn(release));
        }
    }
}
