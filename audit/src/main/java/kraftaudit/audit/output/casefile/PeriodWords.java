package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.words.CoverageWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Kind;

/** The account of a period for the first page of a report. */
public final class PeriodWords {
    private PeriodWords() {
    }

    /** The section of the first page; empty if no period was asked for and the log is in one piece. */
    public static Optional<PeriodSection> section(PeriodAccount account) {
        if (account.isWhole() && account.stretches().size() == 1) {
            return Optional.empty();
        }
        List<List<String>> rows = new ArrayList<>(List.of(List.of("from", "until", "offsets", "coverage")));
        for (Stretch stretch : account.stretches()) {
            rows.add(List.of(Times.ifKnown(stretch.from()), Times.ifKnown(stretch.until()),
                stretch.fromOffset().isEmpty() || stretch.untilOffset().orElse(0) <= stretch.fromOffset().getAsLong() ? ""
                    : stretch.fromOffset().getAsLong() + " to " + (stretch.untilOffset().getAsLong() - 1),
                coverage(stretch) + (note(stretch).isEmpty() ? "" : ": " + note(stretch))));
        }
        return Optional.of(new PeriodSection(Words.cluster(account.analysis().cluster()) + ": the period", summary(account), rows,
            account.isWhole() ? "" : "Faults, routine events, the timeline and the tables of voters, changes and access cover "
                + "only the period. Rules were applied to every file, and answers about the present come from the newest "
                + "copies."));
    }

    private static String coverage(Stretch stretch) {
        if (stretch.isHeld()) {
            return stretch.extent() == Stretch.Extent.COVERED ? "covered" : "PARTLY covered";
        }
        return "NOT covered";
    }

    private static String summary(PeriodAccount account) {
        List<Stretch> missing = account.stretches().stream().filter(stretch -> !stretch.isHeld()).toList();
        String period = account.isWhole() ? "the time from the first record to the last"
            : "the period" + account.period().given();
        if (missing.isEmpty() || missing.size() == account.stretches().size()) {
            return "The copies hold " + (missing.isEmpty() ? "every" : "NO") + " record of " + period + ".";
        }
        boolean timed = missing.stream().allMatch(one -> Times.isTime(one.from()) && Times.isTime(one.until()));
        long ms = missing.stream().mapToLong(stretch -> Math.max(0, stretch.until() - stretch.from())).sum();
        return "Of " + period + ", " + (missing.size() == 1 ? "1 part is" : missing.size() + " parts are") + " NOT covered"
            + (timed ? " (" + Times.lasted(ms) + ")." : ".");
    }

    static String note(Stretch stretch) {
        return switch (stretch.extent()) {
            case COVERED, PARTIAL -> Stream.of(
                    stretch.unproven() == 0 ? ""
                        : Names.count(stretch.unproven(), "record") + " at the end not known to be final",
                    stretch.holes().isEmpty() ? "" : "not examined: " + CoverageWords.holes(stretch.holes()))
                .filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
            case GAP -> "no copy holds these records; " + stretch.net().map(PeriodWords::net)
                .orElse("the net difference is unknown, as no checkpoint shows the state on one side");
            case BEFORE_LOG -> stretch.untilOffset().orElseThrow() == 0 ? "before the first record of the metadata log"
                : "before the oldest record of this history";
            case AFTER_LOG -> "after the newest record of this history";
            case NO_LOG -> "no log could be examined";
        };
    }

    private static String net(List<Change> changes) {
        Map<Kind, Long> counts = changes.stream()
            .collect(Collectors.groupingBy(change -> change.entity().kind(), TreeMap::new, Collectors.counting()));
        return counts.isEmpty() ? "no known value differs before and after the gap" : "net difference (gaps.csv): "
            + English.list(counts.entrySet().stream().map(count -> count.getKey() == Kind.CLUSTER ? "values of the cluster"
                : Names.count(count.getValue(), count.getKey() == Kind.ACL ? "ACL" : count.getKey().toString())).toList());
    }
}
