package kraftaudit.replay.branch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.reader.record.Malformed;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.LogReading;
import kraftaudit.replay.copy.order.Labels;
import kraftaudit.replay.copy.traces.StrayElection;

/** Groups log directories into clusters and names them. */
public final class Clusters {
    private Clusters() {
    }

    /** The directories of one cluster: those with a metadata log, and the others. */
    public record Group(List<DirectoryScan> logs, List<DirectoryScan> others, List<DirectoryScan> tiedByIdOnly) {
    }

    /** Whether two logs have the same history. */
    enum Kinship { SAME, DIFFERENT, NO_COMMON_OFFSET }

    public static List<Group> of(List<DirectoryScan> copies) {
        List<DirectoryScan> logs = copies.stream().filter(Clusters::holdsLog).toList();
        // There is nothing to compare a single log with.
        List<Known> known = logs.stream().map(log -> new Known(log, logs.size() == 1 ? Map.of() : batches(log),
            LogReading.held(log.segments()), clusterId(log), firstVoters(log))).toList();
        // A node with two logs can have kept one from an earlier setup, which is told by comparing them as branches.
        boolean oneLogEach = logs.stream().map(Clusters::nodeId).distinct().count() == logs.size();
        int[] group = new int[logs.size()];
        for (int i = 0; i < logs.size(); i++) {
            group[i] = i;
            for (int j = 0; j < i; j++) {
                if (group[i] != group[j] && kinship(known.get(i), known.get(j), oneLogEach) == Kinship.SAME) {
                    join(group, i, j);
                }
            }
        }
        boolean[] tied = new boolean[logs.size()];
        Set<List<Integer>> apart = new HashSet<>();
        for (int i = 0; i < logs.size(); i++) {
            for (int j = 0; j < i; j++) {
                boolean oneId = known.get(i).clusterId().isPresent() && known.get(i).clusterId().equals(known.get(j).clusterId());
                // Groups only grow, so two that differ need not be compared again.
                if (oneId && group[i] != group[j] && apart.add(List.of(group[i], group[j]))
                    && compatible(members(known, group, group[i]), members(known, group, group[j]), oneLogEach)) {
                    tied[i] |= alone(group, group[i]);
                    tied[j] |= alone(group, group[j]);
                    join(group, i, j);
                }
            }
        }
        return groups(copies, logs, group, tied);
    }

    /** What each log is compared by, worked out once. */
    private record Known(DirectoryScan scan, Map<Long, Batch> batches, HeldOffsets held, Optional<String> clusterId,
        List<Voter> firstVoters) {
    }

    private static Kinship kinship(Known one, Known other, boolean oneLogEach) {
        boolean twoIds = one.clusterId().isPresent() && other.clusterId().isPresent()
            && !one.clusterId().equals(other.clusterId());
        Kinship kinship = kinship(one.batches(), other.batches(), twoIds);
        if (kinship == Kinship.NO_COMMON_OFFSET && (beganApart(one, other)
            || oneLogEach && hadOtherFounders(one.scan(), other.scan())
            || cannotFollow(one, other) || cannotFollow(other, one))) {
            kinship = Kinship.DIFFERENT;
        }
        boolean differsByStrayElection = kinship == Kinship.DIFFERENT && !twoIds
            && (StrayElection.yields(one.scan(), other.scan()) || StrayElection.yields(other.scan(), one.scan()));
        boolean differsLater = kinship == Kinship.DIFFERENT && !twoIds && (beginsWithin(one, other) || beginsWithin(other, one));
        return differsByStrayElection || differsLater ? Kinship.SAME : kinship;
    }

    /**
     * Whether the first batch of a log is in the middle of another. Their segments can begin at different offsets, so the first
     * batch that is remembered of both can be one that a restored quorum wrote again.
     */
    private static boolean beginsWithin(Known later, Known earlier) {
        long start = later.held().startOffset();
        Batch first = later.batches().get(start);
        if (first == null || earlier.batches().containsKey(start) || earlier.held().epochAt(start).isEmpty()) {
            return false;
        }
        try {
            for (Scan segment : earlier.scan().segments()) {
                Batches there = Batches.open(segment, start, start + 1);
                if (there.nextBatch() && there.nextRecord()) {
                    return there.at().epoch() == first.epoch() && there.at().timestamp() == first.timestamp();
                }
            }
            return false;
        } catch (IOException | Malformed unreadable) {
            return false;
        }
    }

