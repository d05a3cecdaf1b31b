package kraftaudit.audit.facts.lineage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Compares {@code voters} and {@code describe} with the live quorum, on the histories of {@code aged-campaign breaks}: with the
 * later copies, with both captures, and with the collected folders. None may be wrong, at most 5% may be undecided, and
 * {@code check} must not pass across lost commits if it has the earlier records.
 */
public final class PresentJudge {
    private PresentJudge() {
    }

    public static void main(String[] args) throws Exception {
        PresentLaws laws = new PresentLaws();
        int cases = 0;
        int undecided = 0;
        List<Path> histories;
        try (Stream<Path> folders = Files.list(Path.of(args[0]))) {
            histories = folders.filter(one -> Files.exists(one.resolve("truth.json"))).sorted().toList();
        }
        for (Path history : histories) {
            JsonNode truth = new ObjectMapper().readTree(history.resolve("truth.json").toFile());
            for (List<String> input : List.of(List.of("later"), List.of("earlier", "later"), List.of("collected"))) {
                Views views = new Views(input.stream().map(history::resolve).toList());
                laws.matches(truth.get("voters").valueStream().map(JsonNode::asInt).toList(), truth.get("leader").asInt(), views);
                laws.viewsAgree(views);
                laws.timeRunsForward(views);
                boolean lostCommits = truth.get("lostCommits").asBoolean();
                laws.require(lostCommits ? input.equals(List.of("later")) || !views.verdict().equals("PASS")
                    : !views.verdict().equals("FAIL"), "verdict", views.verdict() + " for " + views);
                laws.require(views.breaks().size() <= (lostCommits ? 1 : 0), "breaks", "too many for " + views);
                boolean isOpen = views.voters().isEmpty() || views.described().isEmpty() || views.leader().isEmpty();
                System.out.println(history.getFileName() + " " + input + " " + views.verdict() + " "
                    + views.breaks().stream().map(one -> one.path("kind").asString()).toList() + (isOpen ? " undecided" : ""));
                undecided += isOpen ? 1 : 0;
                cases++;
            }
        }
        laws.violations.forEach(System.out::println);
        System.out.println(cases + " cases, " + undecided + " undecided, " + laws.violations.size() + " wrong answers");
        System.exit(cases > 0 && laws.violations.isEmpty() && 20 * undecided <= cases ? 0 : 1);
    }
}
