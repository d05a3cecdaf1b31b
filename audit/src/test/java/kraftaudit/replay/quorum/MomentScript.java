package kraftaudit.replay.quorum;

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
import kraftaudit.audit.Profiles;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.answers.QuorumAt;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.verdict.table.QuorumAnswers;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.audit.Documents;
import kraftaudit.audit.views.describe.DescribeDocuments;
import kraftaudit.audit.views.describe.Described;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;

/** Runs the commands of a file in {@code src/test/moments}, whose README describes them. */
final class MomentScript {
    private static final String OTHER_ID = "AnotherClusterIdentity";
    private static final Pattern ELECTION = Pattern.compile("lead (\\d+)");

    private final Path folder;
    private final SortedMap<String, NodeDirectory> copies = new TreeMap<>();
    private final Map<Integer, ServerLog> textLogs = new TreeMap<>();
    private WrittenLog log = WrittenLog.of("");
    private int leader = -1;
    private ReplayOptions options = ReplayOptions.NONE;

    MomentScript(Path folder) {
        this.folder = folder;
    }

    /** The answer to a question; empty for a command that builds the history. */
    String run(String command) throws Exception {
        String[] words = command.split(" ");
        String rest = command.substring(words[0].length()).strip().replace("OTHER", OTHER_ID).replace("ID", WrittenCapture.ID);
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
        copies.put("node" + id, log.node(WrittenCapture.ID, id, leader));
    }

    /** Such as {@code checkpoint 1 mv=34 records=2}, at the end of the log. */
    private void checkpoint(String[] words) {
        node(words[1]).checkpoint(log.endOffset(), log.lastEpoch(), Checkpoints.dynamic(log.lastEpoch(), WrittenLog.START,
            WrittenLog.START, log.voters(), records(words)));
    }

    private static byte[][] records(String[] words) {
        List<byte[]> values = new ArrayList<>(List.of(DataValues.metadataVersion(Integer.parseInt(words[2].substring(3)))));
        values.addAll(Collections.nCopies(Integer.parseInt(words[3].substring(8)), DataValues.clusterId(30, WrittenCapture.ID)));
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
        AuditReport audit = WrittenCapture.of(copies).with(options).under(Profiles.find("kip-1262")).audit(folder);
        ClusterReport report = audit.clusters().get(0);
        QuorumHistory history = QuorumHistory.of(report.analysis().quorum());
        Stream<String> lines = switch (words[0]) {
            case "present" -> Stream.of(printed(history.present()));
            case "at" -> (words[1].endsWith("s") ? history.atTime(time(words[1]))
                : history.atHighWatermark(Long.parseLong(words[1]))).stream().map(MomentScript::printed);
            case "changes" -> QuorumChanges.of(report.analysis().quorum()).all().stream().map(change -> printed(change, report));
            case "describe" -> described(report, words);
            case "check" -> Stream.concat(QuorumTable.of(report).clusterIdCheck().stream()
                    .map(span -> span.first() + ".." + span.last() + " " + span.result()),
                clusterIdRules(audit, false));
            case "notes" -> clusterIdRules(audit, true);
            default -> throw new IllegalArgumentException("no such command: " + words[0]);
        };
        String printed = lines.collect(Collectors.joining("\n"));
        return printed.isEmpty() ? "nothing" : printed;
    }

    private static Stream<String> clusterIdRules(AuditReport audit, boolean notes) {
        return audit.findings().stream().filter(finding -> notes == (finding.severity() == Severity.NOTE)).map(Finding::ruleId)
            .filter(id -> id.matches("M1[0-7]")).distinct().sorted();
    }

    private static String printed(QuorumAnswer answer) {
        QuorumAt at = QuorumAnswers.released(answer);
        return Stream.of(Optional.of(at.certainty()),
            Optional.of(at.candidates().stream().map(MomentScript::joined).collect(Collectors.joining(" or "))),
            at.timeBasis().map("by "::concat), at.change().map(state -> state + " " + joined(at.currentIds().orElseThrow())))
            .flatMap(Optional::stream).filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
    }

    private static String printed(QuorumChange change, ClusterReport report) {
        return joined(change.after()) + " " + change.outcome() + QuorumChanges.effectOf(change, report.analysis().quorum())
            .map(effect -> " " + seconds(effect.from()) + ".." + seconds(effect.until())
                + effect.by().map(commit -> " by " + commit.basis()).orElse("")
                + (effect.probablyBy().isPresent() ? " probably " + seconds(effect.probablyBy()) : "")).orElse("");
    }

    /** The fields of DescribeQuorum, from the JSON of {@code describe}. A question mark is a value that no file has. */
    private static Stream<String> described(ClusterReport report, String[] words) {
        OptionalLong at = words.length > 1 ? OptionalLong.of(Long.parseLong(words[1])) : OptionalLong.empty();
        DescribeDocuments.AnswerDocument answer = DescribeDocuments.describe(Described.of(List.of(report), at), at).clusters()
            .get(0)
            .answers().get(0);
        String committed = "committed=" + joined(answer.committedVoters().stream().map(Documents.VoterDocument::id).toList());
        return Stream.concat(Stream.of(committed), answer.nodes().stream().map(node -> node.id() + " " + node.role()
            + " acknowledged=" + node.hasAcknowledgedLeader().map(Object::toString).orElse("?") + " end="
                + known(node.logEndOffset())
            + " fetched=" + known(node.lastFetchTimestamp()) + " caught-up=" + known(node.lastCaughtUpTimestamp())));
    }

    private static String known(OptionalLong value) {
        return value.isPresent() ? Long.toString(value.getAsLong()) : "?";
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

    private static String joined(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
