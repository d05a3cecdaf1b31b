package kraftaudit.reader.event;

import java.util.Optional;
import kraftaudit.reader.identity.DirectoryId;

/** A voter's node id, and its directory id if the source has one (LeaderChange version 1, quorum-state version 1). */
public record VoterKey(int id, Optional<DirectoryId> directoryId) {
}
