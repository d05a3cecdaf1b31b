package kraftaudit.reader.collect;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.QuorumState;

/**
 * The two small files that say whose log this is, and in which epoch the node is.
 *
 * @param identity    the keys of {@code meta.properties}; Kafka can rewrite that file with another comment and order
 * @param meta        the text of that file
 * @param quorumState that file, with one character for each byte
 */
record NodeState(Map<Object, Object> identity, String meta, Optional<String> quorumState, Optional<FileTime> quorumStateTime) {
    static final String META_PROPERTIES = "meta.properties";
    static final String QUORUM_STATE = FileNames.METADATA_FOLDER + "/quorum-state";
    private static final int LONGEST = 1 << 20;

    static NodeState of(Path directory) throws IOException {
        Optional<String> state = text(directory.resolve(QUORUM_STATE));
        // The time is read afterwards, so that it is never earlier than the text.
        Optional<FileTime> time = state.isEmpty() ? Optional.empty()
            : Optional.of(Files.getLastModifiedTime(directory.resolve(QUORUM_STATE)));
        String meta = text(directory.resolve(META_PROPERTIES)).orElse("");
        return new NodeState(keys(meta), meta, state, time);
    }

    /** Empty if the file is missing or cannot be read. */
    static Optional<QuorumState> quorumStateIn(Path directory) {
        Path file = directory.resolve(QUORUM_STATE);
        return IdentityFiles.quorumState(new CapturedFile(file, "", FileKind.QUORUM_STATE, file.toFile().length(), "")).value();
    }

    /** Whether a later state is of the same disk. Kafka can add a key, as it does with directory.id in an upgrade to 3.7. */
    boolean isContinuedBy(NodeState later) {
        return identity.isEmpty() ? later.identity.isEmpty() : later.identity.entrySet().containsAll(identity.entrySet());
    }

    private static Map<Object, Object> keys(String text) throws IOException {
        Properties keys = new Properties();
        try {
            keys.load(new StringReader(text));
            return Map.copyOf(keys);
        } catch (IllegalArgumentException damaged) {
            return Map.of("", text);
        }
    }

    private static Optional<String> text(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.of(new String(in.readNBytes(LONGEST), StandardCharsets.ISO_8859_1));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    OptionalInt nodeId() {
        try {
            return OptionalInt.of(Integer.parseInt(String.valueOf(identity.get("node.id")).strip()));
        } catch (NumberFormatException unknown) {
            return OptionalInt.empty();
        }
    }

    String folderName() {
        return nodeId().isPresent() ? "node" + nodeId().getAsInt() : "node";
    }
}
