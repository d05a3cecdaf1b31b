package kraftaudit.replay.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;

/** Runs the commands of a file in {@code src/test/moments}, whose README describes them. */
public final class MomentScript {
    private static final String OTHER_ID = "AnotherClusterIdentity";
    private static final Pattern ELECTION = Pattern.compile("lead (\\d+)");
    private static final String ANSWER = "    ";
    private static final Path FOLDER = Samples.all().resolveSibling("replay/src/test/moments");

    private final Path folder;
    private final Reports reports;
    private final SortedMap<String, NodeDirectory> copies = new TreeMap<>();
    private final Map<Integer, ServerLog> textLogs = new TreeMap<>();
    private WrittenLog log = WrittenLog.of("");
    private int leader = -1;
    private ReplayOptions options = ReplayOptions.NONE;

    /** Answers {@code describe}, {@code check} and {@code notes}, which need the rules and documents of the module audit. */
    public interface Reports {
        Reports NONE = (words, nodes, options) -> {
            throw new IllegalArgumentException("no such command: " + words[0]);
        };

        Stream<String> answer(String[] words, Map<String, NodeDirectory> nodes, ReplayOptions options) throws Exception;
    }

    private MomentScript(Path folder, Reports reports) {
        this.folder = folder;
        this.reports = reports;
    }

