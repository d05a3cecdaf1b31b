package kraftaudit.audit.facts.history;

import java.util.List;
import java.util.Optional;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;

/** Some images format a node with an empty cluster id when they are given none. Kafka only needs all nodes to agree. */
public final class EmptyClusterId {
    private EmptyClusterId() {
    }

    /** Whether every log directory has an empty id, and all voters that wrote the metadata log are among them. */
    public static boolean isInUse(CaptureHistory cluster) {
        boolean allEmpty = cluster.scans()
            .map(scan -> scan.metaProperties().flatMap(FileReading::value).flatMap(MetaProperties::clusterId))
            .allMatch(Optional.of("")::equals);
        List<Integer> copied = cluster.copies().stream().flatMap(copy -> copy.id().nodeId().stream().boxed()).toList();
        return allEmpty && cluster.main().filter(main -> !main.held().isEmpty()).flatMap(Branch::lastVoters)
            .filter(voters -> copied.containsAll(voters.ids())).isPresent();
    }
}
