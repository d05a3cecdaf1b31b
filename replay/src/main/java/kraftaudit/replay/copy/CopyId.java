package kraftaudit.replay.copy;

import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.reader.identity.DirectoryId;

/**
 * The name and identity of a copied log directory.
 *
 * @param name        name in reports: {@code node1}; if several directories have the same node id, {@code node1@} and the
 *                    date, folder or label that tells them apart; the label if the node id is unknown
 * @param label       path of the folder below the given PATH
 * @param nodeId      from meta.properties
 * @param directoryId from meta.properties
 * @param clusterId   from meta.properties
 */
public record CopyId(String name, String label, OptionalInt nodeId, Optional<DirectoryId> directoryId,
    Optional<String> clusterId) {
}
