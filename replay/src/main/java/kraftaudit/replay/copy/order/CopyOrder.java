package kraftaudit.replay.copy.order;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;

/**
 * Decides which copies were taken together, and which is the newest of each node. The notes of {@code collect} come first, then
 * the dates of the folders, and then how far the log has come.
 */
public final class CopyOrder {
    /** Only voters sync the metadata log. Linux writes a broker's back after 30 seconds, every 5 seconds. */
    public static final Duration UNSYNCED_ON_BROKER = Duration.ofSeconds(35);
    /** Notes of {@code collect} that are closer in time than this can be of one round over all nodes. */
    private static final Duration ONE_ROUND = Duration.ofMinutes(30);
    /** A collector may run only once a day. */
    private static final Duration ABANDONED = Duration.ofHours(26);
    /** A collector reads records before they are synced, so a power loss can take this much from the disk alone. */
    private static final Duration UNSYNCED_ON_CONTROLLER = Duration.ofSeconds(2);

    private final Map<CopyHistory, CopyDates> dates = new IdentityHashMap<>();
    private final Map<Integer, List<CopyHistory>> byNode = new TreeMap<>();
    private final Map<String, List<CopyDates>> captureByCopy = new HashMap<>();
    private final List<CopyDates> all;
    private final List<List<CopyDates>> captures;
    private final Comparator<CopyDates> byProgress;
    private final Set<String> earlier = new HashSet<>();
    private final Set<String> past = new HashSet<>();

    /** @param emptied the nodes whose disks have lost the log that was collected from them */
    public CopyOrder(List<CopyHistory> copies, ToIntFunction<CopyHistory> generation, Set<Integer> emptied) {
        all = copies.stream().map(CopyDates::of).toList();
        all.forEach(one -> dates.put(one.copy(), one));
        byProgress = Comparator.<CopyDates>comparingInt(one -> generation.applyAsInt(one.copy()))
            .thenComparingInt(CopyDates::epoch).thenComparingInt(CopyDates::ledEpoch).thenComparingLong(CopyDates::ledEnd)
            .thenComparingLong(one -> one.copy().held().endOffset());
        captures = hasNodeTwice(all) ? group() : List.of();
        captures.forEach(capture -> capture.forEach(one -> captureByCopy.putIfAbsent(one.name(), capture)));
        all.stream().filter(one -> one.copy().id().nodeId().isPresent())
            .collect(Collectors.groupingBy(one -> one.copy().id().nodeId().getAsInt()))
            .forEach((node, own) -> byNode.put(node, sort(own).stream().map(CopyDates::copy).toList()));
        past.addAll(earlier);
        emptied.forEach(node -> of(node).forEach(copy -> past.add(copy.id().name())));
        addAbandoned();
        if (past.size() == copies.size()) {
            // The folders mix the times, so none of them is the newest capture.
            past.retainAll(earlier);
        }
    }

    /** Sorts the copies of one node, and marks those that a later one replaces. */
    private List<CopyDates> sort(List<CopyDates> own) {
        if (own.size() == 1) {
            return own;
        }
        Optional<CopyDates> disk = newestOf(own.stream().filter(one -> !one.isCollected()).toList());
        Optional<CopyDates> collected = newestOf(own.stream().filter(CopyDates::isCollected).toList());
        List<CopyDates> sorted = new ArrayList<>(own);
        sorted.sort(order(own));
        if (disk.isPresent() && collected.isPresent()) {
            boolean ranOn = ranOnAfter(disk.get(), collected.get());
            CopyDates newest = ranOn ? collected.get() : disk.get();
            earlier.add((ranOn ? disk : collected).get().name());
            sorted.removeIf(one -> one == newest);
            sorted.add(newest);
        }
        return sorted;
    }

