package kraftaudit.audit.views.dump;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.identity.CleanShutdown;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.reader.identity.PartitionMetadata;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.reader.record.JsonBytes;

/** The files without batches: what Kafka reads from them or, if it refuses one, what the file says. */
final class SmallFiles {
    private static final Set<FileKind> KINDS = EnumSet.of(FileKind.META_PROPERTIES, FileKind.QUORUM_STATE,
        FileKind.LEADER_EPOCH_CHECKPOINT, FileKind.PARTITION_METADATA, FileKind.CLEAN_SHUTDOWN);

    private SmallFiles() {
    }

    /** Writes a file's content as a JSON object. */
    interface Content {
        void json(JsonBytes out);

        List<FileReading.Oddity> oddities();
    }

    static boolean isOne(FileKind kind) {
        return KINDS.contains(kind);
    }

    static Content read(CapturedFile file) {
        return switch (file.kind()) {
            case META_PROPERTIES -> content(IdentityFiles.metaProperties(file), SmallFiles::metaProperties);
            case QUORUM_STATE -> content(IdentityFiles.quorumState(file), SmallFiles::quorumState);
            case LEADER_EPOCH_CHECKPOINT -> content(IdentityFiles.leaderEpochs(file), SmallFiles::leaderEpochs);
            case PARTITION_METADATA -> content(IdentityFiles.partitionMetadata(file), SmallFiles::partitionMetadata);
            case CLEAN_SHUTDOWN -> content(IdentityFiles.cleanShutdown(file), SmallFiles::cleanShutdown);
            default -> throw new IllegalArgumentException(file.kind() + " is not a small file");
        };
    }

    private static <T> Content content(FileReading<T> reading, BiConsumer<T, JsonBytes> fields) {
        return new Content() {
            @Override
            public void json(JsonBytes out) {
                out.startObject();
                reading.value().ifPresentOrElse(value -> fields.accept(value, out), () -> says(reading.says(), out));
                out.endObject();
            }

            @Override
            public List<FileReading.Oddity> oddities() {
                return reading.oddities();
            }
        };
    }

    private static void says(Map<String, String> says, JsonBytes out) {
        out.name("says");
        out.startObject();
        says.forEach((field, text) -> out.member(field).quoted(text));
        out.endObject();
    }

    private static void metaProperties(MetaProperties file, JsonBytes out) {
        JsonLines.number(out, "version", file.version());
        text(out, "cluster.id", file.clusterId());
        JsonLines.number(out, "node.id", file.nodeId());
        text(out, "directory.id", file.directoryId().map(DirectoryId::toString));
    }

    private static void quorumState(QuorumState file, JsonBytes out) {
        JsonLines.number(out, "leaderId", file.leaderId());
        JsonLines.number(out, "leaderEpoch", file.leaderEpoch());
        JsonLines.number(out, "votedId", file.votedId());
        text(out, "votedDirectoryId", file.votedDirectoryId().map(DirectoryId::toString));
        out.name("currentVoters");
        out.startArray();
        for (int voter : file.currentVoters()) {
            out.element();
            out.number(voter);
        }
        out.endArray();
        JsonLines.number(out, "data_version", file.dataVersion());
    }

    private static void leaderEpochs(LeaderEpochs file, JsonBytes out) {
        out.name("epochs");
        out.startArray();
        for (LeaderEpochs.Start start : file.starts()) {
            out.element();
            out.startObject();
            JsonLines.number(out, "epoch", start.epoch());
            JsonLines.number(out, "startOffset", start.startOffset());
            out.endObject();
        }
        out.endArray();
    }

    private static void partitionMetadata(PartitionMetadata file, JsonBytes out) {
        JsonLines.number(out, "version", file.version());
        text(out, "topic_id", Optional.of(file.topicId()));
    }

    private static void cleanShutdown(CleanShutdown file, JsonBytes out) {
        JsonLines.number(out, "brokerEpoch", file.brokerEpoch());
    }

    private static void text(JsonBytes out, String name, Optional<String> value) {
        out.name(name);
        value.ifPresentOrElse(out::quoted, out::nothing);
    }
}