    /**
     * Whether the first voters of two logs have nobody in common. They come from formatting the cluster, so no election and
     * no lost disk can change them. An equal cluster id does not outweigh this, because many people copy the id from an
     * example.
     */
    private static boolean beganApart(Known one, Known other) {
        return areStrangers(one.firstVoters(), other.firstVoters());
    }

    /** Static voters have no directory ids, so for them it is enough that two logs were begun with different lists. */
    private static boolean hadOtherFounders(DirectoryScan one, DirectoryScan other) {
        return Stream.of(one, other).flatMap(log -> founders(log).stream()).distinct().count() > 1;
    }

    /** The voters by which the first leader of a log was elected, if it went on to write data, and so had a majority of them. */
    private static Optional<Set<Integer>> founders(DirectoryScan log) {
        return log.segments().stream().limit(1).filter(segment -> segment.regions().stream()
                .anyMatch(region -> region instanceof Run run && run.baseOffset() == 0 && run.firstData().isPresent()))
            .flatMap(segment -> segment.events().stream()).filter(Event.LeaderChange.class::isInstance).findFirst()
            .map(event -> ((Event.LeaderChange) event).voters().stream().map(VoterKey::id).collect(Collectors.toSet()));
    }

    /**
     * Whether a log that begins after the end of another is in an older epoch, and has none of its voters. Time alone can replace
     * all voters, but it does not turn epochs back; and the two sides of a split quorum have had voters in common.
     */
    private static boolean cannotFollow(Known earlier, Known later) {
        HeldOffsets before = earlier.held();
        HeldOffsets after = later.held();
        return !before.isEmpty() && !after.isEmpty() && before.endOffset() <= after.startOffset()
            && after.ranges().get(0).epoch() < before.lastEpoch().getAsInt()
            && areStrangers(allVoters(earlier.scan()), allVoters(later.scan()));
    }

    private static List<Voter> allVoters(DirectoryScan log) {
        return log.scans().stream().flatMap(scan -> scan.events().stream()).filter(Event.Voters.class::isInstance)
            .flatMap(event -> ((Event.Voters) event).voters().stream()).distinct().toList();
    }

    private static boolean areStrangers(List<Voter> first, List<Voter> second) {
        return !first.isEmpty() && !second.isEmpty()
            && first.stream().noneMatch(voter -> second.stream().anyMatch(voter::sameVoter));
    }

    private static List<Voter> firstVoters(DirectoryScan log) {
        return log.segments().stream().limit(1).flatMap(segment -> segment.events().stream())
            .filter(event -> event instanceof Event.Voters && event.at().baseOffset() == 0).findFirst()
            .map(event -> ((Event.Voters) event).voters()).orElse(List.of());
    }

    private static void join(int[] group, int i, int j) {
        int from = Math.max(group[i], group[j]);
        int to = Math.min(group[i], group[j]);
        for (int k = 0; k < group.length; k++) {
            group[k] = group[k] == from ? to : group[k];
        }
    }

    private static boolean alone(int[] group, int one) {
        int members = 0;
        for (int g : group) {
            members += g == one ? 1 : 0;
        }
        return members == 1;
    }

    private static List<Known> members(List<Known> known, int[] group, int one) {
        return IntStream.range(0, group.length).filter(i -> group[i] == one).mapToObj(known::get).toList();
    }

    private static boolean compatible(List<Known> some, List<Known> others, boolean oneLogEach) {
        return some.stream().noneMatch(one -> others.stream()
            .anyMatch(other -> kinship(one, other, oneLogEach) == Kinship.DIFFERENT));
    }

    /**
     * Whether a directory has a metadata log. A second one that was only formatted is told apart later, by
     * {@link #setStraysAside}.
     */
    private static boolean holdsLog(DirectoryScan scan) {
        return scan.hadLog() || scan.bootstraps().stream().anyMatch(b -> b.file().isZeroCheckpoint());
    }

    static Optional<String> clusterId(DirectoryScan scan) {
        return scan.metaProperties().flatMap(f -> f.value()).flatMap(MetaProperties::clusterId);
    }

    static OptionalInt nodeId(DirectoryScan scan) {
        Optional<MetaProperties> meta = scan.metaProperties().flatMap(f -> f.value());
        return meta.isPresent() ? meta.get().nodeId()
            : besideMissingClusterId(scan, "node.id").stream().mapToInt(Integer::parseInt).findFirst();
    }

    /** A value of a meta.properties that Kafka refuses only because it has no cluster.id. It still says whose log this is. */
    private static Optional<String> besideMissingClusterId(DirectoryScan scan, String key) {
        return scan.metaProperties().filter(file -> file.value().isEmpty() && file.oddities().get(0).field().equals("cluster.id"))
            .map(file -> file.says().get(key));
    }