    /** A capture that has an earlier copy is past as a whole, also for the nodes that were not copied again. */
    private Optional<CopyDates> newestOf(List<CopyDates> alike) {
        Optional<CopyDates> newest = alike.stream().sorted(order(alike)).reduce((first, last) -> last);
        for (CopyDates one : alike) {
            if (one != newest.orElseThrow() && areOfTwoTimes(one, newest.orElseThrow())) {
                earlier.add(one.name());
                captureOf(one).forEach(beside -> past.add(beside.name()));
            }
        }
        return newest;
    }

    /** A collector renews its note even while Kafka is down, so only later records show that a disk's copy is out of date. */
    private boolean ranOnAfter(CopyDates disk, CopyDates collected) {
        List<CopyDates> together = captureOf(disk).size() > 1 ? captureOf(disk)
            : all.stream().filter(one -> !one.isCollected()).toList();
        long lastSign = disk.hasPartitions() ? together.stream().mapToLong(CopyDates::lastSign).max().orElseThrow()
            : disk.lastSign();
        long copied = disk.noted().map(Instant::toEpochMilli).orElse(lastSign);
        boolean wasElection = collected.copy().epochs().stream()
            .anyMatch(span -> span.leaderChange().isPresent() && span.firstTimestamp() > copied);
        Duration unsynced = disk.hasPartitions() && !wasElection ? UNSYNCED_ON_BROKER : UNSYNCED_ON_CONTROLLER;
        return copied >= 0 && collected.lastSign() > copied + unsynced.toMillis();
    }

    /** The collector of a retired node has stopped, while those of the others went on. */
    private void addAbandoned() {
        all.stream().flatMap(one -> one.noted().stream()).max(Comparator.naturalOrder()).ifPresent(latest -> all.stream()
            .filter(one -> one.isCollected() && one.noted().orElseThrow().plus(ABANDONED).isBefore(latest))
            .forEach(one -> past.add(one.name())));
    }

    /** Whether some node was copied at several times. */
    public boolean hasSeveralTimes() {
        return !earlier.isEmpty();
    }

    /** Whether another copy of the same node replaces this one. */
    public boolean isEarlier(String copy) {
        return earlier.contains(copy);
    }

    /** Whether a copy belongs to the newest capture. */
    public boolean isCurrent(String copy) {
        return !past.contains(copy);
    }

    /** The copies of a node, oldest first. */
    public List<CopyHistory> of(int node) {
        return byNode.getOrDefault(node, List.of());
    }

    /** The largest sets of copies with a common folder or date in which no node occurs twice; empty if none does at all. */
    public List<List<CopyHistory>> captures() {
        return captures.stream().map(capture -> capture.stream().map(CopyDates::copy).toList()).toList();
    }

    private List<List<CopyDates>> group() {
        Map<String, List<CopyDates>> sets = new TreeMap<>();
        // The folder of a collected copy is named after its beginning, so it does not show which copies end together.
        for (CopyDates one : all.stream().filter(any -> !any.isCollected()).toList()) {
            String label = one.copy().id().label();
            Stream.of(Labels.folders(label).stream(), Labels.date(label).stream(), one.stamp().stream())
                .flatMap(keys -> keys).distinct().forEach(key -> sets.computeIfAbsent(key, k -> new ArrayList<>()).add(one));
        }
        Set<String> placed = new HashSet<>();
        List<List<CopyDates>> largest = new ArrayList<>();
        for (List<CopyDates> set : sets.values().stream().sorted(Comparator.comparingInt(some -> -some.size())).toList()) {
            if (!hasNodeTwice(set) && placed.addAll(set.stream().map(CopyDates::name).toList())) {
                largest.add(set);
            }
        }
        return largest;
    }

    private static boolean hasNodeTwice(List<CopyDates> some) {
        Set<Integer> seen = new HashSet<>();
        return some.stream().flatMapToInt(one -> one.copy().id().nodeId().stream()).anyMatch(id -> !seen.add(id));
    }

