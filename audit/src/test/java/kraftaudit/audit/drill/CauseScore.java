package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.drill.CauseJudge.Said;
import kraftaudit.audit.screen.CampaignScreens;
import tools.jackson.databind.JsonNode;

/**
 * Audits the captures of {@link CauseBenchmark}, with all sources and with fewer, and prints every miss and the totals. It exits
 * with 1 if there is no capture, or if an audit with all sources gives a false all-clear or a false alarm.
 */
public final class CauseScore {
    private final Map<Sources, Map<String, Integer>> totals = new EnumMap<>(Sources.class);

    /** What the product is given. */
    private enum Sources {
        ALL(path -> true),
        /** Then nothing says whether a process runs. */
        WITHOUT_NOTES(path -> !path.endsWith(Testbed.NOTES)),
        METADATA_LOG(path -> path.matches(".*/(__cluster_metadata-0/.*|meta.properties|bootstrap.checkpoint)")),
        TEXT_LOGS(path -> path.contains("/logs/"));

        private final Predicate<String> takes;

        Sources(Predicate<String> takes) {
            this.takes = takes;
        }
    }

    private CauseScore() {
    }

    /** Takes the folders of captures. */
    public static void main(String[] args) throws IOException {
        CauseScore score = new CauseScore();
        for (Path capture : Stream.of(args).map(Path::of).filter(folder -> Files.exists(folder.resolve(Truth.FILE))).toList()) {
            Truth truth = Truth.of(capture);
            for (Sources sources : Sources.values()) {
                String command = sources == Sources.TEXT_LOGS ? "logs" : "audit";
                score.add(capture, sources, truth, Operator.ask(command, part(capture, sources).toString()));
            }
        }
        score.totals.forEach((sources, counts) -> System.out.println(sources + " " + counts));
        Set<String> marks = score.totals.getOrDefault(Sources.ALL, Map.of()).keySet();
        System.exit(CampaignScreens.exitCode(marks.isEmpty() || marks.contains("FALSE_ALL_CLEAR")
            || marks.contains("FALSE_ALARM") ? 1 : 0));
    }

    /** A folder with links to some files of a capture. */
    private static Path part(Path capture, Sources sources) throws IOException {
        Path copies = capture.resolve("copies");
        Path part = capture.resolve(sources.name().toLowerCase(Locale.ROOT));
        if (!Files.exists(part)) {
            try (Stream<Path> files = Files.walk(copies)) {
                for (Path file : files.filter(Files::isRegularFile).map(copies::relativize).toList()) {
                    if (sources.takes.test(file.toString())) {
                        Files.createDirectories(part.resolve(file).getParent());
                        Files.createLink(part.resolve(file), copies.resolve(file));
                    }
                }
            }
        }
        return part;
    }

    /** Without a metadata log there are no diagnoses. The list of trouble that {@code logs} prints takes their place. */
    private static List<Said> diagnoses(JsonNode answer, Sources sources) {
        boolean text = sources == Sources.TEXT_LOGS;
        List<Said> answers = new ArrayList<>();
        answer.get(text ? "trouble" : "diagnoses")
            .forEach(entry -> answers.add(text ? Said.ofTrouble(entry) : Said.of(entry)));
        return answers;
    }

    private static Set<Integer> nodesInPlan(JsonNode answer) {
        Set<Integer> nodes = new HashSet<>();
        answer.get("plan").forEach(step -> step.get("nodes").forEach(node -> nodes.add(node.asInt())));
        return nodes;
    }

    private void add(Path capture, Sources sources, Truth truth, JsonNode answer) {
        CauseJudge judge = new CauseJudge(truth, diagnoses(answer, sources));
        boolean healthy = truth.faults().isEmpty();
        List<String> marks = new ArrayList<>(List.of(healthy ? "HEALTHY" : judge.mark().name()));
        if (judge.isFalseAllClear()) {
            marks.add("FALSE_ALL_CLEAR");
        }
        if (judge.isFalseAlarm()) {
            marks.add("FALSE_ALARM");
        }
        if (sources == Sources.ALL && truth.lasting().size() > 1 && judge.isNeglected(nodesInPlan(answer))) {
            marks.add("NEGLECTED");
        }
        if (judge.isMisdated()) {
            marks.add("MISDATED");
        }
        if (!judge.contradictions().isEmpty()) {
            marks.add("CONTRADICTION");
        }
        marks.forEach(mark -> totals.computeIfAbsent(sources, any -> new TreeMap<>()).merge(mark, 1, Integer::sum));
        if (marks.size() > 1 || !healthy && judge.mark() != CauseJudge.Mark.RIGHT) {
            System.out.println(capture.getFileName() + " " + sources + " " + marks + " " + truth.faults());
            judge.diagnoses().forEach(said -> System.out.printf("    %s %s%s %s%n", said.urgency(), said.kind(), said.nodes(),
                said.summary()));
        }
    }
}