    // ---- the same history or not ----

    /**
     * What is remembered about a batch: enough to tell batches of different histories apart. Length -1 means unknown.
     *
     * @param records contents of its records about leaders, voters and levels, by offset
     */
    private record Batch(int epoch, long timestamp, long length, Map<Long, List<?>> records) {
        boolean same(Batch other) {
            return epoch == other.epoch && timestamp == other.timestamp
                && (length == other.length || length < 0 || other.length < 0);
        }

        /**
         * For copies with different cluster ids, the records must be equal too. With the same id, a different record is a
         * finding.
         */
        boolean saysTheSame(Batch other) {
            return same(other) && records.entrySet().stream()
                .allMatch(record -> record.getValue().equals(other.records.getOrDefault(record.getKey(), record.getValue())));
        }
    }

    private static Map<Long, Batch> batches(DirectoryScan log) {
        Map<Long, Map<Long, List<?>>> records = new TreeMap<>();
        for (Scan segment : log.segments()) {
            segment.events().forEach(event -> said(event).ifPresent(said ->
                records.computeIfAbsent(event.at().baseOffset(), base -> new TreeMap<>()).put(event.at().offset(), said)));
        }
        Map<Long, Batch> batches = new TreeMap<>();
        for (Scan segment : log.segments()) {
            for (Run run : segment.runs()) {
                batches.putIfAbsent(run.baseOffset(), batch(run.firstBatch(), records));
                run.firstData().ifPresent(data -> batches.putIfAbsent(data.offset(), batch(data, records)));
            }
            segment.events().forEach(event -> batches.putIfAbsent(event.at().baseOffset(),
                new Batch(event.at().epoch(), event.at().timestamp(), -1,
                records.getOrDefault(event.at().baseOffset(), Map.of()))));
        }
        return batches;
    }

    private static Batch batch(RecordAt at, Map<Long, Map<Long, List<?>>> records) {
        return new Batch(at.epoch(), at.timestamp(), at.place().length(), records.getOrDefault(at.baseOffset(), Map.of()));
    }

    /** The contents of a record, without its position. */
    private static Optional<List<?>> said(Event event) {
        return switch (event) {
            case Event.LeaderChange change -> Optional.of(List.of(change.leaderId(), change.voters(), change.grantingVoters()));
            case Event.Voters voters -> Optional.of(voters.voters());
            case Event.KRaftVersion version -> Optional.of(List.of(version.level()));
            case Event.FeatureLevel feature -> Optional.of(List.of(feature.name(), feature.level()));
            case Event.Control _, Event.ClusterId _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                Event.Unusable _ -> Optional.empty();
        };
    }

    private static Kinship kinship(Map<Long, Batch> oneKnown, Map<Long, Batch> otherKnown, boolean twoIds) {
        for (Map.Entry<Long, Batch> entry : oneKnown.entrySet()) {
            Batch there = otherKnown.get(entry.getKey());
            if (there != null && there.epoch() == entry.getValue().epoch()) {
                boolean same = twoIds ? there.saysTheSame(entry.getValue()) : there.same(entry.getValue());
                return same ? Kinship.SAME : Kinship.DIFFERENT;
            }
        }
        return Kinship.NO_COMMON_OFFSET;
    }

    // ---- groups and names ----

