package kraftaudit.reader.identity;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.identity.ServerSettings.Form;
import kraftaudit.reader.settings.ComparableSettings;

/**
 * Reads the small text files of a log directory. Each reader accepts and refuses exactly what Kafka 4.4 does, and returns the
 * values that Kafka would read. The one exception is version 2 of meta.properties: KIP-1262 adds it, no release up to 4.4
 * reads it, and it is accepted here. Nothing is thrown: anything odd is returned beside the value. A file longer than
 * {@link SmallFile#LONGEST} is not read.
 */
public final class IdentityFiles {
    private IdentityFiles() {
    }

    /** meta.properties, as {@code PropertiesUtils.readPropertiesFile} and {@code MetaProperties.Builder} read it. */
    public static FileReading<MetaProperties> metaProperties(CapturedFile file) {
        return SmallFile.read(file, MetaPropertiesFile::decode);
    }

    /** quorum-state, as {@code FileQuorumStateStore} reads it: only the first line. */
    public static FileReading<QuorumState> quorumState(CapturedFile file) {
        return SmallFile.read(file, QuorumStateFile::decode);
    }

    /**
     * leader-epoch-checkpoint, as {@code LeaderEpochCheckpointFile} reads it. Decreasing epochs and offsets are not an oddity
     * here: Kafka accepts them, and the rules about epochs compare them with the batches.
     */
    public static FileReading<LeaderEpochs> leaderEpochs(CapturedFile file) {
        return SmallFile.read(file, LeaderEpochsFile::decode);
    }

    /** partition.metadata, as {@code PartitionMetadataFile} reads it. */
    public static FileReading<PartitionMetadata> partitionMetadata(CapturedFile file) {
        return SmallFile.read(file, PartitionMetadataReading::decode);
    }

    /**
     * .kafka_cleanshutdown, as {@code CleanShutdownFileHandler} reads it. Kafka never refuses it: even without a readable
     * broker epoch, the file means a clean shutdown.
     */
    public static FileReading<CleanShutdown> cleanShutdown(CapturedFile file) {
        return SmallFile.read(file, CleanShutdownFile::decode);
    }

    /** What was noted while the directory was copied. This is not one of Kafka's files. */
    public static FileReading<CopyNotes> copyNotes(CapturedFile file) {
        return SmallFile.read(file, CopyNotesFile::decode);
    }

    /** The bytes of a leader-epoch-checkpoint that was read already. */
    public static FileReading<LeaderEpochs> leaderEpochsOf(CapturedFile file, byte[] bytes) {
        return SmallFile.read(file, bytes, LeaderEpochsFile::decode);
    }

    /** The topic id in the bytes of a partition.metadata; empty if Kafka refuses them. */
    public static Optional<DirectoryId> topicIdOf(CapturedFile file, byte[] bytes) {
        return SmallFile.read(file, bytes, PartitionMetadataReading::decode).value()
            .flatMap(metadata -> DirectoryId.parse(metadata.topicId()));
    }

    /** One of a broker's *-offset-checkpoint files, by names such as {@code orders-3}. */
    public static FileReading<Map<String, Long>> offsets(CapturedFile file) {
        return SmallFile.read(file, OffsetCheckpointFile::decode);
    }

    /** server.properties, or another file with the settings of one node. Values that can be secret are dropped. */
    public static FileReading<ServerSettings> settings(CapturedFile file) {
        List<FileReading<ServerSettings>> nodes = settingsOfNodes(List.of(file));
        if (nodes.isEmpty()) {
            return SmallFile.read(file, new byte[0], nothing -> new ServerSettings(Collections.emptySortedMap(), Form.FILE,
                Collections.emptySortedMap(), Optional.empty(), ComparableSettings.NONE));
        }
        return nodes.size() == 1 ? nodes.get(0) : SettingsReadings.refused(file, "the settings of several nodes");
    }

    /**
     * The settings of every node that some files describe, and a reading without a value for each file that cannot be read. An
     * env file or a ConfigMap that a container refers to has no reading of its own.
     */
    public static List<FileReading<ServerSettings>> settingsOfNodes(List<CapturedFile> files) {
        return SettingsReadings.of(files, List.of());
    }

    /** The same, where a Compose file may also refer to any of the files and folders in {@code around}. */
    public static List<FileReading<ServerSettings>> settingsOfNodes(List<CapturedFile> files, List<CapturedFile> around) {
        return SettingsReadings.of(files, around);
    }
}
