package kraftaudit.audit.views.changes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.changes.Outage.Problem;
import kraftaudit.replay.state.Origin;

/** Outages for people: partitions with one fate are one paragraph, below a sentence about the worst time. */
public final class OutageText implements Consumer<Outage> {
    private static final int NAMED = 8;

    /** Partitions without a leader before those that lack replicas. */
    private static final Comparator<Map.Entry<Fate, List<String>>> ORDER =
        Comparator.<Map.Entry<Fate, List<String>>>comparingLong(fate -> fate.getKey().from())
        .thenComparing(fate -> fate.getKey().problem());
    /** {@code orders-2} before {@code orders-10}. */
    private static final Comparator<String> BY_NUMBER = Comparator.<String, String>comparing(
        partition -> partition.substring(0, partition.lastIndexOf('-') + 1)).thenComparingInt(String::length)
        .thenComparing(partition -> partition);

    private final boolean details;
    private final Map<Fate, List<String>> partitions = new LinkedHashMap<>();
    private final Map<Fate, Long> longest = new LinkedHashMap<>();

    /** What partitions have in common that are told of together. */
    private record Fate(Problem problem, long from, Optional<Long> to, boolean cut, String begun, String ended) {
    }

    /** @param details whether every partition is named */
    public OutageText(boolean details) {
        this.details = details;
    }

    @Override
    public void accept(Outage outage) {
        Fate fate = new Fate(outage.problem(), second(outage.from()), outage.to().map(OutageText::second), outage.cut(),
            outage.begun(), outage.ended());
        partitions.computeIfAbsent(fate, any -> new ArrayList<>()).add(outage.partition());
        longest.merge(fate, outage.milliseconds().orElse(0), Math::max);
    }

    /** Partitions that recover within a second have one fate. */
    private static long second(Origin at) {
        return at.timestamp() / 1000 * 1000;
    }

    /** Writes everything that was told. */
    public void write(ClusterChanges.Outages found, Page page) {
        if (!found.unclean().isEmpty()) {
            page.line(0, 2, English.sentences(List.of(unclean(found.unclean().size()))) + ": "
                + names(found.unclean().stream().sorted(BY_NUMBER).toList()) + ".");
        }
        boolean none = found.spells().stream().noneMatch(spell -> spell.problem() == Problem.NO_LEADER);
        if (!none || found.felt().isEmpty()) {
            page.line(0, 2, English.sentences(none && found.gap()
                ? List.of("no partition was without a leader in the records that are here")
                : clauses(found.spells(), "at the end")) + ".");
        }
        found.felt().ifPresent(clause -> page.line(0, 2,
            IncidentWords.sentence((none ? "" : "before Kafka noticed a failure, ") + clause)));
        page.line(0, 2, "A broker that stops for a few seconds can leave no trace, although its clients have to wait.");
        partitions.entrySet().stream().sorted(ORDER).forEach(fate -> {
            Fate what = fate.getKey();
            List<String> names = fate.getValue().stream().sorted(BY_NUMBER).toList();
            String times = Times.second(what.from()) + what.to()
                .map(to -> " to " + Times.second(to)
                + (what.cut() ? " or later" : " (" + Times.lasted(longest.get(what)) + ")"))
                .orElse(", and still at the end");
            page.blank().line(2, 4, times + ": " + English.count(names.size(), "partition") + " with "
                + what.problem().words() + ": "
                + names(names));
            if (!what.begun().isEmpty()) {
                page.line(4, 6, "began: " + what.begun());
            }
            if (!what.ended().isEmpty()) {
                page.line(4, 6, "ended: " + what.ended());
            }
        });
    }

    private String names(List<String> names) {
        return String.join(", ", details ? names : names.subList(0, Math.min(NAMED, names.size())))
            + (details || names.size() <= NAMED ? "" : " and " + (names.size() - NAMED) + " more (--details names them)");
    }

    /** The worst that can happen to a partition, as a clause. */
    static String unclean(int partitions) {
        return English.count(partitions, "partition") + " got an unclean leader (`partitions` counts the lost messages)";
    }

    /**
     * What still has no leader, then the longest time without one that ended: "21 partitions have no leader at the end, the first
     * since 2026-12-17 09:12:18Z, if the last records were committed" and "earlier, 4 partitions had no leader between 09:08:14Z
     * and 09:10:08Z, each for up to 1 min 25 s". One that lasted all that time was without a leader "for 5 s from 02:00:00Z".
     *
     * @param end how the end is called
     */
    public static List<String> clauses(List<Spell> spells, String end) {
        List<Spell> without = spells.stream().filter(spell -> spell.problem() == Problem.NO_LEADER).toList();
        Optional<Spell> lasting = without.stream().filter(spell -> spell.to().isEmpty()).findFirst();
        Optional<Spell> worst = without.stream().filter(spell -> spell.to().isPresent() || spell.longest() > 0)
            .max(Comparator.comparingLong(Spell::longest));
        List<String> clauses = new ArrayList<>();
        lasting.ifPresent(spell -> {
            boolean one = spell.last() == 1;
            String since = Times.second(spell.from().timestamp());
            String lack = English.count(spell.last(), "partition") + (one ? " has no leader " : " have no leader ") + end;
            clauses.add(lack + (one ? ", since " : ", the first since ") + since + condition(spell));
        });
        worst.ifPresent(spell -> clauses.add(spell.to().isEmpty()
            ? "others were without one for up to " + Times.lasted(spell.longest()) : ended(spell, lasting, without)));
        return clauses.isEmpty() ? List.of("the metadata log shows no partition without a leader") : clauses;
    }

    /** Nobody has acted on a record that was never committed. */
    private static String condition(Spell spell) {
        return spell.unproven() == 0 ? "" : (spell.unproven() == spell.last() ? ", " : ", " + spell.unproven() + " of them only ")
            + "if the last records were committed";
    }

    private static String ended(Spell spell, Optional<Spell> lasting, List<Spell> without) {
        List<Spell> others = without.stream().filter(other -> other != spell && other.to().isPresent()).toList();
        String more = others.isEmpty() ? "" : "; " + English.count(others.size(), "shorter outage")
            + (others.size() == 1 ? " hit " : " hit up to ")
            + English.count(others.stream().mapToInt(Spell::partitions).max().orElseThrow(), "partition")
            + (others.size() == 1 ? "" : " each");
        boolean one = spell.partitions() == 1;
        long from = spell.from().timestamp();
        long to = spell.to().orElseThrow().timestamp();
        String begun = lasting.map(told -> Times.second(from, told.from().timestamp())).orElseGet(() -> Times.second(from));
        String longest = Times.lasted(spell.longest());
        if (to == from) {
            // Only a checkpoint shows it, and the records around that are missing.
            return (lasting.isPresent() ? "earlier, " : "") + English.count(spell.partitions(), "partition")
                + " had no leader at " + begun
                + more;
        }
        return (lasting.isPresent() ? "earlier, " : "") + English.count(spell.partitions(), "partition") + " had no leader "
            + (to - from == spell.longest() ? "for " + (one ? "" : "up to ") + longest + " from " + begun + (one ? "" : " on")
            : "between " + begun + " and " + Times.second(to, from) + ", each for up to " + longest)
            + more;
    }
}