    private static List<Group> groups(List<DirectoryScan> copies, List<DirectoryScan> logs, int[] group, boolean[] tied) {
        Map<Integer, Group> groups = new TreeMap<>();
        for (int i = 0; i < logs.size(); i++) {
            Group g = groups.computeIfAbsent(group[i], k -> new Group(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
            g.logs().add(logs.get(i));
            if (tied[i]) {
                g.tiedByIdOnly().add(logs.get(i));
            }
        }
        List<Group> all = new ArrayList<>(groups.values());
        Set<DirectoryScan> withLog = Collections.newSetFromMap(new IdentityHashMap<>());
        withLog.addAll(logs);
        for (DirectoryScan copy : copies) {
            if (!withLog.contains(copy)) {
                home(all, copy).ifPresentOrElse(g -> g.others().add(copy),
                    () -> all.add(new Group(new ArrayList<>(), new ArrayList<>(List.of(copy)), new ArrayList<>())));
            }
        }
        all.forEach(Clusters::setStraysAside);
        return all;
    }

    /** The cluster of a directory without a log: among those with its cluster id, the one whose folders are nearest. */
    private static Optional<Group> home(List<Group> groups, DirectoryScan copy) {
        List<Group> withLog = groups.stream().filter(group -> !group.logs().isEmpty()).toList();
        // KIP-1262 lets a broker start without a cluster id. It learns the id from the quorum.
        boolean learnsId = copy.metaProperties().flatMap(file -> file.value())
            .filter(meta -> meta.version() >= 2 && meta.clusterId().isEmpty()).isPresent();
        // An unreadable file shows no more of a second cluster than a missing one.
        boolean isUnreadable = copy.metaProperties().isPresent() && clusterId(copy).isEmpty() && nodeId(copy).isEmpty();
        if ((learnsId || isUnreadable) && withLog.size() == 1) {
            return Optional.of(withLog.get(0));
        }
        return groups.stream()
            .filter(g -> g.logs().stream().anyMatch(log -> clusterId(log).equals(clusterId(copy)))
                || g.logs().isEmpty() && g.others().stream().anyMatch(o -> clusterId(o).equals(clusterId(copy))))
            .max(Comparator.comparingInt(g -> g.logs().stream()
                .mapToInt(log -> shared(log.directory().label(), copy.directory().label())).max().orElse(-1)));
    }

    private static int shared(String one, String other) {
        int i = 0;
        while (i < one.length() && i < other.length() && one.charAt(i) == other.charAt(i)) {
            i++;
        }
        return i;
    }

    /** If a node has its log elsewhere, a metadata directory that was formatted but never used is not a second copy of it. */
    private static void setStraysAside(Group group) {
        List<DirectoryScan> strays = group.logs().stream()
            .filter(log -> log.segments().isEmpty() && log.checkpoints().isEmpty() && log.quorumState().isEmpty())
            .filter(log -> nodeId(log).isPresent() && group.logs().stream()
                .anyMatch(other -> other != log && nodeId(other).equals(nodeId(log)) && !other.segments().isEmpty()))
            .toList();
        group.logs().removeAll(strays);
        group.others().addAll(strays);
    }

    /**
     * Names as in reports, in the order given.
     *
     * @param all the directories to tell them apart from, including themselves
     */
    public static List<CopyId> names(List<DirectoryScan> copies, List<DirectoryScan> all) {
        List<CopyId> names = new ArrayList<>();
        Map<String, String> tags = tags(copies, all);
        Map<OptionalInt, Long> claims = all.stream().collect(Collectors.groupingBy(Clusters::nodeId, Collectors.counting()));
        for (DirectoryScan copy : copies) {
            OptionalInt nodeId = nodeId(copy);
            boolean claimedTwice = claims.get(nodeId) > 1;
            String label = copy.directory().label();
            String name = nodeId.isEmpty() ? label
                : "node" + nodeId.getAsInt() + (claimedTwice ? "@" + tags.getOrDefault(label, label) : "");
            Optional<DirectoryId> directory = copy.metaProperties().flatMap(f -> f.value()).flatMap(MetaProperties::directoryId)
                .or(() -> besideMissingClusterId(copy, "directory.id").flatMap(DirectoryId::parse));
            names.add(new CopyId(name, label, nodeId, directory, clusterId(copy)));
        }
        return names;
    }

    /** Short forms for the labels of the nodes that one cluster has several copies of. */
    private static Map<String, String> tags(List<DirectoryScan> copies, List<DirectoryScan> all) {
        Map<String, String> tags = new HashMap<>();
        copies.stream().collect(Collectors.groupingBy(Clusters::nodeId, Collectors.counting())).forEach((node, count) -> {
            if (count > 1) {
                List<String> labels = all.stream().filter(one -> nodeId(one).equals(node)).map(one -> one.directory().label())
                    .toList();
                Iterator<String> shortened = Labels.shortened(labels).iterator();
                labels.forEach(label -> tags.put(label, shortened.next()));
            }
        });
        return tags;
    }

    /** All cluster ids, sorted, without duplicates. */
    public static List<String> clusterIds(Group group) {
        TreeSet<String> ids = new TreeSet<>();
        group.logs().forEach(log -> clusterId(log).ifPresent(ids::add));
        group.others().forEach(other -> clusterId(other).ifPresent(ids::add));
        return List.copyOf(ids);
    }

    public static Comparator<DirectoryScan> byNode() {
        return Comparator.<DirectoryScan>comparingInt(s -> nodeId(s).orElse(Integer.MAX_VALUE))
            .thenComparing(s -> s.directory().label());
    }
}