    /** A replaced or restored disk has less than the one before it, so how far a log has come decides only as a last resort. */
    private Comparator<CopyDates> order(List<CopyDates> own) {
        if (own.stream().allMatch(one -> one.notes().isPresent())) {
            return Comparator.<CopyDates, Instant>comparing(one -> one.noted().orElseThrow()).thenComparing(byProgress);
        }
        boolean dated = own.stream().allMatch(one -> one.stamp().isPresent());
        // A log that was written last, and that the furthest one does not continue, has taken the place of that one.
        Comparator<CopyDates> byTime = Comparator.comparingLong(one -> CopyDates.lastWritten(one.copy()).orElse(-1));
        CopyDates furthest = Collections.max(own, byProgress);
        CopyDates latest = Collections.max(own, byTime);
        boolean wentBack = latest.copy().held().divergence(furthest.copy().held()).isPresent()
            && captureOf(latest).size() > captureOf(furthest).size();
        return Comparator.<CopyDates, String>comparing(one -> dated ? one.stamp().orElseThrow() : "")
            .thenComparing(one -> wentBack && one == latest)
            .thenComparing(one -> Collections.max(captureOf(one), byProgress), byProgress).thenComparing(byProgress)
            // Of two copies of the same state, only the one with notes can show that Kafka had stopped.
            .thenComparing(one -> one.notes().filter(notes -> notes.kafka() == CopyNotes.Kafka.STOPPED).isPresent());
    }

    private List<CopyDates> captureOf(CopyDates one) {
        return captureByCopy.getOrDefault(one.name(), List.of(one));
    }

    /** Whether two copies with one node id are of two times. Otherwise they can be of two machines that both claim the id. */
    public boolean areOfTwoTimes(CopyHistory one, CopyHistory other) {
        return areOfTwoTimes(datesOf(one), datesOf(other));
    }

    private CopyDates datesOf(CopyHistory copy) {
        return dates.containsKey(copy) ? dates.get(copy) : CopyDates.of(copy);
    }

    private boolean areOfTwoTimes(CopyDates one, CopyDates other) {
        if (one.notes().isEmpty() || other.notes().isEmpty()) {
            return areFiledApart(one, other);
        }
        CopyNotes first = one.notes().get();
        CopyNotes second = other.notes().get();
        boolean onePlace = first.host().equals(second.host()) && first.folder().equals(second.folder());
        if (one.isCollected() && other.isCollected()) {
            // A collector that moves to another host with its folder goes on with the same beginning.
            boolean moved = one.followedSince().equals(other.followedSince()) && !first.to().equals(second.to());
            return onePlace || moved || endedBefore(one, other) || endedBefore(other, one);
        }
        boolean isOtherRound = Duration.between(first.from(), second.from()).abs().compareTo(ONE_ROUND) > 0;
        return onePlace || isOtherRound || areFiledApart(one, other);
    }

    /** A collector can go on looking at the disk of a retired machine, so its last record counts, and not its last look. */
    private static boolean endedBefore(CopyDates one, CopyDates other) {
        Instant begun = other.followedSince().orElseThrow();
        return one.followedSince().orElseThrow().isBefore(begun)
            && CopyDates.lastWritten(one.copy()).orElse(-1) < begun.toEpochMilli();
    }

    private boolean areFiledApart(CopyDates one, CopyDates other) {
        CopyId first = one.copy().id();
        CopyId second = other.copy().id();
        boolean oneDisk = first.directoryId().isPresent() && first.directoryId().equals(second.directoryId());
        boolean areFiled = first.label().contains("/") && second.label().contains("/")
            || captureOf(one).size() + captureOf(other).size() > 2;
        boolean inFolders = areFiled && !Labels.folders(first.label()).equals(Labels.folders(second.label()));
        boolean inCaptures = captureOf(one).size() > 1 && captureOf(other).size() > 1;
        return !one.stamp().equals(other.stamp()) || oneDisk && inFolders || inCaptures;
    }
}
