package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.directory.Reader;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.RaftState;
import kraftaudit.written.WrittenLog;

/**
 * The lineage of {@link WrittenCopies}, and its breaks as short texts. Times are seconds since the first record. D is a dynamic
 * quorum of 1, 2 and 3 and S a static one, both with offsets 0 to 9 in epoch 1.
 */
final class WrittenLineage {
    private WrittenLineage() {
    }

    /** @param lines for each node its id and its lines, as in {@code 1: 5 commit 10 1, 100 start; 2: 101 leads 1} */
    static Lineage of(Path folder, String logs, String copies, String lines) throws NothingFound {
        SortedCopies sorted = sort(write(folder, logs, copies));
        Comparator<CaptureHistory> byBreaks = Comparator
            .comparingInt(one -> sorted.lineageOf(one, TextLogs.NONE).breaks().size());
        return sorted.lineageOf(
            Collections.max(sorted.present(), byBreaks.thenComparingInt(one -> one.series().current().size())), textLogs(lines));
    }

    static Path write(Path folder, String logs, String copies) {
        return WrittenCopies.write(folder, logs.replace("D", "lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 6")
            .replace("S", "static 1 2 3; lead 1; mv 21; noop 8"), copies);
    }

    static SortedCopies sort(Path folder) throws NothingFound {
        return sort(folder, ReplayOptions.NONE);
    }

    static SortedCopies sort(Path folder, ReplayOptions options) throws NothingFound {
        return new SortedCopies(read(folder), Replayed.profile(), options);
    }

    /** The copies before they are sorted into sides, by node id. */
    static List<CommittedLog> committed(Path folder, String logs, String copies) throws NothingFound {
        return CommittedLog.allOf(histories(folder, logs, copies)).stream()
            .sorted(Comparator.comparingInt(log -> log.copy().id().nodeId().orElseThrow())).toList();
    }

    static List<CaptureHistory> histories(Path folder, String logs, String copies) throws NothingFound {
        return Replay.replay(read(write(folder, logs, copies)), Replayed.profile(), ReplayOptions.NONE);
    }

    private static List<DirectoryScan> read(Path folder) throws NothingFound {
        return Reader.read(CaptureFinder.find(List.of(folder)), Schemas.builtIn(), Replayed.profile(), 1, Optional.empty(),
            Optional.empty());
    }

    static TextLogs textLogs(String lines) {
        return new TextLogs(Stream.of(lines.split(";")).filter(node -> !node.isBlank()).map(WrittenLineage::log).toList(),
            List.of());
    }

    private static NodeLog log(String node) {
        List<NodeLog.RaftLine> lines = new ArrayList<>();
        List<KafkaProcess> processes = new ArrayList<>();
        for (String text : node.split(":")[1].split(",")) {
            String[] words = text.strip().split(" ");
            LogTime time = new LogTime(time(Long.parseLong(words[0])),
                Optional.of(ZoneOffset.UTC).filter(zone -> !node.endsWith("zoneless")));
            LogLine place = new LogLine("server.log", lines.size() + 1);
            lines.add(new NodeLog.RaftLine(time, place, message(words), text.endsWith("forged"), RaftState.UNKNOWN));
            boolean starts = words[1].endsWith("start");
            Optional<KafkaProcess> running = starts || processes.isEmpty() ? Optional.empty()
                : Optional.of(processes.remove(processes.size() - 1));
            processes.add(new KafkaProcess(running.map(KafkaProcess::startSeen).orElse(starts), false,
                running.map(KafkaProcess::first).orElse(time), place, time, Optional.empty(), Optional.empty(), List.of(),
                Optional.empty(), Optional.empty(), Optional.empty(), List.of()));
        }
        return new NodeLog(OptionalInt.of(Integer.parseInt(node.split(":")[0].strip())), Optional.of(WrittenCopies.CLUSTER),
                List.of("server.log"), NodeLog.ZoneSource.LINES, List.of(ZoneOffset.UTC), processes, List.of(), List.of(),
                List.of(),
                lines, List.of(), LogCoverage.NONE, Optional.empty());
    }

    private static RaftMessage message(String[] words) {
        IntUnaryOperator number = index -> Integer.parseInt(words[index]);
        return switch (words[1]) {
            case "start" -> RaftMessage.Break.START;
            // Before Kafka 3.8, the Raft client has no line for its start.
            case "oldstart" -> new RaftMessage.LoadsCheckpoint(0);
            case "gap" -> RaftMessage.Break.GAP;
            case "commit" -> new RaftMessage.Committed(number.applyAsInt(2), number.applyAsInt(3));
            case "leads", "follows" -> new RaftMessage.Entered(number.applyAsInt(2), words[1].equals("leads"));
            case "list" -> new RaftMessage.Led(number.applyAsInt(2), words[3].chars().mapToObj(digit -> digit - '0').toList());
            case "voters" -> new RaftMessage.Voters(new VoterSet(List.of()), number.applyAsInt(2));
            case "lists" -> new RaftMessage.Followed(number.applyAsInt(2),
                words[3].chars().mapToObj(digit -> digit - '0').toList(), 0);
            case "resigns", "leaves" -> new RaftMessage.Left(number.applyAsInt(3), words[1].equals("resigns"),
                number.applyAsInt(2));
            case "cut" -> new RaftMessage.Truncated(number.applyAsInt(2));
            default -> throw new IllegalArgumentException(words[1]);
        };
    }

    static long time(long second) {
        return WrittenLog.START + 1000 * second;
    }

    static String second(long time) {
        return time < 0 || time == Long.MAX_VALUE ? "" : Long.toString(Math.floorDiv(time - WrittenLog.START, 1000));
    }

    /** Each word of the expectation has to be among the facts. Unless it says otherwise, there is one break. */
    static void assertFacts(String expected, Lineage lineage) {
        List<String> facts = new ArrayList<>(List.of("breaks=" + lineage.breaks().size(),
            lineage.doubt().isPresent() ? "open" : "settled", "copies=" + lineage.present().history().copies().size()));
        for (Break event : lineage.breaks()) {
            facts.addAll(List.of(event.kind().name(), event.doubt().name(), event.basis().name(), "reached=" + event.reached(),
                second(event.during().first()) + ".." + second(event.during().last()), "nodes=" + digits(event.nodes()),
                "holders=" + digits(event.holders()), "cause=" + event.cause()));
            event.fork().ifPresent(fork -> facts.addAll(List.of("fork=" + fork.offset(), "kept=" + second(fork.keptTime()),
                "recovery=" + fork.byRecovery())));
        }
        for (String fact : (expected.contains("breaks=") ? expected : expected + " breaks=1").split(" +")) {
            assertTrue(facts.contains(fact), fact + " is not in " + facts);
        }
    }

    static String digits(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining());
    }
}
