package kraftaudit.fuzz;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.views.logs.ChosenLogs;
import kraftaudit.audit.views.logs.Explanation;
import kraftaudit.audit.views.logs.LogsDocument;
import kraftaudit.audit.views.logs.LogsText;
import kraftaudit.audit.views.logs.Wrapper;
import kraftaudit.reader.text.Sniffer;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.LogZones;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.lives.LogScanner;
import kraftaudit.replay.textlog.lives.NodeFolders;
import kraftaudit.replay.textlog.lives.NodeLogs;
import kraftaudit.replay.textlog.lives.RecordedTimes;

/** What a fuzzer calls for text logs. Any bytes must give an answer in every format, without a control character in its text. */
public final class TextLogsFuzz {
    private static final String LIFE = """
        [2026-03-29 01:58:00,100] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.Registration$)
        [2026-03-29 01:58:01,100] INFO KafkaConfig values:\s
        \tnode.id = 1
        \tlog.dirs = [/a, /b]
         (kafka.server.KafkaConfig)
        [2026-03-29 01:58:02,100] INFO [BrokerServer id=1] Transition from SHUTDOWN to STARTING (kafka.server.BrokerServer)
        [2026-03-29 01:58:03,100] INFO [BrokerLifecycleManager id=1] Incarnation I of broker 1 in cluster C is now STARTING. (a.B)
        [2026-03-29 01:58:04,100] INFO Kafka startTimeMs: 1774745884100 (a.AppInfoParser)
        [2026-03-29 01:58:05,100] INFO [KafkaRaftServer nodeId=1] Kafka Server started (a.KafkaRaftServer)
        [2026-03-29 01:58:06,100] WARN [UnifiedLog partition=a-0] Truncating a-0 to offset 7 below high watermark 9 (a.UnifiedLog)
        [2026-03-29 01:58:07,100] ERROR Error while appending records to a-0 in dir /a (a.LogDirFailureChannel)
        java.lang.RuntimeException: Invalid value 'x' for configuration a.b: password=y
        \tat kafka.Kafka.main(Kafka.scala) ~[kafka_2.13-4.0.0.jar:?]
        Caused by: java.io.IOException: No space left on device
        [2026-03-29 01:58:08,100] ERROR Shutdown broker because all log dirs in /a have failed (kafka.log.LogManager)
        """;
    private static final String OTHERS = """
        2026-03-29 03:00:00 INFO  [main] LoggingSignalHandler:93 - Terminating process due to signal SIGTERM
        {"@timestamp":"2026-03-29T01:00:01.5Z","level":"ERROR","message":"Error due to","thrown":{"name":"a.E"}}
        [2026-03-29T03:00:02.000+0200][gc] GC(17) Pause Full (G1) 7M->5M(128M) 4600.7ms
        2026-03-29T03:00:03.000+0200: 1.234: [GC pause (G1), 1.2345678 secs]
        Mar 29 03:00:04 host kernel: Out of memory: Killed process 7 (java) total-vm:1kB
        Mar 29 03:00:05 host systemd[1]: kafka.service: Main process exited, code=killed, status=9/KILL
        Exception in thread "main" java.net.BindException: Address already in use
        [2026-03-29 03:00:06,100] INFO [GroupCoordinator id=2] Group a
        [2026-03-29 03:00:07,100] INFO Principal = U is Denied operation = R from host = 1 on resource = T for request = F
        """;

    private TextLogsFuzz() {
    }

    /** Writes the inputs to begin with. */
    public static void main(String[] folder) throws IOException {
        int number = 0;
        for (byte[] seed : seeds()) {
            Files.write(Files.createDirectories(Path.of(folder[0])).resolve("seed-" + number++), seed);
        }
    }

    static List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        seeds.add((LIFE + OTHERS).getBytes(StandardCharsets.UTF_8));
        seeds.add((LIFE + LIFE.replace("01:58", "01:59")).getBytes(StandardCharsets.UTF_8));
        for (Wrapper wrapper : Wrapper.values()) {
            seeds.add(wrapper.wrap(LIFE, ZoneOffset.ofHours(1)));
        }
        return seeds;
    }

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        Sniffer.judge(new ByteArrayInputStream(input));
        TextLogs logs = NodeLogs.of(List.of(LogScanner.scan("server.log", new ByteArrayInputStream(input), 1)), LogZones.NONE,
            new RecordedTimes(List.of()), NodeFolders.of(List.of()), List.of());
        for (NodeLog node : logs.nodes()) {
            node.truncations();
        }
        ChosenLogs chosen = ChosenLogs.of(logs, List.of(),
            new ChosenLogs.Filter(Long.MIN_VALUE, Long.MAX_VALUE, Set.of(), Set.of(), Optional.empty(), Optional.empty()));
        LogsDocument.of(chosen).csv(new CsvForm(false, false));
        Page page = new Page(Style.PLAIN);
        LogsText.write(page, chosen, input.length % 2 == 0, List.of());
        if (input.length % 16 == 0) {
            String pasted = new String(input, StandardCharsets.UTF_8);
            Explanation.write(page, pasted, Explanation.find(pasted));
        }
        if (page.toString().chars().anyMatch(c -> c != '\n' && Character.isISOControl(c))) {
            throw new AssertionError("a control character in " + page);
        }
    }
}
