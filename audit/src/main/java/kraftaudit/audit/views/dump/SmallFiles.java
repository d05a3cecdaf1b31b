package kraftaudit.audit.views.dump;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.record.JsonText;

/** The files without batches: what Kafka reads from them or, if it refuses one, what the file says. */
final class SmallFiles {
    private static final Set<FileKind> KINDS = EnumSet.of(FileKind.META_PROPERTIES, FileKind.QUORUM_STATE,
        FileKind.LEADER_EPOCH_CHECKPOINT, FileKind.PARTITION_METADATA, FileKind.CLEAN_SHUTDOWN);

    private SmallFiles() {
    }

    record Content(Map<String, Object> fields, List<FileReading.Oddity> oddities) {
        JsonText addTo(JsonText out) {
            return out.field("content", fields).field("oddities", oddities.stream().map(one -> object("kind", one.kind(),
                "line", one.line(), "field", one.field(), "expected", one.expected(), "found", one.found())).toList());
        }
    }

    static boolean isOne(FileKind kind) {
        return KINDS.contains(kind);
    }

    static Content read(CapturedFile file) {
        return switch (file.kind()) {
            case META_PROPERTIES -> content(IdentityFiles.metaProperties(file), meta -> object("version", meta.version(),
                "cluster.id", meta.clusterId(), "node.id", meta.nodeId(), "directory.id", meta.directoryId()));
            case QUORUM_STATE -> content(IdentityFiles.quorumState(file), state -> object("leaderId", state.leaderId(),
                "leaderEpoch", state.leaderEpoch(), "votedId", state.votedId(), "votedDirectoryId", state.votedDirectoryId(),
                "currentVoters", state.currentVoters(), "data_version", state.dataVersion()));
            case LEADER_EPOCH_CHECKPOINT -> content(IdentityFiles.leaderEpochs(file), epochs -> object("epochs",
                epochs.starts().stream().map(start -> object("epoch", start.epoch(), "startOffset", start.startOffset()))
                        .toList()));
            case PARTITION_METADATA -> content(IdentityFiles.partitionMetadata(file),
                partition -> object("version", partition.version(), "topic_id", partition.topicId()));
            case CLEAN_SHUTDOWN -> content(IdentityFiles.cleanShutdown(file), stop -> object("brokerEpoch", stop.brokerEpoch()));
            default -> throw new IllegalArgumentException(file.kind() + " is not a small file");
        };
    }

    private static <T> Content content(FileReading<T> reading, Function<T, Map<String, Object>> fields) {
        return new Content(reading.value().map(fields).orElseGet(() -> object("says", reading.says())), reading.oddities());
    }

    private static Map<String, Object> object(Object... namesAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put(namesAndValues[i].toString(), namesAndValues[i + 1]);
        }
        return fields;
    }
}
