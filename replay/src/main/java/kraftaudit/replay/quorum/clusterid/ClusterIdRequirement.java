package kraftaudit.replay.quorum.clusterid;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.LogState;

/**
 * Which metadata.versions need a ClusterIdRecord in one cluster.
 *
 * @param guessed whether the user gave no profile and no file of the cluster has such a record, not even an aborted or lost one.
 *                KIP-1262 has not settled its first level, so a missing record then leaves the check undecided
 */
public record ClusterIdRequirement(Profile profile, boolean guessed) {
    /** The first level of a profile which states that this Kafka does not implement KIP-1262. */
    public static final int NO_LEVEL = Short.MAX_VALUE;

    public static ClusterIdRequirement of(Profile profile, CaptureHistory cluster) {
        return new ClusterIdRequirement(profile, profile.tentative() && !isRecordedIn(cluster));
    }

    /** Whether the operator has stated that no level needs the record. */
    public static boolean isWaived(Profile profile) {
        return isNeverNeeded(profile) && profile.decidedBy().isEmpty();
    }

    /** Whether no level needs the record, according to the operator or to Kafka's jars. */
    public static boolean isNeverNeeded(Profile profile) {
        return profile.firstLevel() == NO_LEVEL;
    }

    public int firstLevel() {
        return profile.firstLevel();
    }

    public static boolean isRecordedIn(CaptureHistory cluster) {
        return events(cluster).anyMatch(Event.ClusterId.class::isInstance);
    }

    /** Whether nodes have registered, and the release of each ends below the first level that has the record. */
    boolean isBeyondReleasesOf(CaptureHistory cluster) {
        List<Map<String, VersionRange>> registered = events(cluster).flatMap(ClusterIdRequirement::features).toList();
        return !registered.isEmpty() && registered.stream().map(features -> features.get(LogState.METADATA_VERSION))
            .allMatch(range -> range != null && !isSupportedAt(range.max()));
    }

    private static Stream<Map<String, VersionRange>> features(Event event) {
        return switch (event) {
            case Event.RegisterBroker broker when !broker.migratingZkBroker() -> Stream.of(broker.features());
            case Event.RegisterController controller -> Stream.of(controller.features());
            case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.OfBroker _, Event.UnregisterController _,
                Event.Unusable _ -> Stream.empty();
        };
    }

    private static Stream<Event> events(CaptureHistory cluster) {
        return cluster.scans()
            .flatMap(directory -> directory.scans().stream()).flatMap(file -> file.events().stream());
    }

    public boolean isSupportedAt(int level) {
        return level >= firstLevel();
    }

    /** Empty if only a guess says that the level needs the record. */
    public Optional<Boolean> isRequiredAt(int level) {
        return isSupportedAt(level) && guessed ? Optional.empty() : Optional.of(isSupportedAt(level));
    }
}
