package kraftaudit.production;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.writer.ImageWriterOptions;
import org.apache.kafka.image.writer.RaftSnapshotWriter;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;

/** Writes checkpoints and the small files of a log directory. */
public record DirectoryWriter(Uuid clusterId, SharedLog log, Replication replication) {
    private record StoppedClock(long milliseconds) implements Time {
        @Override
        public long nanoseconds() {
            return milliseconds * 1_000_000;
        }

        @Override
        public void sleep(long ms) {
        }

        @Override
        public void waitObject(Object object, Supplier<Boolean> condition, long deadline) {
        }
    }

    /** Creates the folder of a node's metadata log. */
    public static Path logFolder(Path capture, int id) throws IOException {
        return Files.createDirectories(capture.resolve(Nodes.name(id)).resolve("__cluster_metadata-0"));
    }

    public static Path segment(Path logFolder, long baseOffset) {
        return logFolder.resolve(String.format(Locale.ROOT, "%020d.log", baseOffset));
    }

    public void smallFiles(int id, Path logFolder, long logStart) throws IOException {
        Path root = logFolder.getParent();
        List<String> epochs = new ArrayList<>();
        log.epochStarts().tailMap(log.epochStarts().floorKey(logStart)).forEach((start, epoch) -> epochs.add(epoch + " "
            + Math.max(start, logStart) + "\n"));
        Files.writeString(logFolder.resolve("leader-epoch-checkpoint"), "0\n" + epochs.size() + "\n" + String.join("", epochs));
        Files.writeString(logFolder.resolve("partition.metadata"), "version: 0\ntopic_id: " + Uuid.METADATA_TOPIC_ID);
        int leader = log.leader();
        Optional<ReplicaKey> vote = Optional.of(ReplicaKey.of(leader, replication.directories.get(leader))).filter(key ->
            id == leader % 3 + 1);
        new FileQuorumStateStore(logFolder.resolve("quorum-state").toFile()).writeElectionState(
            ElectionState.withElectedLeader(log.moment().id().epoch(), leader, vote, Set.copyOf(SharedLog.CONTROLLERS)),
            KRaftVersion.KRAFT_VERSION_1);
        Files.writeString(root.resolve("meta.properties"),
            "cluster.id=" + clusterId + "\ndirectory.id=" + replication.directories.get(id) + "\nnode.id=" + id
            + "\nversion=1\n");
        Files.createFile(root.resolve(".lock"));
        if (id >= Nodes.FIRST_BROKER) {
            for (String kind : List.of("cleaner", "log-start", "recovery-point", "replication")) {
                Files.writeString(root.resolve(kind + "-offset-checkpoint"), "0\n0\n");
            }
        }
    }

    public Path checkpoint(SharedLog.Moment moment, Path folder) {
        VotersRecord voters = new VotersRecord();
        for (int id : SharedLog.CONTROLLERS) {
            VotersRecord.Voter voter = new VotersRecord.Voter().setVoterId(id)
                .setVoterDirectoryId(replication.directories.get(id))
                .setKRaftVersionFeature(new VotersRecord.KRaftVersionFeature().setMaxSupportedVersion((short) 1));
            voter.endpoints().add(new VotersRecord.Endpoint().setName("CONTROLLER").setHost(Nodes.host(id)).setPort(9093));
            voters.voters().add(voter);
        }
        // Kafka allocates a whole batch at once, which would be most of the work for a tiny cluster.
        int batchBytes = moment.image().topics().topicsById().size() < 10 ? 1 << 16 : SharedLog.MAX_BATCH_BYTES;
        RecordsSnapshotWriter<ApiMessageAndVersion> writer = new RecordsSnapshotWriter.Builder()
            .setRawSnapshotWriter(FileRawSnapshotWriter.create(folder, moment.id()))
            .setLastContainedLogTimestamp(moment.time()).setTime(new StoppedClock(moment.time() + 40))
            .setMaxBatchSizeBytes(batchBytes).setKraftVersion(KRaftVersion.KRAFT_VERSION_1)
            .setVoterSet(Optional.of(VoterSet.fromVotersRecord(voters))).build(MetadataRecordSerde.INSTANCE);
        moment.image().write(new RaftSnapshotWriter(writer, 1024), new ImageWriterOptions.Builder(moment.image()).build());
        return Snapshots.snapshotPath(folder, moment.id());
    }
}
