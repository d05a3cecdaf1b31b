package kraftaudit.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.written.Captures;

/** {@code audit} and {@code logs} of a node in a crash loop. Ten times the starts may take at most twelve times as long. */
public final class CrashLoopSpeed {
    /** Only the last 10,000 starts of a file are kept, so more would hide the growth. */
    private static final int MANY = 9_000;
    private static final int FEW = MANY / 10;
    private static final double LIMIT = 12;
    /** Just after the end of the sample. */
    private static final LocalDateTime FIRST = LocalDateTime.of(2026, 12, 30, 10, 0);
    private static final String START = """
        [TIME,000] INFO Registered `kafka:type=kafka.Log4jController` MBean (kafka.utils.Log4jControllerRegistration$)
        [TIME,900] INFO [ControllerServer id=2] Starting controller (kafka.server.ControllerServer)
        """;
    private static final String FAILURE = """
        [TIME,999] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)
        org.apache.kafka.common.KafkaException: Socket server failed to bind to 127.0.0.1:24002: Address already in use.
        """;
    private static final String READY = """
        [TIME,999] INFO [KafkaRaftServer nodeId=2] Kafka Server started (kafka.server.KafkaRaftServer)
        """;
    private static final Map<String, String> LOOPS = new TreeMap<>(Map.of("failed", START + FAILURE, "killed", START,
        "killed-when-ready", START + READY));

    private CrashLoopSpeed() {
    }

    /** @param args the sample voter-changes, a folder for the input, the rounds, and the command that starts the product */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> product = List.of(args).subList(3, args.length);
        int rounds = Integer.parseInt(args[2]);
        boolean isLinear = true;
        for (String loop : LOOPS.keySet()) {
            Path few = written(Path.of(args[0]), Path.of(args[1]), loop, FEW);
            Path many = written(Path.of(args[0]), Path.of(args[1]), loop, MANY);
            for (String command : List.of("audit", "logs")) {
                double shorter = seconds(product, command, few, rounds);
                double longer = seconds(product, command, many, rounds);
                System.out.printf(Locale.ROOT, "%s, %s: %,d starts %.2f s, %,d starts %.2f s, ratio %.1f (limit %.0f)%n", command,
                    loop, FEW, shorter, MANY, longer, longer / shorter, LIMIT);
                isLinear &= longer <= LIMIT * shorter;
            }
        }
        System.exit(isLinear ? 0 : 1);
    }

    private static Path written(Path sample, Path captures, String loop, int starts) throws IOException {
        Path capture = captures.resolve("crash-loop-" + loop + "-" + starts);
        if (!Files.exists(capture)) {
            Captures.unpack(sample, Files.createDirectories(capture));
            DateTimeFormatter layout = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
            String lines = IntStream.range(0, starts).mapToObj(start -> layout.format(FIRST.plusSeconds(5L * start)))
                .map(time -> LOOPS.get(loop).replace("TIME", time)).collect(Collectors.joining());
            Files.writeString(capture.resolve("voter-changes/node2/logs/server.log"), lines, StandardOpenOption.APPEND);
        }
        return capture;
    }

    private static double seconds(List<String> product, String command, Path capture, int rounds)
        throws IOException, InterruptedException {
        List<String> line = Stream.concat(product.stream(), Stream.of(command, capture.toString())).toList();
        List<Double> times = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            long begun = System.nanoTime();
            int code = new ProcessBuilder(line).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor();
            if (code > 1) {
                throw new IllegalStateException(line + " ended with " + code);
            }
            times.add((System.nanoTime() - begun) / 1e9);
        }
        return Measured.median(times);
    }
}
