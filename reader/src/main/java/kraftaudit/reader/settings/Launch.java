package kraftaudit.reader.settings;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a node is started, as far as a Compose file, a manifest or an env file shows it.
 *
 * @param name      that of its service, workload or ConfigMap; empty if the file describes nothing else
 * @param release   such as {@code 3.9} or {@code 3.9.1}, if the tag of its image shows it
 * @param whole     whether nothing else gives it settings, so that a missing one has its default
 * @param files     the names of further files from which it gets settings
 * @param hosts     the names under which other containers reach it; empty if they are unknown
 * @param replicas  how many containers run with these settings; 0 if the file describes no container
 * @param clusterId the id with which its image formats a new log directory. It is only compared, and never shown
 * @param missing   the variables without which its start script ends the container
 * @param forbidden the variables with which it does
 * @param lacking   what certainly none of its variables gives it
 * @param ignored   the names of variables that begin with KAFKA and set nothing that Kafka defines
 */
public record Launch(String name, Image image, Optional<String> release, boolean whole, List<String> files, Set<String> hosts,
    int replicas, Optional<String> clusterId, List<String> missing, List<String> forbidden, Site site,
    Set<Credential> lacking, List<String> ignored, boolean heapIsInverted, Caveats caveats) {
    /** Whose image it is. Only for some tags is the start script known. */
    public enum Image {
        APACHE, CONFLUENT, BITNAMI,
        OTHER,
        /** An env file does not say. Its variables are read as Apache's image reads them. */
        UNSTATED
    }

    /** What a secured listener needs. */
    public enum Credential { JAAS, KEY_STORE }

    /** Whether a file says that a container runs it, and with which image. */
    public boolean isContainer() {
        return replicas > 0;
    }

    /** For a properties file, which is read as it is. */
    public static Launch ofFile(String name, boolean whole) {
        return new Launch(name, Image.OTHER, Optional.empty(), whole, List.of(), Set.of(), 0, Optional.empty(), List.of(),
            List.of(), Site.UNKNOWN, Set.of(), List.of(), false,
            whole ? Caveats.NONE : new Caveats(List.of("what is added to it before Kafka starts"), List.of(), Set.of(), false));
    }
}
