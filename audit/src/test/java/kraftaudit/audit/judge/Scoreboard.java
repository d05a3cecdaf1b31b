package kraftaudit.audit.judge;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import kraftaudit.audit.judge.Ruling.Outcome;
import kraftaudit.audit.judge.Score.Naming;
import kraftaudit.audit.judge.Score.Outage;
import kraftaudit.audit.judge.Truth.Logs;

/** The scores of many histories for one kind of capture, beside their targets. */
record Scoreboard(Logs logs, List<Score> scores) {
    private static final long END_TOLERANCE_MS = 3000;

    enum Claim {
        NO_FALSE_FACT("false facts"),
        OUTAGES_COVERED("seconds of refused writes covered"),
        ENDS_CLOSE("their ends within 3 s"),
        LOSSES_NAMED("partitions with losses named"),
        CAUSES_NAMED("played causes named"),
        NO_ALARM("alarms in healthy histories");

        private final String title;

        Claim(String title) {
            this.title = title;
        }
    }

    /** @param misses each with the name of its history */
    record Row(Claim claim, String result, boolean meetsTarget, List<String> misses) {}

    List<Row> rows() {
        return List.of(falseFacts(), coverage(), ends(), losses(), causes(), alarms());
    }

    List<Claim> missed() {
        return rows().stream().filter(row -> !row.meetsTarget()).map(Row::claim).toList();
    }

    private Row falseFacts() {
        List<String> wrong = named(score -> score.rulings(Outcome.FALSE).stream().map(Ruling::toString));
        return new Row(Claim.NO_FALSE_FACT, "%d, beside %d true and %d unobserved ones".formatted(wrong.size(),
            all(score -> score.rulings(Outcome.TRUE)).size(), all(score -> score.rulings(Outcome.UNOBSERVED)).size()),
            wrong.isEmpty(), wrong);
    }

    private Row coverage() {
        List<Outage> outages = all(Score::outages);
        long length = sum(outages, Outage::lengthMs);
        long covered = sum(outages, Outage::coveredMs);
        return new Row(Claim.OUTAGES_COVERED, "%s; %d s as certain".formatted(share(covered / 1000, length / 1000),
            sum(outages, Outage::certainMs) / 1000), 100 * covered >= 95 * length,
            outagesWith(outage -> outage.lengthMs() - outage.coveredMs() > END_TOLERANCE_MS));
    }

    private Row ends() {
        List<Outage> outages = all(Score::outages);
        List<Long> errors = outages.stream().flatMap(outage -> outage.errorsMs().stream()).toList();
        long close = errors.stream().filter(error -> error <= END_TOLERANCE_MS).count();
        return new Row(Claim.ENDS_CLOSE, share(close, 2L * outages.size()) + "; off by " + spread(errors),
            logs == Logs.NONE || close == 2L * outages.size(), logs == Logs.NONE ? List.of()
                : outagesWith(outage -> outage.errorsMs().stream().anyMatch(error -> error > END_TOLERANCE_MS)));
    }

    private List<String> outagesWith(Predicate<Outage> flaw) {
        return named(score -> score.outages().stream().filter(flaw).map(Outage::words));
    }

    private Row losses() {
        List<String> missed = unnamed(Score::losses);
        return new Row(Claim.LOSSES_NAMED, namings(all(Score::losses)) + " as certain; " + sum(scores, Score::needlessLosses)
            + " needlessly; " + sum(scores, Score::handoverLosses) + " handovers not counted", missed.isEmpty(), missed);
    }

    /** The target is for the default archives. */
    private Row causes() {
        List<Naming> causes = all(Score::causes);
        List<String> missed = unnamed(Score::causes);
        return new Row(Claim.CAUSES_NAMED, namings(causes) + " with one state",
            logs == Logs.NONE || 10 * missed.size() <= causes.size(), missed);
    }

    private Row alarms() {
        List<String> alarms = named(score -> score.alarms().stream());
        return new Row(Claim.NO_ALARM, alarms.size() + " in " + scores.stream().filter(score -> score.played().truth().healthy())
            .count() + " histories", alarms.isEmpty(), alarms);
    }

    /** An account that leaves everything open has no false fact, but shows here. */
    private List<String> widths() {
        List<Integer> sets = all(score -> score.account().nodes()).stream().map(fact -> fact.states().size()).toList();
        return List.of(
            line("width of the times of nodes", spread(all(score -> score.widthsMs(Account::nodes)))),
            line("width of the times of links", spread(all(score -> score.widthsMs(Account::links)))),
            line("width of the times of the quorum", spread(all(score -> score.widthsMs(Account::quorum)))),
            line("width of the times of partitions", spread(all(score -> score.widthsMs(Account::partitions)))),
            line("working seconds within outages", Long.toString(sum(scores, Score::excessMs) / 1000)),
            line("node facts with a single state", share(sets.stream().filter(size -> size == 1).count(), sets.size())
                + String.format(Locale.ROOT, "; %.1f states on average",
                    sets.stream().mapToInt(size -> size).average().orElse(0))));
    }

    List<String> table() {
        List<String> lines = new ArrayList<>(List.of(logs + " text logs, " + scores.size() + " histories"));
        rows().forEach(row -> lines.add(line(row.claim().title, row.result() + (row.meetsTarget() ? "" : "  MISSED"))));
        lines.addAll(widths());
        return lines;
    }

    List<String> misses() {
        return rows().stream().filter(row -> !row.misses().isEmpty()).flatMap(row -> Stream.concat(
            Stream.of(logs + " text logs, " + row.claim().title), row.misses().stream().map(miss -> "  " + miss))).toList();
    }

    private static String line(String title, String value) {
        return "  %-35s %s".formatted(title, value);
    }

    private <T> List<T> all(Function<Score, Collection<T>> items) {
        return scores.stream().flatMap(score -> items.apply(score).stream()).toList();
    }

    private List<String> named(Function<Score, Stream<String>> lines) {
        return all(score -> lines.apply(score).map(line -> score.history() + "  " + line).toList());
    }

    private List<String> unnamed(Function<Score, List<Naming>> namings) {
        return named(score -> namings.apply(score).stream().filter(naming -> !naming.isNamed()).map(Naming::words));
    }

    private static String namings(List<Naming> namings) {
        return share(namings.stream().filter(Naming::isNamed).count(), namings.size()) + "; "
            + namings.stream().filter(Naming::isExact).count();
    }

    private static <T> long sum(List<T> items, ToLongFunction<T> value) {
        return items.stream().mapToLong(value).sum();
    }

    private static String share(long part, long whole) {
        return part + " of " + whole + (whole == 0 ? "" : " (" + 100 * part / whole + "%)");
    }

    private static String spread(List<Long> millis) {
        List<Long> sorted = millis.stream().sorted().toList();
        return sorted.isEmpty() ? "none" : String.format(Locale.ROOT, "median %.1f s, 9 of 10 up to %.1f s, worst %.1f s",
            sorted.get(sorted.size() / 2) / 1000.0, sorted.get(sorted.size() * 9 / 10) / 1000.0, sorted.getLast() / 1000.0);
    }
}
