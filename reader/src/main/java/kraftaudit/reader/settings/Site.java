package kraftaudit.reader.settings;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What surrounds a container.
 *
 * @param scope     the same for containers that run together: a Compose file, or a folder of manifests
 * @param groups    its profiles in Compose, or its namespace; empty if it belongs to all
 * @param published the container's port for each port that Compose publishes on the host
 * @param contested those ports of the host that another container publishes too
 * @param closed    whether no container of another file can join its networks
 * @param gate      present if it has a readiness probe that needs one of its ports
 */
public record Site(String scope, Set<String> groups, Network network, List<Volume> volumes, Map<Integer, Integer> published,
    Set<Integer> contested, boolean closed, Optional<Gate> gate) {
    public static final Site UNKNOWN = new Site("", Set.of(), Network.UNKNOWN, List.of(), Map.of(), Set.of(), false,
        Optional.empty());

    /**
     * Storage that is mounted into the container.
     *
     * @param source the same for containers that get the same storage; empty if it is the container's own, or unknown
     * @param lasts  false for a tmpfs or an emptyDir
     */
    public record Volume(String target, Optional<String> source, boolean readOnly, boolean lasts) {
        public Volume {
            target = target.replaceFirst("/$", "");
        }
    }

    /**
     * What Kubernetes holds back until a pod answers on a port.
     *
     * @param nextPod  whether a StatefulSet creates the next pod only then
     * @param services the names of the Services that lead to the pod only then
     */
    public record Gate(int port, boolean nextPod, Set<String> services) {
    }

    /** Whether neither profiles nor namespaces keep two containers apart. */
    public boolean sharesGroupWith(Site other) {
        return groups.isEmpty() || other.groups.isEmpty() || !Collections.disjoint(groups, other.groups);
    }

    public boolean hasKnownNetwork() {
        return network != Network.UNKNOWN;
    }

    /** The innermost volume that holds a directory. */
    public Optional<Volume> volumeOf(String directory) {
        return volumes.stream().filter(volume -> (directory + "/").startsWith(volume.target() + "/"))
            .max(Comparator.comparingInt(volume -> volume.target().length()));
    }

    /** Where a directory is stored, if another container could mount the same place. It is only compared, and never shown. */
    public Optional<String> storageOf(String directory) {
        return volumeOf(directory)
            .flatMap(volume -> volume.source().map(source -> source + directory.substring(volume.target().length())));
    }
}