    /** The names of the files that have a question for {@link Reports}, or of the others. */
    public static List<String> names(boolean askReports) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.list(FOLDER)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".txt")).sorted().toList()) {
                if (askReports == Files.readAllLines(file).stream().anyMatch(line -> line.matches("(describe|check|notes).*"))) {
                    names.add(file.getFileName().toString());
                }
            }
        }
        return names;
    }

    /** Fails unless every answer is that of the file. */
    public static void verify(String name, Path folder, Reports reports) throws Exception {
        List<String> expected = Files.readAllLines(FOLDER.resolve(name));
        MomentScript script = new MomentScript(folder, reports);
        List<String> actual = new ArrayList<>();
        for (String line : expected.stream().filter(line -> !line.startsWith(ANSWER)).toList()) {
            actual.add(line);
            if (!line.isEmpty() && !line.startsWith("#")) {
                script.run(line).lines().map(ANSWER::concat).forEach(actual::add);
            }
        }
        assertTrue(expected.stream().anyMatch(line -> line.startsWith(ANSWER)), "the file has no answer");
        assertEquals(String.join("\n", expected), String.join("\n", actual));
    }

    /** The answer to a question; empty for a command that builds the history. */
    private String run(String command) throws Exception {
        String[] words = command.split(" ");
        String rest = command.substring(words[0].length()).strip().replace("OTHER", OTHER_ID).replace("ID", Loaded.ID);
        switch (words[0]) {
            case "log" -> append(rest);
            case "rewind" -> log = log.upTo(Long.parseLong(rest));
            case "copy" -> ids(rest).forEach(this::copy);
            case "checkpoint" -> checkpoint(words);
            case "bootstrap" -> node(words[1]).file("bootstrap.checkpoint", Checkpoints.bootstrap(records(words)));
            case "delete" -> node(words[1]).without("__cluster_metadata-0/00000000000000000000.log");
            case "cluster.id" -> node(words[1]).file("meta.properties", NodeFiles.metaPropertiesV2(
                Optional.of(OTHER_ID).filter(any -> words[2].equals("OTHER")), Integer.parseInt(words[1]),
                Optional.of(WrittenVoter.directory(Integer.parseInt(words[1]), 1))));
            case "timeout" -> copies.forEach((name, node) -> node.file("server.properties", NodeFiles.utf8("node.id="
                + name.substring("node".length()) + "\nprocess.roles=controller\ncontroller.quorum.fetch.timeout.ms=" + rest)));
            case "stopped" -> options = new ReplayOptions(true, Optional.empty(), List.of());
            case "logged" -> logged(words);
            default -> {
                return answer(words);
            }
        }
        return "";
    }

    private void append(String statements) {
        log = log.then(statements);
        ELECTION.matcher(statements).results().forEach(election -> leader = Integer.parseInt(election.group(1)));
    }

    private NodeDirectory node(String id) {
        return copies.get("node" + id);
    }

    private void copy(int id) {
        copies.put("node" + id, log.node(Loaded.ID, id, leader));
    }

    /** Such as {@code checkpoint 1 mv=34 records=2}, at the end of the log. */
    private void checkpoint(String[] words) {
        node(words[1]).checkpoint(log.endOffset(), log.lastEpoch(), Checkpoints.dynamic(log.lastEpoch(), WrittenLog.START,
            WrittenLog.START, log.voters(), records(words)));
    }

    private static byte[][] records(String[] words) {
        List<byte[]> values = new ArrayList<>(List.of(DataValues.metadataVersion(Integer.parseInt(words[2].substring(3)))));
        values.addAll(Collections.nCopies(Integer.parseInt(words[3].substring(8)), DataValues.clusterId(30, Loaded.ID)));
        return values.toArray(byte[][]::new);
    }

    /** Such as {@code logged 2 7.1s voters 1,2 7}. */
    private void logged(String[] words) {
        ServerLog lines = textLogs.computeIfAbsent(Integer.valueOf(words[1]), ServerLog::new);
        long time = time(words[2]);
        switch (words[3]) {
            case "starts" -> lines.starts(time);
            case "follows" -> lines.follows(time, Integer.parseInt(words[4]));
            case "leads" -> lines.leads(time, Integer.parseInt(words[4]));
            case "resigns" -> lines.resigns(time, Integer.parseInt(words[4]), Long.parseLong(words[5]));
            case "voters" -> lines.readsVoters(time, ids(words[4]), Long.parseLong(words[5]));
            case "commits" -> lines.learnsHighWatermark(time, Long.parseLong(words[5]), Integer.parseInt(words[4]));
            case "truncates" -> lines.truncates(time, Long.parseLong(words[4]));
            default -> throw new IllegalArgumentException("no such line: " + words[3]);
        }
    }

    private String answer(String[] words) throws Exception {
        textLogs.forEach((id, lines) -> lines.addTo(copies.get("node" + id)));
        QuorumEvidence quorum = Loaded.written(options, folder, copies);
        QuorumHistory history = QuorumHistory.of(quorum);
        Stream<String> lines = switch (words[0]) {
            case "present" -> Stream.of(printed(history.present()));
            case "at" -> (words[1].endsWith("s") ? history.atTime(time(words[1]))
                : history.atHighWatermark(Long.parseLong(words[1]))).stream().map(MomentScript::printed);
            case "changes" -> QuorumChanges.of(quorum).all().stream().map(change -> printed(change, quorum));
            default -> reports.answer(words, copies, options);
        };
        String printed = lines.collect(Collectors.joining("\n"));
        return printed.isEmpty() ? "nothing" : printed;
    }

    private static String printed(QuorumAnswer answer) {
        return Stream.of(Optional.of(answer.certainty().name()),
            Optional.of(answer.committed().candidates().stream().map(MomentScript::joined).collect(Collectors.joining(" or "))),
            answer.committed().timeBasis().map(basis -> "by " + basis),
            answer.change().map(change -> change.state() + " " + joined(answer.currentVoters().orElseThrow())))
            .flatMap(Optional::stream).filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
    }

    private static String printed(QuorumChange change, QuorumEvidence quorum) {
        return joined(change.after()) + " " + change.outcome() + QuorumChanges.effectOf(change, quorum)
            .map(effect -> " " + seconds(effect.from()) + ".." + seconds(effect.until())
                + effect.by().map(commit -> " by " + commit.basis()).orElse("")
                + (effect.probablyBy().isPresent() ? " probably " + seconds(effect.probablyBy()) : "")).orElse("");
    }

    private static long time(String seconds) {
        return WrittenLog.START + Math.round(1000 * Double.parseDouble(seconds.replace("s", "")));
    }

    private static String seconds(OptionalLong time) {
        return time.isPresent() ? (time.getAsLong() - WrittenLog.START) / 1000.0 + "s" : "?";
    }

    private static List<Integer> ids(String list) {
        return Stream.of(list.split(",")).map(Integer::valueOf).toList();
    }

    public static String joined(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
