package kraftaudit.simulation.restart;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Runs many histories. */
public final class RestartCampaign {
    private static final int SHOWN = 20;

    private RestartCampaign() {
    }

    /** @param faults each with its seed */
    public record Summary(Map<Trial.Ending, Long> endings, List<String> faults) {
    }

    static Summary run(long first, long count) {
        return run(first, count, Advisor.MODEL);
    }

    public static Summary run(long first, long count, Advisor advisor) {
        Map<Trial.Ending, Long> endings = new EnumMap<>(Trial.Ending.class);
        List<String> faults = new ArrayList<>();
        for (long seed = first; seed < first + count; seed++) {
            Trial.Result result = new Trial(seed, Canary.NONE, advisor).run();
            endings.merge(result.ending(), 1L, Long::sum);
            if (result.fault().isPresent() || result.refused()) {
                faults.add("seed " + seed + ", " + result.ending() + ": " + result.fault().orElse("the gate refuses the plan"));
            }
        }
        return new Summary(endings, faults);
    }

    /** @param args the first seed and the number of histories */
    public static void report(String[] args, Advisor advisor) {
        Summary summary = run(Long.parseLong(args[0]), Long.parseLong(args[1]), advisor);
        System.out.println(summary.endings() + ", " + summary.faults().size() + " failed");
        summary.faults().stream().limit(SHOWN).forEach(System.out::println);
        System.exit(summary.faults().isEmpty() ? 0 : 1);
    }
}
