package kraftaudit.audit.verdict.compliance;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;

/** Words that the terminal, the report and the window share. */
public final class ComplianceWords {
    private ComplianceWords() {
    }

    public static String word(Result result) {
        return result.name().replace('_', ' ');
    }

    /** The reason for the verdict on one cluster, or how many of several have each verdict. */
    public static String summary(List<Compliance> clusters) {
        boolean oneReason = clusters.stream().map(Compliance::summary).distinct().count() == 1;
        boolean oneId = clusters.stream().map(Compliance::clusterId).distinct().count() == 1
            && clusters.stream().allMatch(cluster -> cluster.verdict() == Result.FAIL);
        if (oneReason || oneId) {
            return clusters.get(0).summary();
        }
        Map<Result, Long> counts = clusters.stream()
            .collect(Collectors.groupingBy(Compliance::verdict, TreeMap::new, Collectors.counting()));
        return Names.count(clusters.size(), "cluster") + ": "
            + English.list(counts.entrySet().stream().map(count -> count.getValue() + " " + count.getKey()).toList()) + ".";
    }

    /** The reasons of consecutive controls, in which a reason that was just given is not spelt out again. */
    public static List<String> withoutRepeats(List<String> reasons) {
        List<String> shown = new ArrayList<>();
        String given = "";
        for (String reason : reasons) {
            if (!given.isEmpty() && reason.startsWith(given)) {
                shown.add("For the same reason." + reason.substring(given.length()));
            } else {
                shown.add(reason);
                given = reason;
            }
        }
        return shown;
    }
}
