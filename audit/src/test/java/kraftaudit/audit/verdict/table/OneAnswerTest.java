package kraftaudit.audit.verdict.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Analyses;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.Simulated;
import kraftaudit.audit.answers.BranchName;
import kraftaudit.audit.answers.ClusterIdSpan;
import kraftaudit.audit.answers.QuorumSpan;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.verdict.answers.ClusterAnswers;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.lanes.TimelineBuilder;
import kraftaudit.audit.views.voters.VotersCsv;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.quorum.describe.Describe;
import kraftaudit.replay.quorum.describe.Description;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;
import kraftaudit.simulation.SimulatedCapture;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Every view gives the library's answer, for every high watermark of every branch. The window has a test of its own. */
class OneAnswerTest {
    private static final int HISTORIES = Integer.getInteger("histories", 30);

    /** What all views can say of one high watermark of one branch. */
    private record Said(String voters, String status, boolean reached) {
    }

    /** A high watermark of the branch that some copies hold. */
    private record At(String branch, long highWatermark) {
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("kraftaudit.written.Samples#share")
    void ofSamples(String sample, @TempDir Path folder) throws Exception {
        String path = Samples.folder(sample).toString();
        assertViewsAgree(Path.of(path));
        Ran.onLoaded("audit", "--output", folder.resolve("case").toString(), path);
        List<String> rows = new ArrayList<>(Files.readAllLines(folder.resolve("case/quorum.csv")));
        if (Files.exists(folder.resolve("case/quorum-branches.csv"))) {
            Files.readAllLines(folder.resolve("case/quorum-branches.csv")).stream().skip(1).forEach(rows::add);
        }
        assertEquals(Ran.onLoaded("voters", "--table", "--branches", "--format", "csv", path).lines(), rows);
        assertEquals(Ran.onLoaded("voters", "--format", "csv", path).out(), Files.readString(folder.resolve("case/voters.csv")));
    }

    @Slow
    @Test
    void ofSimulatedHistories() {
        SimulatedCapture.eachWithResizing(Simulated.FIRST_SEED, HISTORIES, (capture, replayed) -> {
            try {
                if (!capture.isOfSeveralTimes()) {
                    assertViewsAgree(capture.folder());
                }
            } catch (Exception | AssertionError failed) {
                throw new AssertionError(failed.getMessage() + ": " + capture, failed);
            }
        });
    }

    private static void assertViewsAgree(Path path) throws Exception {
        try (KraftAudit audit = KraftAudit.read(path)) {
            CaptureHistory cluster = audit.clusters().get(0);
            List<QuorumSpan> spans = audit.quorum(cluster);
            assertTablesAgree(path, spans);
            assertLibraryAgrees(audit, cluster, spans);
            List<CSVRecord> listed = Ran.onLoaded("voters", "--format", "csv", path.toString()).csv();
            Timeline timeline = TimelineBuilder.ofLog(Analyses.of(cluster).quorum(), List.of());
            CaptureInput input = CaptureLoader.load(List.of(path), Pipe.Settings.defaults());
            for (QuorumSpan span : spans) {
                for (long h = span.first(); h <= span.last(); h++) {
                    assertDescribeAgrees(cluster, span, h);
                    assertListAgrees(input, listed, span, h);
                    assertTimelineAgrees(timeline, span, h);
                }
            }
        }
    }

    private static void assertTablesAgree(Path path, List<QuorumSpan> spans) throws Exception {
        Map<At, Said> expected = new HashMap<>();
        spans.forEach(span -> put(expected, joined(span.branch().copies().stream().sorted()), span.first(), span.last(),
            said(span)));
        Map<At, Said> csv = new HashMap<>();
        for (CSVRecord row : Ran.onLoaded("voters", "--table", "--branches", "--format", "csv", path.toString()).csv()) {
            if (!row.get("result").equals("NOT_EXAMINED")) {
                put(csv, row.get("branch"), number(row, "high_watermark_from"), number(row, "high_watermark_to"),
                    new Said(row.get("committed_voters"), row.get("status"), row.get("reached").equals("PROVEN")));
            }
        }
        assertEquals(expected, csv);
        Map<At, Said> json = new HashMap<>();
        JsonNode document = Ran.onLoaded("voters", "--table", "--format", "json", path.toString()).json();
        Stream.of("rows", "otherBranches").flatMap(name -> document.get(name).valueStream())
            .filter(row -> !row.get("reached").isNull())
            .forEach(row -> put(json, texts(row.get("branch")), row.get("highWatermarkFrom").asLong(),
                row.get("highWatermarkTo").asLong(), new Said(texts(row.get("committedVoters")), row.get("status").asString(""),
                    row.get("reached").asString().equals("PROVEN"))));
        assertEquals(expected, json);
    }

