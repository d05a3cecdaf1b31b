package kraftaudit.reader.event;

import java.util.List;
import kraftaudit.reader.identity.DirectoryId;

/**
 * A voter in a VotersRecord.
 *
 * @param id           node id; negative only in damaged or hand-made records
 * @param directoryId  the zero id means that none is recorded
 * @param endpoints    in the order of the record
 * @param kraftVersion supported kraft.version levels
 */
public record Voter(int id, DirectoryId directoryId, List<Endpoint> endpoints, VersionRange kraftVersion) {
    public Voter {
        endpoints = List.copyOf(endpoints);
    }

    /** Whether node id and directory id are equal. A zero directory id on either side matches any. */
    public boolean sameVoter(Voter other) {
        return id == other.id && (directoryId.isZero() || other.directoryId.isZero() || directoryId.equals(other.directoryId));
    }
}
