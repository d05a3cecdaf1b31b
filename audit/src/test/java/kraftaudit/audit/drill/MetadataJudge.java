package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.MutableRecordBatch;

/** Judges the metadata of a cluster by its files and by Kafka's own complaints. */
final class MetadataJudge {
    private static final Pattern FAULT = Pattern.compile("ERROR Encountered (fatal|metadata \\w+|quorum controller) fault.*");
    /** The drill starts blocked controllers to see that they refuse. Only such a process may log a fault. */
    private static final String REFUSAL = "For input string: \"0-REPAIR-IN-PROGRESS\"";

    private MetadataJudge() {
    }

    /** @param capture the folders of nodes that were killed while their quorum had a leader */
    static List<String> faults(Path capture, List<Integer> nodes) throws IOException {
        List<String> faults = new ArrayList<>();
        Map<Long, List<Long>> seen = new HashMap<>();
        for (int node : nodes) {
            Path folder = capture.resolve("node" + node);
            batches(folder.resolve("data/__cluster_metadata-0")).entrySet().stream()
                .filter(batch -> !seen.computeIfAbsent(batch.getKey(), offset -> batch.getValue()).equals(batch.getValue()))
                .findFirst().ifPresent(batch -> faults.add("the metadata log of node " + node + " differs from another one at "
                    + "offset " + batch.getKey()));
            Stream.of(Files.readString(folder.resolve("logs/server.log")).split("Registered signal handlers"))
                .filter(process -> !process.contains(REFUSAL)).flatMap(process -> FAULT.matcher(process).results()).findFirst()
                .ifPresent(line -> faults.add("node " + node + " logged: " + line.group()));
        }
        return faults;
    }

    /** The epoch and the checksum of the batch at each offset. */
    private static Map<Long, List<Long>> batches(Path log) throws IOException {
        Map<Long, List<Long>> found = new TreeMap<>();
        try (Stream<Path> files = Files.list(log)) {
            for (Path segment : files.filter(file -> file.toString().endsWith(".log")).toList()) {
                for (MutableRecordBatch batch : Segments.batches(segment)) {
                    LongStream.range(batch.baseOffset(), batch.nextOffset())
                        .forEach(offset -> found.put(offset, List.of((long) batch.partitionLeaderEpoch(), batch.checksum())));
                }
            }
        }
        return found;
    }
}