    private static void assertLibraryAgrees(KraftAudit audit, CaptureHistory cluster, List<QuorumSpan> spans) throws Exception {
        Map<Long, List<Integer>> committed = new HashMap<>();
        audit.committedVoters(cluster).forEach(span ->
            LongStream.rangeClosed(span.first(), span.last()).forEach(h -> committed.put(h, span.voters())));
        List<ClusterIdSpan> checks = audit.clusterIdCheck(cluster);
        List<QuorumSpan> main = spans.stream().filter(span -> span.branch().main()).toList();
        for (QuorumSpan span : main) {
            boolean proven = answerAt(cluster, span).isProven() && span.status().orElse(Status.PROVEN) == Status.PROVEN;
            LongStream.rangeClosed(span.first(), span.last()).forEach(h -> assertEquals(
                span.voters().filter(ids -> proven && !span.disputed()), Optional.ofNullable(committed.get(h))));
            assertEquals(List.of(span.clusterIdCheck()), checks.stream()
                .filter(check -> check.first() <= span.last() && span.first() <= check.last())
                .map(ClusterIdSpan::result).toList());
        }
        ClusterAnswers first = Inside.answers(audit).clusters().get(0);
        if (committed.containsKey(cluster.provenEnd())) {
            assertEquals(committed.get(cluster.provenEnd()), first.committedVoters().ids());
        }
        boolean fails = checks.stream().anyMatch(check -> check.result() == ClusterIdSpan.Result.FAIL);
        ClusterIdSpan.Result atEnd = checks.isEmpty() ? ClusterIdSpan.Result.UNDECIDED : checks.get(checks.size() - 1).result();
        assertEquals(fails ? ClusterIdSpan.Result.FAIL : atEnd, switch (first.kip1262().state()) {
            case BROKEN -> ClusterIdSpan.Result.FAIL;
            case UNKNOWN -> ClusterIdSpan.Result.UNDECIDED;
            case RECORDED -> ClusterIdSpan.Result.PASS;
            case NOT_NEEDED -> ClusterIdSpan.Result.NOT_APPLICABLE;
        });
    }

    private static VoterAnswer answerAt(CaptureHistory cluster, QuorumSpan span) {
        return cluster.branches().stream().filter(branch -> BranchName.of(branch).equals(span.branch())).findFirst()
            .flatMap(branch -> Watermarks.of(Analyses.of(cluster).quorum(), branch).at(span.last())).orElseThrow();
    }

    private static void assertDescribeAgrees(CaptureHistory cluster, QuorumSpan span, long h) {
        Description answer = Describe.at(Analyses.of(cluster).quorum(), h).stream()
            .filter(any -> BranchName.of(any.branch()).equals(span.branch()))
            .findFirst()
            .orElseThrow();
        Optional<VoterSpan> voters = Optional.empty();
        if (answer.committed() instanceof Description.Recorded recorded) {
            voters = Optional.of(recorded.span());
        } else if (answer.committed() instanceof Description.Fixed fixed) {
            voters = Optional.of(fixed.span());
        }
        assertEquals(span.voters(), voters.flatMap(VoterSpan::voters).map(set -> List.copyOf(set.ids())), "describe " + h);
        assertEquals(h > 0 && span.reached() == Status.PROVEN, answer.exposed(), "describe " + h);
        assertEquals(answerAt(cluster, span).below(), answer.status().orElse(answerAt(cluster, span).below()), "describe " + h);
        if (h == span.last() && span.appended().isPresent()) {
            assertEquals(span.appended(), answer.current().voters().map(set -> List.copyOf(set.ids())), "describe " + h);
        }
    }

    private static void assertListAgrees(CaptureInput input, List<CSVRecord> listed, QuorumSpan span, long h) throws Exception {
        List<CSVRecord> asked = new Ran(0, VotersCsv.asked(input, new AskedFor(OptionalLong.of(h), List.of(),
                OptionalLong.empty()), false), "").csv();
        assertTrue(inList(asked, h).contains(said(span)), () -> "voters --at " + h + ": " + asked + " for " + span);
        assertTrue(inList(listed, h).contains(said(span)), () -> "voters at " + h + ": " + inList(listed, h) + " for " + span);
    }

    /** The list has a row for each voter. */
    private static List<Said> inList(List<CSVRecord> rows, long h) {
        return rows.stream().filter(row -> number(row, "high_watermark_from") <= h && h <= number(row, "high_watermark_to"))
            .collect(Collectors.groupingBy(row -> Stream.of("high_watermark_from", "high_watermark_to", "voters_epoch", "status",
                "copies").map(row::get).toList())).values().stream()
            .map(set -> new Said(joined(set.stream().map(row -> row.get("voter_id")).distinct()), set.get(0).get("status"),
                !set.get(0).get("proven_to").isEmpty() && h <= number(set.get(0), "proven_to"))).toList();
    }

    /** An item begins at the offset of its record, and so one below its first high watermark. */
    private static void assertTimelineAgrees(Timeline timeline, QuorumSpan span, long h) {
        List<List<Integer>> drawn = timeline.lanes().stream()
            .filter(lane -> lane.subject().is(Subject.Type.VOTER_SETS)
                && lane.subject().onlyOn().map(copies -> !span.branch().main() && copies.containsAll(span.branch().copies()))
                    .orElse(span.branch().main()))
            .flatMap(lane -> lane.items().stream()).filter(item -> item.offsetFrom() < h && h <= item.offsetTo())
            .map(Item::fact).filter(Fact.Voters.class::isInstance).map(fact -> ((Fact.Voters) fact).ids()).toList();
        assertEquals(span.voters().filter(ids -> h > 0).stream().toList(), drawn, "timeline " + h);
    }

    private static Said said(QuorumSpan span) {
        return new Said(joined(span.voters().orElse(List.of()).stream()), span.status().map(Status::name).orElse(""),
            span.reached() == Status.PROVEN);
    }

    private static void put(Map<At, Said> answers, String branch, long first, long last, Said said) {
        LongStream.rangeClosed(first, last).forEach(h -> assertEquals(null, answers.put(new At(branch, h), said)));
    }

    private static long number(CSVRecord row, String column) {
        return Long.parseLong(row.get(column));
    }

    private static String texts(JsonNode list) {
        return joined(list.valueStream().map(JsonNode::asString));
    }

    private static String joined(Stream<?> values) {
        return values.map(String::valueOf).collect(Collectors.joining(";"));
    }
}
