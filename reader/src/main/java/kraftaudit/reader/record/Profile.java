package kraftaudit.reader.record;

import java.util.Optional;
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
 */
public record Profile(String name, int apiKey, JsonNode schema, int firstLevel, boolean provisional, boolean chosen,
    Optional<Profile> replaces) {
    /** A profile that the user did not ask for. */
    public Profile(String name, int apiKey, JsonNode schema, int firstLevel, boolean provisional) {
        this(name, apiKey, schema, firstLevel, provisional, false, Optional.empty());
    }

    /** This profile, as asked for by name. */
    public Profile byChoice() {
        return new Profile(name, apiKey, schema, firstLevel, provisional, true, Optional.empty());
    }

    /** Whether a release without KIP-1262 may be right where this profile calls it wrong. */
    public boolean tentative() {
        return provisional && !chosen;
    }
}
