package kraftaudit.reader.event;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kraftaudit.reader.record.Cursor;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.RecordSchema;
import kraftaudit.reader.record.Schemas;

/**
 * Finds records that could also be of another type: a ClusterIdRecord under a key other than the profile's, or under key 29
 * an UnregisterControllerRecord, which Kafka 4.4.0 writes there. Not safe for use by several threads.
 */
public final class ClusterIdLookalikes {
    static final int UNREGISTER_CONTROLLER = 29;
    /** Keys that any profile has used for ClusterIdRecord. */
    private static final Set<Integer> DISPUTED_KEYS = Set.of(29, 30);

    private final Schemas withoutProfile;
    private final Schemas withProfile;
    private final Profile profile;
    private final Decoder decoder;
    private final DecodedRecord values = new DecodedRecord();
    /** By key, for keys that were asked for: whether its records have to be checked. */
    private final Boolean[] disputed = new Boolean[128];

    public ClusterIdLookalikes(Schemas withoutProfile, Schemas withProfile, Profile profile) {
        this.withoutProfile = withoutProfile;
        this.withProfile = withProfile;
        this.profile = profile;
        this.decoder = new Decoder(withProfile, false);
    }

    /** Whether records with this key have to be checked. */
    public boolean disputed(int apiKey) {
        if (apiKey < 0 || apiKey >= disputed.length) {
            return newlyDisputed(apiKey);
        }
        if (disputed[apiKey] == null) {
            disputed[apiKey] = newlyDisputed(apiKey);
        }
        return disputed[apiKey];
    }

    private boolean newlyDisputed(int apiKey) {
        if (profile.fitsJars() && !profile.chosen()) {
            return false;
        }
        return apiKey == profile.apiKey() || DISPUTED_KEYS.contains(apiKey) || withoutProfile.highestVersion(apiKey).isEmpty();
    }

    /** @param message a cursor at the message, after the frame; it does not move */
    public Optional<Event.Lookalike> find(RecordAt at, int apiKey, int version, Cursor message) {
        if (!disputed(apiKey)) {
            return Optional.empty();
        }
        Optional<String> clusterId = withProfile.clusterId(version).filter(schema -> fits(schema, message))
            .map(schema -> values.text(values.field(DecodedRecord.ROOT, "clusterId"))).filter(id -> !id.isEmpty());
        Optional<Integer> controllerId = apiKey != UNREGISTER_CONTROLLER ? Optional.empty()
            : withoutProfile.layouts(apiKey, version).stream().findFirst().filter(schema -> fits(schema, message))
                .map(schema -> (int) values.number(values.field(DecodedRecord.ROOT, "controllerId")));
        boolean other = apiKey == profile.apiKey() ? controllerId.isPresent() : clusterId.isPresent();
        return other ? Optional.of(new Event.Lookalike(at, apiKey, clusterId,
            controllerId.map(OptionalInt::of).orElse(OptionalInt.empty())))
                : Optional.empty();
    }

    private boolean fits(RecordSchema schema, Cursor message) {
        values.clear();
        return decoder.fits(schema, message, values);
    }
}
