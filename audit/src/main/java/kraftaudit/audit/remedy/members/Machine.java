package kraftaudit.audit.remedy.members;

import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.lineage.Twins;

/**
 * The copied files of one machine.
 *
 * @param history the one that its metadata log belongs to
 */
record Machine(NodeCopy copy, Analysis history) {
    Optional<CopyHistory> log() {
        return BrokerCopy.history(copy, history.cluster());
    }

    boolean hasRecords() {
        return log().filter(log -> !log.held().isEmpty() || !log.checkpoints().isEmpty()).isPresent();
    }

    long logEnd() {
        return log().map(log -> log.held().endOffset()).orElse(0L);
    }

    /** Whether it shows no record only because its segments could not be read, or were not copied. */
    boolean isUnread() {
        return !hasRecords() && log().filter(log -> !log.scan().readWholeLog()).isPresent();
    }

    /** Whether the directory of its metadata log is empty. */
    boolean isBlank() {
        return metadataDisk().scan().isEmpty() && metadataDisk().files().isEmpty();
    }

    /** Without a metadata log, only the settings show which directory is meant for it. */
    private Disk metadataDisk() {
        Disk first = copy.disks().get(0);
        Optional<String> configured = copy.configured().stream().findFirst();
        if (first.hasMetadataLog() || configured.isEmpty()) {
            return first;
        }
        return copy.disks().stream().filter(disk -> copy.path(disk).equals(configured)).findFirst().orElse(first);
    }

    /** When {@code collect} copied it, if Kafka was running then. */
    Optional<Long> collectedRunning() {
        return metadataDisk().notes().filter(notes -> notes.kafka() == CopyNotes.Kafka.RUNNING)
            .map(notes -> notes.from().toEpochMilli());
    }

    String label() {
        return copy.disks().get(0).label();
    }

    Optional<DirectoryId> directoryId() {
        return metadataDisk().id().filter(id -> !id.isReserved());
    }

    Optional<QuorumState> quorumState() {
        return log().flatMap(CopyHistory::quorumState);
    }

    /** The voters that it was formatted with. */
    Optional<VoterSet> initialVoters() {
        return log().stream().flatMap(log -> log.bootstraps().stream()).flatMap(bootstrap -> bootstrap.voters().stream())
            .findFirst();
    }

    /** Whether Kafka finds kraft.version 1 in the checkpoint that it starts from. */
    boolean startsDynamic() {
        return log().filter(log -> log.checkpoints().isEmpty()).stream().flatMap(log -> log.bootstraps().stream())
            .anyMatch(bootstrap -> bootstrap.kraftVersion().orElse(0) > 0);
    }

    /** The node.id in the settings of a controller, if its disk has another. */
    Optional<Integer> otherId() {
        return copy.settings().filter(ServerSettings::isController).stream().flatMap(own -> own.nodeId().stream().boxed())
            .filter(id -> id != copy.id()).findFirst();
    }

    /** By its own file, because two machines with one node id cannot be told apart in their text logs. */
    Optional<Endpoint> address() {
        return copy.settingsFile().flatMap(FileReading::value).flatMap(Addresses::advertised);
    }

    Twins.Claimant claimant() {
        return new Twins.Claimant(address(), copy.disks().get(0).notes().map(CopyNotes::host), directoryId(), hasRecords(),
            copy.lastTime());
    }
}
