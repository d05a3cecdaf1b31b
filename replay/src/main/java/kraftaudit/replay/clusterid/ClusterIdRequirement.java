package kraftaudit.replay.clusterid;

import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;

/**
 * Which metadata.versions need a ClusterIdRecord in one cluster.
 *
 * @param guessed whether the user gave no profile and no file of the cluster has such a record, not even an aborted or lost one.
 *                KIP-1262 has not settled its first level, so a missing record then leaves the check undecided
 */
public record ClusterIdRequirement(int firstLevel, boolean guessed) {
    public static ClusterIdRequirement of(Profile profile, CaptureHistory cluster) {
        Stream<DirectoryScan> directories = Stream.concat(cluster.copies().stream().map(CopyHistory::scan),
            cluster.others().stream().map(CaptureHistory.OtherDirectory::scan));
        boolean guessed = profile.tentative() && directories.flatMap(directory -> directory.scans().stream())
            .flatMap(file -> file.events().stream()).noneMatch(Event.ClusterId.class::isInstance);
        return new ClusterIdRequirement(profile.firstLevel(), guessed);
    }

    public boolean isSupportedAt(int level) {
        return level >= firstLevel;
    }

    /** Empty if only a guess says that the level needs the record. */
    public Optional<Boolean> isRequiredAt(int level) {
        return isSupportedAt(level) && guessed ? Optional.empty() : Optional.of(isSupportedAt(level));
    }
}
