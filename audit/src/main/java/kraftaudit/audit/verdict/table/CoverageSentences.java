package kraftaudit.audit.verdict.table;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.trouble.UnreadLog;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.quorum.sightings.BlindSpot;

/** Says which period the list of voter changes covers, and where changes can be missing. */
public final class CoverageSentences {
    private static final int NAMED = 4;
    /** A quiet controller writes about one line an hour, so a log that ends this much earlier can still be complete. */
    private static final long QUIET_MS = Duration.ofHours(1).toMillis();
    private static final String MAY_NOT_SHOW = "a change that was truncated or aborted may not show.";

    private CoverageSentences() {
    }

    /** About the metadata log, and then about the text logs. */
    public static List<String> all(QuorumTable table) {
        HistoryCoverage coverage = table.coverage();
        if (coverage.examined().isEmpty()) {
            return List.of("The copies hold no record of the metadata log for this period, so any change may be missing.");
        }
        List<String> sentences = new ArrayList<>();
        boolean startsLate = coverage.examined().get(0).first().orElse(0) > 0 && table.period().since().isEmpty();
        String part = coverage.isComplete() ? "" : share(coverage) + " of ";
        sentences.add("The list covers " + part + period(coverage) + "."
            + (startsLate ? " The older metadata log is not in the copies, so earlier changes may be missing." : ""));
        Stream.of(PeriodEdge.beginning(table), PeriodEdge.end(table)).flatMap(Optional::stream).filter(PeriodEdge::isUnsettled)
            .forEach(edge -> sentences.add(edge.sentence()));
        leftOut(coverage).ifPresent(sentences::add);
        Map<Boolean, List<QuorumRow>> isDecided = coverage.missing().stream()
            .collect(Collectors.partitioningBy(gap -> table.votersAcross(gap).isPresent()));
        if (!isDecided.get(false).isEmpty()) {
            sentences.add("The copied metadata log does not cover " + gaps(isDecided.get(false), coverage)
                + ". Changes from that time may be missing, even committed ones.");
        }
        if (!isDecided.get(true).isEmpty()) {
            sentences.add("The copied metadata log does not cover " + gaps(isDecided.get(true), coverage)
                + ", but the static voters cannot have changed then, because there was no election.");
        }
        textLogs(table, coverage.blindSpots()).ifPresent(sentences::add);
        return sentences;
    }

    /** For a picture of the copied records, if the period has more. */
    public static Optional<String> notDrawn(HistoryCoverage coverage) {
        return coverage.missing().isEmpty() ? Optional.empty() : Optional.of("The picture shows only the copied part "
            + "of the period. No copy covers " + gaps(coverage.missing(), coverage) + ".");
    }

    /** About the text logs, unless they only end with a quiet time. */
    static Optional<String> blindSpots(QuorumTable table) {
        HistoryCoverage coverage = table.coverage();
        if (coverage.isOutsideCopies()) {
            return Optional.empty();
        }
        return textLogs(table, coverage.blindSpots().stream().filter(spot -> spot.reason() != BlindSpot.Reason.ENDS_EARLIER
            || spot.time().first() < coverage.until() - QUIET_MS).toList());
    }

    /** From when to when. A bound that was given as an offset need not have a time. */
    public static String period(HistoryCoverage coverage) {
        AskedPeriod asked = coverage.period();
        Optional<String> first = asked.since().flatMap(CoverageSentences::offset);
        Optional<String> last = asked.until().flatMap(CoverageSentences::offset);
        if (last.isEmpty()) {
            return times(coverage.from(), coverage.inclusive(coverage.until()))
                + first.map(offset -> " (from " + offset + ")").orElse("");
        }
        // The record at an offset can have been committed long after its time, so the period does not claim that time.
        String from = first.map(offset -> "from " + offset).orElseGet(() -> Times.ifKnown("from ", coverage.from()));
        return (from + " up to " + last.get()).strip();
    }

    private static Optional<String> offset(AskedPeriod.Bound bound) {
        return bound.time().isPresent() ? Optional.empty() : Optional.of("offset " + Names.number(bound.highWatermark()));
    }

    /** A sentence if the period does not begin with the oldest copied record, although no bound says so. */
    public static Optional<String> leftOut(HistoryCoverage coverage) {
        List<QuorumRow> rows = coverage.leftOut();
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        if (rows.stream().allMatch(row -> row.facts().isEmpty())) {
            return Optional.of("The period leaves out the oldest copied records, which the later ones do not continue.");
        }
        boolean hasVoters = rows.stream().flatMap(row -> row.facts().stream()).allMatch(QuorumRow.Facts::namesVoters);
        long duration = HistoryCoverage.duration(rows);
        return Optional.of("The period leaves out the first " + (duration > 0 ? Times.lasted(duration) : "records")
            + " of the copied log" + Times.ifKnown(", which begins at ", rows.get(0).from()) + ". The files do not show the "
            + (hasVoters ? "metadata.version" : "voters") + " of that time, so a change is possible there.");
    }

