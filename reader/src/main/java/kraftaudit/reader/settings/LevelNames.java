package kraftaudit.reader.settings;

import java.util.Map;

/**
 * The names of the levels of metadata.version in one capture.
 *
 * @param ofJars those that Kafka's jars give. The other levels have the names of {@link MetadataVersions}
 */
public record LevelNames(Map<Integer, String> ofJars) {
    public static final LevelNames BUILT_IN = new LevelNames(Map.of());

    public LevelNames {
        ofJars = Map.copyOf(ofJars);
    }

    public boolean isKnown(int level) {
        return ofJars.containsKey(level) || MetadataVersions.isKnown(level);
    }

    /** Such as {@code 4.4-IV2}, or {@code unknown}. */
    public String name(int level) {
        return ofJars.getOrDefault(level, MetadataVersions.name(level));
    }

    /** Such as {@code 33 (4.4-IV2)}. */
    public String shown(int level) {
        return level + " (" + name(level) + ")";
    }
}
