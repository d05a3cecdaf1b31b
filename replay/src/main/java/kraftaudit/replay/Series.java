package kraftaudit.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.EpochSpan;

/** Copies of one cluster from several times: which were taken together, and which is the newest of each node. */
public final class Series {
    /** Notes of {@code collect} that are closer in time than this can be of one round over all nodes. */
    private static final Duration ONE_ROUND = Duration.ofMinutes(30);
    /** A collector may run only once a day. */
    private static final Duration ABANDONED = Duration.ofHours(26);
    private static final Comparator<CopyHistory> BY_PROGRESS = Comparator.comparingInt(Series::epoch)
        .thenComparingInt(Series::ledEpoch)
        .thenComparingLong(copy -> lastLed(copy).map(EpochSpan::endOffset).orElse(copy.held().endOffset()))
        .thenComparingLong(copy -> copy.held().endOffset());

    private final List<CopyHistory> copies;
    private final Map<Integer, List<CopyHistory>> byNode = new TreeMap<>();
    private final List<List<CopyHistory>> captures;
    private final Set<String> earlier = new HashSet<>();
    private final Set<String> past = new HashSet<>();

    /** Sorts the copies of one cluster. */
    public Series(List<CopyHistory> copies) {
        this.copies = List.copyOf(copies);
        copies.forEach(copy -> copy.id().nodeId().ifPresent(id -> byNode.computeIfAbsent(id, k -> new ArrayList<>()).add(copy)));
        captures = hasNodeTwice(copies) ? group() : List.of();
        for (List<CopyHistory> own : byNode.values()) {
            if (own.size() > 1) {
                own.sort(order(own));
                CopyHistory last = own.get(own.size() - 1);
                own.stream().filter(copy -> copy != last && areOfTwoTimes(copy, last))
                    .forEach(copy -> earlier.add(copy.id().name()));
            }
        }
        past.addAll(earlier);
        captures.stream().map(capture -> capture.stream().map(copy -> copy.id().name()).toList())
            .filter(names -> names.stream().anyMatch(earlier::contains)).forEach(past::addAll);
        addAbandoned();
        if (past.size() == copies.size()) {
            // The folders mix the times, so none of them is the newest capture.
            past.retainAll(earlier);
        }
    }

    /** The collector of a retired node has stopped, while those of the others went on. */
    private void addAbandoned() {
        for (CopyHistory copy : copies) {
            if (followedSince(copy).isPresent()) {
                Instant overdue = noted(copy).orElseThrow().plus(ABANDONED);
                if (copies.stream().flatMap(other -> noted(other).stream()).anyMatch(overdue::isBefore)) {
                    past.add(copy.id().name());
                }
            }
        }
    }

    private static Optional<Instant> followedSince(CopyHistory copy) {
        return CollectedNotes.followedSince(copy.scan());
    }

    /** Whether a short name such as {@code node1@2026-10-01} fits a folder, for those who have not replayed the capture. */
    public static boolean isShortName(String name, String node, String label) {
        return Stream.of(Labels.date(label).stream(), Labels.stamp(label).stream(), Stream.of(label.split("/")))
            .flatMap(tags -> tags).anyMatch(tag -> name.equals(node + "@" + tag));
    }

    /** Whether the folders have different dates, even if no node was copied twice. */
    boolean hasSeveralDates() {
        return copies.stream().flatMap(copy -> Labels.date(copy.id().label()).stream()).distinct().count() > 1;
    }

    /** Whether some node was copied at several times. */
    public boolean hasSeveralTimes() {
        return !earlier.isEmpty();
    }

    /** Whether the node of a copy was copied again later. Such a copy is evidence about the past, not about the present. */
    public boolean isEarlier(String copy) {
        return earlier.contains(copy);
    }

    /** The newest copy of each node, in the order given. Two directories that claim a node id at one time are both here. */
    public List<CopyHistory> newest() {
        return copies.stream().filter(copy -> !isEarlier(copy.id().name())).toList();
    }

    /** Whether a copy shows the present. That of a node which later captures leave out does not, although it is its newest. */
    public boolean isCurrent(String copy) {
        return !past.contains(copy);
    }

    /** The copies that show the present, in the order given. */
    public List<CopyHistory> current() {
        return copies.stream().filter(copy -> isCurrent(copy.id().name())).toList();
    }

    /** The current copies of a voter: its node id and, where the voter has one, its directory id. */
    public List<CopyHistory> copiesOf(Voter voter) {
        return current().stream().filter(copy -> copy.id().nodeId().equals(OptionalInt.of(voter.id())))
            .filter(copy -> voter.directoryId().isZero() || copy.id().directoryId().equals(Optional.of(voter.directoryId())))
            .toList();
    }

    /** The copies of a node, oldest first. */
    public List<CopyHistory> of(int nodeId) {
        return List.copyOf(byNode.getOrDefault(nodeId, List.of()));
    }

    /** The largest sets of copies with a common folder or date in which no node occurs twice; empty if none does at all. */
    List<List<CopyHistory>> captures() {
        return captures;
    }

