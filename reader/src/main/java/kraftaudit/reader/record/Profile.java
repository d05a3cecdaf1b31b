package kraftaudit.reader.record;

import java.util.Optional;
import kraftaudit.reader.settings.LevelNames;
import tools.jackson.databind.JsonNode;

/**
 * The record key and the metadata.version level that carry KIP-1262. Neither is settled, so both are data.
 *
 * @param name        name in reports
 * @param apiKey      key of ClusterIdRecord
 * @param schema      its message definition in Kafka's JSON form
 * @param firstLevel  first metadata.version level that supports it
 * @param provisional whether no released Kafka uses these values
 * @param chosen      whether the user asked for this profile by name; then a broken rule has its full severity
 * @param replaces    the provisional profile whose numbers were replaced by these, which the files show
 * @param jars        what Kafka's jars in the capture show
 */
@SuppressWarnings("exports")
public record Profile(String name, int apiKey, JsonNode schema, int firstLevel, boolean provisional, boolean chosen,
    Optional<Profile> replaces, Optional<JarEvidence> jars) {
    /** A profile that the user did not ask for. */
    public Profile(String name, int apiKey, JsonNode schema, int firstLevel, boolean provisional) {
        this(name, apiKey, schema, firstLevel, provisional, false, Optional.empty(), Optional.empty());
    }

    /** This profile, as asked for by name. */
    public Profile byChoice() {
        return new Profile(name, apiKey, schema, firstLevel, provisional, true, Optional.empty(), jars);
    }

    public Profile with(JarEvidence evidence) {
        return new Profile(name, apiKey, schema, firstLevel, provisional, chosen, replaces, Optional.of(evidence));
    }

    /** The release whose jars gave these numbers. */
    public Optional<KafkaBuild> decidedBy() {
        return jars.isPresent() && jars.get().decides() ? Optional.of(jars.get().build()) : Optional.empty();
    }

    /** Whether the jars of the Kafka that wrote the log define its records. */
    public boolean fitsJars() {
        return jars.isPresent() && jars.get().fits();
    }

    public LevelNames levels() {
        return fitsJars() ? new LevelNames(jars.orElseThrow().build().levels().names()) : LevelNames.BUILT_IN;
    }

    /** Whether a release without KIP-1262 may be right where this profile calls it wrong. */
    public boolean tentative() {
        return provisional && !chosen;
    }
}
