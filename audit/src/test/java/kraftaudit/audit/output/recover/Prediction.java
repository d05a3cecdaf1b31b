package kraftaudit.audit.output.recover;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.audit.facts.replicas.Fate;
import org.apache.kafka.common.record.internal.MemoryRecords;
import tools.jackson.databind.JsonNode;

/** What the product said about one replica, with the messages that Kafka's own reader found in its folder then. */
record Prediction(JsonNode row, Path node, SortedMap<Long, String> before) {

    static Prediction of(JsonNode row, Path node) throws IOException {
        return new Prediction(row, node, row.path("folder").isString() ? messages(node, row.path("folder").asString())
            : new TreeMap<>());
    }

    /** By offset, from the folders with such a name in both log directories. */
    static SortedMap<Long, String> messages(Path node, String glob) throws IOException {
        SortedMap<Long, String> messages = new TreeMap<>();
        for (String directory : List.of("data", "more")) {
            try (DirectoryStream<Path> folders = Files.newDirectoryStream(node.resolve(directory), glob)) {
                for (Path folder : folders) {
                    try (DirectoryStream<Path> segments = Files.newDirectoryStream(folder, "*.log")) {
                        for (Path segment : segments) {
                            MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment))).records().forEach(
                                record -> messages.put(record.offset(), StandardCharsets.UTF_8.decode(record.value())
                                    .toString()));
                        }
                    }
                }
            }
        }
        return messages;
    }

    /** @param leader the node that followers without a folder fetch from */
    boolean cameTrue(Path leader) throws IOException {
        String partition = row.path("partition").asString();
        SortedMap<Long, String> served = messages(node, partition);
        SortedMap<Long, String> lost = new TreeMap<>(before);
        lost.entrySet().removeAll(served.entrySet());
        return switch (Fate.valueOf(row.path("atNextStart").asString())) {
            case KEPT -> lost.isEmpty();
            case TRUNCATED -> !lost.isEmpty() && lost.firstKey() == row.path("discardFrom").asLong()
                && row.path("lostAtLeast").asLong() <= lost.size() && lost.size() <= row.path("lostAtMost").asLong();
            case STRAY -> messages(node, partition + ".*-stray").equals(before);
            case DELETED -> messages(node, partition + "*").isEmpty();
            case FETCHED -> !served.isEmpty() && served.equals(messages(leader, partition));
            case EMPTY -> served.isEmpty();
            case UNUSED -> served.isEmpty() && messages(node, row.path("folder").asString()).equals(before);
            case FATAL, UNKNOWN -> false;
        };
    }
}