    private List<List<CopyHistory>> group() {
        Map<String, List<CopyHistory>> sets = new TreeMap<>();
        // The folder of a followed copy is named after its beginning, so it does not show which copies end together.
        for (CopyHistory copy : copies.stream().filter(any -> followedSince(any).isEmpty()).toList()) {
            String label = copy.id().label();
            Stream.of(Labels.folders(label).stream(), Labels.date(label).stream(), Labels.stamp(label).stream())
                .flatMap(keys -> keys).distinct().forEach(key -> sets.computeIfAbsent(key, k -> new ArrayList<>()).add(copy));
        }
        Set<CopyId> placed = new HashSet<>();
        List<List<CopyHistory>> largest = new ArrayList<>();
        for (List<CopyHistory> set : sets.values().stream().sorted(Comparator.comparingInt(some -> -some.size())).toList()) {
            if (!hasNodeTwice(set) && placed.addAll(set.stream().map(CopyHistory::id).toList())) {
                largest.add(set);
            }
        }
        return largest;
    }

    private static boolean hasNodeTwice(List<CopyHistory> some) {
        Set<Integer> seen = new HashSet<>();
        return some.stream().flatMapToInt(copy -> copy.id().nodeId().stream()).anyMatch(id -> !seen.add(id));
    }

    /** A replaced or restored disk has less than the one before it, so how far a log has come decides only as a last resort. */
    private Comparator<CopyHistory> order(List<CopyHistory> own) {
        if (own.stream().allMatch(copy -> noted(copy).isPresent())) {
            return Comparator.<CopyHistory, Instant>comparing(copy -> noted(copy).orElseThrow()).thenComparing(BY_PROGRESS);
        }
        boolean dated = own.stream().allMatch(copy -> Labels.stamp(copy.id().label()).isPresent());
        return Comparator.<CopyHistory, String>comparing(copy -> dated ? Labels.stamp(copy.id().label()).orElseThrow() : "")
            .thenComparing(copy -> Collections.max(captureOf(copy), BY_PROGRESS), BY_PROGRESS).thenComparing(BY_PROGRESS);
    }

    private List<CopyHistory> captureOf(CopyHistory copy) {
        return captures.stream().filter(set -> set.stream().anyMatch(one -> one == copy)).findFirst().orElse(List.of(copy));
    }

    /** Whether two copies with one node id are of two times. Otherwise they can be of two machines that both claim the id. */
    public boolean areOfTwoTimes(CopyHistory one, CopyHistory other) {
        Optional<CopyNotes> first = one.scan().copyNotes().flatMap(FileReading::value);
        Optional<CopyNotes> second = other.scan().copyNotes().flatMap(FileReading::value);
        if (first.isPresent() && second.isPresent()) {
            boolean onePlace = first.get().host().equals(second.get().host())
                && first.get().folder().equals(second.get().folder());
            if (followedSince(one).isPresent() && followedSince(other).isPresent()) {
                // A collector that moves to another host with its folder goes on with the same beginning.
                return onePlace || followedSince(one).equals(followedSince(other)) && !first.get().to().equals(second.get().to())
                    || endedBefore(one, other) || endedBefore(other, one);
            }
            return onePlace || Duration.between(first.get().from(), second.get().from()).abs().compareTo(ONE_ROUND) > 0
                || areFiledApart(one, other);
        }
        return areFiledApart(one, other);
    }

    /** A collector can go on looking at the disk of a retired machine, so its last record counts, and not its last look. */
    private static boolean endedBefore(CopyHistory one, CopyHistory other) {
        Instant begun = followedSince(other).orElseThrow();
        boolean wroteLater = one.epochs().stream().anyMatch(span -> span.lastTimestamp() >= begun.toEpochMilli());
        return followedSince(one).orElseThrow().isBefore(begun) && !wroteLater;
    }

    private boolean areFiledApart(CopyHistory one, CopyHistory other) {
        String first = one.id().label();
        String second = other.id().label();
        if (!Labels.stamp(first).equals(Labels.stamp(second))) {
            return true;
        }
        boolean oneDisk = one.id().directoryId().isPresent() && one.id().directoryId().equals(other.id().directoryId());
        boolean inFolders = first.contains("/") && second.contains("/") && !Labels.folders(first).equals(Labels.folders(second));
        return oneDisk && inFolders || captureOf(one).size() > 1 && captureOf(other).size() > 1;
    }

    private static Optional<Instant> noted(CopyHistory copy) {
        return copy.scan().copyNotes().flatMap(FileReading::value).map(CopyNotes::from);
    }

    private static int epoch(CopyHistory copy) {
        return Math.max(ledEpoch(copy), Quorum.quorumState(copy).map(QuorumState::leaderEpoch).orElse(-1));
    }

    private static int ledEpoch(CopyHistory copy) {
        return lastLed(copy).map(EpochSpan::epoch).orElse(copy.held().lastEpoch().orElse(-1));
    }

    /** The epoch of a repair has no leader. It shows no progress, because the quorum can go on without it in lower epochs. */
    private static Optional<EpochSpan> lastLed(CopyHistory copy) {
        return copy.epochs().stream().filter(span -> span.leaderChange().isPresent() || !span.startIsHere())
            .reduce((earlier, later) -> later);
    }
}
