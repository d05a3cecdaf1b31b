package kraftaudit.history;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import kraftaudit.production.Production;
import org.apache.kafka.common.utils.Utils;

/**
 * Runs the judges on many seeds; {@code audit/campaign} starts it.
 *
 * <pre>HistoryCampaign histories|weeks|usual|large COUNT [FIRST_SEED]</pre>
 */
public final class HistoryCampaign {
    private HistoryCampaign() {
    }

    public static void main(String... args) throws Exception {
        int first = args.length > 2 ? Integer.parseInt(args[2]) : 1;
        Map<String, Long> figures = new TreeMap<>(Map.of("failed", 0L));
        for (int seed = first; seed < first + Integer.parseInt(args[1]); seed++) {
            Path folder = Files.createTempDirectory("kraft-audit-campaign");
            try {
                run(args[0], seed, folder, figures);
            } catch (AssertionError | RuntimeException wrong) {
                System.out.println("seed " + seed + ": " + wrong);
                figures.merge("failed", 1L, Long::sum);
            } finally {
                Utils.delete(folder.toFile());
            }
        }
        System.out.println(args[1] + " " + args[0] + ": " + figures);
        System.exit(figures.get("failed") == 0 ? 0 : 1);
    }

    private static void run(String what, int seed, Path folder, Map<String, Long> figures) throws Exception {
        switch (what) {
            case "histories" -> history(seed, Canary.NONE, folder, figures);
            case "weeks" -> {
                PlantedWeek.judge(seed, true, Files.createDirectory(folder.resolve("planted")));
                PlantedWeek.judge(seed, false, Files.createDirectory(folder.resolve("routine")));
            }
            default -> {
                Production.main(folder.resolve("week").toString(), what, "seed=" + seed);
                WeekJudge.judge(folder.resolve("week"));
            }
        }
    }

    static void history(long seed, Canary canary, Path folder, Map<String, Long> figures) throws Exception {
        Trial trial = Trial.of(seed, canary, folder);
        new StateJudge(trial, figures).judge();
        new RegistryJudge(trial, figures).judge();
        new HealthJudge(trial, canary, figures).judge();
    }
}
