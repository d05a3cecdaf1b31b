package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.cluster.Coverage;

/** What could not be examined. */
public final class CoverageWords {
    private static final String ASSUMED_MIN_ISR =
        "Where the log does not set min.insync.replicas, 1 is assumed: the capture does not "
        + "show the value in server.properties.";

    private CoverageWords() {
    }

    /** One sentence; empty if the coverage is complete. */
    public static Optional<String> sentence(Coverage coverage) {
        return coverage.holes().isEmpty() ? Optional.empty() : Optional.of("Not examined: " + holes(coverage.holes()) + ".");
    }

    /** Sentences about what limits an answer on the health of partitions. */
    public static List<String> ofHealth(Coverage coverage, boolean assumedMinIsr) {
        return Stream.concat(sentence(coverage).stream(), assumedMinIsr ? Stream.of(ASSUMED_MIN_ISR) : Stream.empty()).toList();
    }

    /** Holes with the same reason are told together. */
    public static String holes(List<Coverage.Hole> holes) {
        Map<Coverage.Reason, List<Coverage.Hole>> alike = new EnumMap<>(Coverage.Reason.class);
        holes.forEach(hole -> alike.computeIfAbsent(hole.reason(), reason -> new ArrayList<>()).add(hole));
        return alike.values().stream().map(CoverageWords::alike).collect(Collectors.joining(", and "));
    }

    private static String alike(List<Coverage.Hole> holes) {
        Coverage.Hole first = holes.get(0);
        long count = holes.stream().mapToLong(Coverage.Hole::count).sum();
        String offsets = (first.to() - first.from() == 1 ? "offset " + first.from() : "offsets " + first.from() + " to "
            + (first.to() - 1))
            + (holes.size() == 1 ? "" : " and " + English.count(holes.size() - 1, "more range"));
        return switch (first.reason()) {
            case NO_LOG -> "what happened to the cluster (there is no metadata log)";
            case UNREADABLE -> "what happened to the cluster (a file could not be read again)";
            case IN_ZOOKEEPER -> "topics, settings and ACLs (ZooKeeper still holds them)";
            case OUTSIDE_LOG -> "the part of the period that the log does not reach";
            case GAP -> offsets + " (in no copy)";
            case NO_CHECKPOINT -> "what did not change in " + offsets + " (no checkpoint shows it)";
            case NOT_UNDERSTOOD -> Names.count(count, "record") + " that this release does not understand";
            case OTHER_QUORUM -> "the full history of the other log (`kraft-audit compare` shows both sides)";
            case DELETED_TOPICS -> "the earlier history of " + Names.count(count, "deleted topic");
            case EARLY_HEALTH -> "the initial state of " + Names.count(count, "partition");
        };
    }
}
