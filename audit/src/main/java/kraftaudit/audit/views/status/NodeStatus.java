package kraftaudit.audit.views.status;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.collect.FolderStatus;
import kraftaudit.reader.collect.Journal;
import kraftaudit.reader.collect.LastRound;
import kraftaudit.reader.collect.RedactedCopy;

/** Whether collecting works for one node. */
public record NodeStatus(FolderStatus folder, LastRound.Node node, State state, Duration maxAge) {
    private static final Duration AGE_WITH_FOLLOW = Duration.ofMinutes(5);
    private static final Duration AGE_OF_DAILY_RUN = Duration.ofHours(26);
    /** A quorum with a leader writes two records a second. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    public enum State {
        OK,
        /** The collector works, but Kafka is stopped, cut off or without a leader. */
        KAFKA_SILENT,
        /** Records are collected, but text logs, a checkpoint or a seal are not. */
        PARTIAL,
        /** The last round could not collect the records. */
        STUCK,
        /** There was no recent round. */
        STALE;

        public boolean works() {
            return this == OK || this == KAFKA_SILENT;
        }
    }

    /** @param maxAge empty for one that suits the way in which each collector is run */
    public static List<NodeStatus> of(List<Path> folders, Optional<Duration> maxAge, Instant now) {
        Map<Path, FolderStatus> found = new LinkedHashMap<>();
        folders.forEach(given -> FolderStatus.in(given, now).forEach(folder -> found.putIfAbsent(folder.folder(), folder)));
        List<NodeStatus> all = new ArrayList<>();
        for (FolderStatus folder : found.values()) {
            Duration age = maxAge.orElse(folder.round().follows() ? AGE_WITH_FOLLOW : AGE_OF_DAILY_RUN);
            folder.round().nodes().forEach(node -> all.add(new NodeStatus(folder, node, state(folder, node, age, now), age)));
        }
        return all;
    }

    private static State state(FolderStatus folder, LastRound.Node node, Duration maxAge, Instant now) {
        Instant round = lastRound(folder, node);
        if (Duration.between(round, now).abs().compareTo(maxAge) > 0) {
            return State.STALE;
        }
        if (node.currentProblem().isPresent()) {
            return node.goodRound().equals(Optional.of(round)) ? State.PARTIAL : State.STUCK;
        }
        boolean isSilent = node.newest().filter(record -> record.time().isBefore(round.minus(SILENCE))).isPresent();
        return isSilent ? State.KAFKA_SILENT : State.OK;
    }

    private static Instant lastRound(FolderStatus folder, LastRound.Node node) {
        return node.goodRound().filter(good -> node.currentProblem().isEmpty()).orElse(folder.round().time());
    }

    /** Such a copy only shows how collecting went until it was made. */
    public boolean isOfRedactedCopy() {
        return RedactedCopy.is(folder.folder());
    }

    /** The last round that looked for this node, whether or not it failed. */
    Instant lastRound() {
        return lastRound(folder, node);
    }

    /** Whether the month of its newest record is sealed, as it is after {@code collect --seal}. */
    boolean isSealedToTheEnd() {
        return folder.lastSeal().flatMap(seal -> node.newest()
            .filter(record -> !YearMonth.from(record.time().atOffset(ZoneOffset.UTC)).isAfter(seal.month()))).isPresent();
    }

    public static boolean allWork(List<NodeStatus> nodes) {
        return nodes.stream().allMatch(node -> node.state.works());
    }

    Optional<Integer> nodeId() {
        return Optional.of(node.name()).filter(name -> name.matches("node[0-9]{1,10}"))
            .map(name -> (int) Long.parseLong(name.substring("node".length())));
    }

    Optional<LastRound.Disk> disk() {
        return folder.round().disk();
    }

    List<Journal.Gap> gaps() {
        return folder.gaps().stream().filter(gap -> gap.node().equals(node.name())).toList();
    }

    List<Journal.Damage> damage() {
        return folder.damage().stream().filter(damage -> damage.node().equals(node.name())).toList();
    }

    List<String> deletedCopies() {
        return folder.deleted().stream().filter(copy -> copy.contains("/" + node.name() + "/")).toList();
    }
}