    /** How much of the copied log such a period is, in words; empty if it leaves nothing out. */
    public static Optional<String> judgedPart(HistoryCoverage coverage) {
        if (coverage.leftOut().isEmpty()) {
            return Optional.empty();
        }
        long judged = coverage.until() - coverage.from();
        long first = coverage.leftOut().get(0).from();
        if (!Times.isTime(first) || !Times.isTime(coverage.from()) || judged < 0 || first >= coverage.from()) {
            return Optional.of("a part of the time that the copies hold");
        }
        long held = coverage.until() - first;
        return Optional.of("the last " + Times.lasted(judged) + " of the " + Times.lasted(held)
            + " that the copies hold (" + 100 * judged / held + "%)");
    }

    private static String gaps(List<QuorumRow> missing, HistoryCoverage coverage) {
        List<String> named = new ArrayList<>(missing.stream().limit(NAMED).map(row -> gap(row, coverage)).toList());
        if (missing.size() > NAMED) {
            named.add(Names.count(missing.size() - NAMED, "more gap"));
        }
        return English.and(named);
    }

    /** Such as {@code 7.5%}. */
    public static String share(HistoryCoverage coverage) {
        OptionalDouble percent = coverage.percent();
        if (percent.isEmpty()) {
            return "a part";
        } else if (coverage.examined().isEmpty()) {
            return "none";
        }
        return percent.getAsDouble() > 0 ? String.format(Locale.ROOT, "%.1f%%", percent.getAsDouble()) : "a tiny part";
    }

    private static String gap(QuorumRow row, HistoryCoverage coverage) {
        String times = times(row.from(), coverage.inclusive(row.until()));
        if (row.first().isEmpty() || row.place() == QuorumRow.Place.BEFORE_LOG) {
            return times;
        }
        return times + " (high watermarks " + Names.range(row.first().getAsLong(), row.last().orElseThrow()) + ")";
    }

    public static String times(long from, long until) {
        if (Times.isTime(from) && Times.isTime(until)) {
            return Times.ifKnown(from) + " to " + Times.ifKnown(until);
        }
        if (Times.isTime(from)) {
            return "the time after " + Times.ifKnown(from);
        }
        return Times.isTime(until) ? "the time before " + Times.ifKnown(until) : "an unknown period";
    }

    private static Optional<String> textLogs(QuorumTable table, List<BlindSpot> spots) {
        if (spots.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> unusable = UnreadLog.explanation(table.cluster().textLogs().files());
        if (unusable.isPresent() && spots.stream().anyMatch(spot -> spot.reason() == BlindSpot.Reason.NO_LOG)) {
            return Optional.of(unusable.get() + " Without those lines, " + MAY_NOT_SHOW);
        }
        if (table.cluster().analysis().textLogs().nodes().isEmpty()) {
            return Optional.of("Without the controllers' server.log, a change that was truncated or aborted would not show.");
        }
        Map<BlindSpot.Reason, List<BlindSpot>> byReason = spots.stream()
            .collect(Collectors.groupingBy(BlindSpot::reason, TreeMap::new, Collectors.toList()));
        // After a restore or a wipe, a node can have a text log for one generation only.
        boolean hasPast = table.cluster().analysis().generations().size() > 1;
        if (!hasPast && byReason.keySet().equals(Set.of(BlindSpot.Reason.NO_LOG))) {
            return Optional.of("Without the server.log of " + controllers(spots) + ", " + MAY_NOT_SHOW);
        }
        return Optional.of(byReason.values().stream().map(alike -> sentence(alike, hasPast)).collect(Collectors.joining(" "))
            + " Where lines are missing, " + MAY_NOT_SHOW);
    }

    private static String sentence(List<BlindSpot> alike, boolean hasPast) {
        Interval all = alike.stream().map(BlindSpot::time).reduce(Interval::with).orElseThrow();
        String times = times(all.first(), all.last());
        return "The server.log of " + controllers(alike) + switch (alike.get(0).reason()) {
            case NO_LOG -> hasPast ? " does not cover the whole history." : " is missing.";
            case BEGINS_LATER, ENDS_EARLIER -> " does not cover " + (alike.size() > 1 ? "all of " : "") + times + ".";
            case GAP -> " has " + Names.count(alike.size(), "gap") + " from " + times + ".";
            case MISSING_LINES -> " lacks the lines around the election at " + Times.ifKnown(all.first()) + ".";
            case FILTERED -> " seems to be filtered.";
            case UNREADABLE_LINE -> " has " + Names.count(alike.size(), "line")
                + " about the voters that could not be read, from " + times + ".";
            case NO_TIME_ZONE -> " covers an unknown period; give its time zone with --log-zone.";
        };
    }

    private static String controllers(List<BlindSpot> spots) {
        return Names.controllers(spots.stream().map(BlindSpot::node).distinct().sorted().toList());
    }
}
