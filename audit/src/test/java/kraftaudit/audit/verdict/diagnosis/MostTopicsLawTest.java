package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.Branch;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.StateFold;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * No plan of an audit ends with fewer topics than the copies could have saved, and each {@code recover} command in it runs as it
 * is printed. Empty topics alone are no reason to give up a side that has messages.
 */
class MostTopicsLawTest {
    static Stream<String> captures() throws IOException {
        return Sweep.share(Captures.archives()).filter(name -> name.matches(System.getProperty("captures", ".*")));
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("captures")
    void noPlanGivesUpTheSideWithMoreTopics(String archive) throws Exception {
        Path copies = Captures.unpacked(Path.of("..", archive));
        Map<String, Integer> byCopy = new HashMap<>();
        Map<String, Integer> byClusterId = new HashMap<>();
        int most = 0;
        for (Analysis analysis : histories(copies)) {
            for (Branch branch : analysis.cluster().branches()) {
                if (branch.isMain() || Split.of(analysis.cluster(), branch).isPresent()) {
                    int topics = topics(analysis, branch);
                    most = hasOnlyEmptySegments(analysis) ? most : Math.max(most, topics);
                    branch.holders().forEach(copy -> byCopy.merge(copy, topics, Math::max));
                    analysis.cluster().clusterIds().forEach(id -> byClusterId.merge(id, topics, Math::max));
                }
            }
        }
        if (Set.copyOf(byCopy.values()).size() < 2) {
            return;
        }
        for (JsonNode step : Audits.audit(copies.toString()).path("plan")) {
            for (JsonNode printed : step.path("commands")) {
                String command = printed.asString();
                if (command.contains("kraft-audit recover ")) {
                    Ran ran = Ran.run(Stream.of((command.replaceFirst(".*?kraft-audit ", "") + " --format json").split(" "))
                        .map(word -> word.equals("COPIES") ? copies.toString() : word).toArray(String[]::new));
                    assertEquals(0, ran.code(), command + ": " + ran.err());
                    assertTrue(byCopy.get(ran.json().path("source").path("copy").asString()) >= most, command);
                } else if (command.contains(" format --config ")) {
                    assertTrue(byClusterId.get(step.path("clusterId").asString()) >= most, command);
                }
            }
        }
    }

    private static List<Analysis> histories(Path copies) {
        try {
            return CaptureLoader.load(List.of(copies), Pipe.Settings.defaults()).analyses();
        } catch (NothingFound onlyTextLogs) {
            return List.of();
        }
    }

    private static int topics(Analysis analysis, Branch branch) throws IOException {
        try (StateFold fold = analysis.replay(branch, false)) {
            fold.advance(Long.MAX_VALUE, Change.Listener.NONE);
            return fold.state().count(Kind.TOPIC);
        }
    }

    private static boolean hasOnlyEmptySegments(Analysis analysis) {
        List<PartitionFolder> folders = analysis.nodes().stream().flatMap(NodeCopy::folders).toList();
        return !analysis.neighbours().isEmpty() && !folders.isEmpty()
            && folders.stream().allMatch(folder -> folder.log().exact() && folder.log().end() == 0);
    }
}
