package kraftaudit.audit.facts;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.Profiles;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;

/**
 * The key and the first level of a provisional profile are guesses. If the files hold a ClusterIdRecord under other numbers,
 * those numbers replace the guess. Those of any other profile are never replaced.
 */
final class FoundProfile {

    /** For files in which the assumed key belongs to another record that only has the same shape. No Kafka uses it. */
    static final int NO_KEY = Short.MAX_VALUE;

    private FoundProfile() {
    }

    /**
     * The key under which the files hold their cluster id. A record counts if it has the shape of a ClusterIdRecord and holds the
     * id of a meta.properties. Failing that, any generated id counts that lies where only the KIP puts one, so that a mismatch is
     * still found. A checkpoint is no such place, since it holds the records of every other feature too.
     */
    static int key(Profile assumed, List<DirectoryScan> scans) {
        if (ClusterIdRequirement.isWaived(assumed)) {
            // The statement is false if the files have the record under any key.
            return key(Profiles.builtIn().get(0), scans);
        }
        if (!assumed.provisional()) {
            return assumed.apiKey();
        }
        Set<String> formatted = scans.stream().flatMap(scan -> scan.metaProperties().flatMap(FileReading::value)
            .flatMap(MetaProperties::clusterId).stream()).collect(Collectors.toSet());
        Set<String> underAssumedKey = new HashSet<>();
        Map<Integer, Set<String>> inPlace = new TreeMap<>();
        Map<Integer, Set<String>> inCheckpoints = new TreeMap<>();
        Set<Integer> otherwiseUsed = new HashSet<>();
        for (DirectoryScan directory : scans) {
            directory.segments().forEach(segment -> add(besideALevel(segment), assumed, inPlace));
            directory.bootstraps().forEach(bootstrap -> add(bootstrap.events(), assumed, inPlace));
            // Without a meta.properties, a checkpoint cannot differ from anything.
            directory.checkpoints().forEach(file -> add(file.events(), assumed, formatted.isEmpty() ? inPlace : inCheckpoints));
            directory.scans().stream().flatMap(file -> file.events().stream()).forEach(event -> {
                switch (event) {
                    case Event.ClusterId record -> underAssumedKey.add(record.clusterId());
                    case Event.FirstOfType decoded when decoded.apiKey() != assumed.apiKey() -> {
                        otherwiseUsed.add(decoded.apiKey());
                    }
                    case Event.Control _, Event.FeatureLevel _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                        Event.Unusable _ -> { }
                }
            });
        }
        if (underAssumedKey.stream().anyMatch(formatted::contains)) {
            return assumed.apiKey();
        }
        Stream<Map.Entry<Integer, Set<String>>> matching = Stream.of(inPlace, inCheckpoints)
            .flatMap(idsByKey -> idsByKey.entrySet().stream())
            .filter(key -> key.getValue().stream().anyMatch(formatted::contains));
        Stream<Map.Entry<Integer, Set<String>>> plausible = inPlace.entrySet().stream()
            .filter(key -> (underAssumedKey.isEmpty() || key.getKey() == assumed.apiKey())
                && key.getValue().stream().allMatch(ClusterIdSpans.GENERATED_ID.asMatchPredicate()));
        boolean foreign = assumed.tentative() && !underAssumedKey.isEmpty();
        return Stream.concat(matching, plausible).map(Map.Entry::getKey).filter(key -> !otherwiseUsed.contains(key)).findFirst()
            .orElse(foreign ? NO_KEY : assumed.apiKey());
    }

    private static void add(List<Event> events, Profile assumed, Map<Integer, Set<String>> idsByKey) {
        for (Event event : events) {
            switch (event) {
                case Event.Lookalike record when record.controllerId().isEmpty() && record.clusterId().isPresent() -> {
                    idsByKey.computeIfAbsent(record.apiKey(), _ -> new HashSet<>()).add(record.clusterId().get());
                }
                case Event.ClusterId record -> {
                    idsByKey.computeIfAbsent(assumed.apiKey(), _ -> new HashSet<>()).add(record.clusterId());
                }
                case Event.Control _, Event.FeatureLevel _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                    Event.Unusable _ -> { }
            }
        }
    }

    /** The events of a segment that are in a transaction, or in a batch that sets the metadata.version. */
    private static List<Event> besideALevel(Scan segment) {
        Set<Long> batchesWithLevel = segment.events().stream()
            .filter(event -> event instanceof Event.FeatureLevel level && level.name().equals(LogState.METADATA_VERSION))
            .map(event -> event.at().baseOffset()).collect(Collectors.toSet());
        List<Event> beside = new ArrayList<>();
        boolean inTransaction = false;
        for (Event event : segment.events()) {
            switch (event) {
                case Event.BeginTransaction _ -> inTransaction = true;
                case Event.EndTransaction _, Event.AbortTransaction _ -> inTransaction = false;
                case Event.Control _, Event.OfCluster _, Event.OfBroker _, Event.OfController _, Event.Unusable _ -> { }
            }
            if (inTransaction || batchesWithLevel.contains(event.at().baseOffset())) {
                beside.add(event);
            }
        }
        return beside;
    }

    /**
     * The profile for one cluster. The lowest level at which its files hold the record is certain to support it. No lower level
     * is required to have the record.
     *
     * @param key the result of {@link #key}, with which the cluster was read
     */
    static Profile of(Profile assumed, int key, CaptureHistory cluster) {
        if (!assumed.provisional()) {
            return assumed;
        }
        List<Written> written = cluster.branches().stream().flatMap(branch -> firstRecord(branch).stream()).toList();
        // The level from which the log was raised did not have the record, so no checkpoint may have it at that level.
        int unsupported = written.stream().mapToInt(Written::levelBefore).max().orElse(0);
        IntStream inCheckpoints = checkpoints(cluster).filter(file -> !file.clusterIds().isEmpty())
            .flatMapToInt(FoundProfile::level).filter(level -> level > unsupported);
        OptionalInt lowest = IntStream.concat(written.stream().mapToInt(Written::level), inCheckpoints).min();
        if (lowest.isEmpty()) {
            return key == NO_KEY ? assumed : Profiles.withKey(assumed, key);
        }
        int found = lowest.getAsInt();
        if (key != assumed.apiKey()) {
            return Profiles.asFound(assumed, key, found);
        }
        // A record that was not written together with a level is wrong under any numbers, so it says nothing about them.
        boolean earlier = found < assumed.firstLevel() && written.stream().allMatch(Written::withLevel);
        if (assumed.chosen() && written.stream().anyMatch(first -> first.level() == assumed.firstLevel())) {
            // The log confirms the numbers that the user chose.
            return assumed;
        }
        boolean later = levels(cluster).anyMatch(level -> level >= assumed.firstLevel() && level < found);
        return earlier || later ? Profiles.asFound(assumed, key, found) : assumed;
    }

    /**
     * The first ClusterIdRecord of a log.
     *
     * @param withLevel   whether the level was set in the same batch or transaction
     * @param levelBefore the level until then; 0 if there was none or it is unknown
     */
    private record Written(int level, boolean withLevel, int levelBefore) {
    }

    private static Optional<Written> firstRecord(Branch branch) {
        Steps<Integer> levels = branch.state().metadataVersion();
        Optional<Step<String>> first = branch.state().clusterId().steps().stream().filter(step -> step.value().isPresent())
            .findFirst().filter(step -> step.cause().kind() == Cause.Kind.RECORD);
        if (levels == null || first.isEmpty()) {
            return Optional.empty();
        }
        long recordOffset = first.get().record().offset();
        long batch = branch.state().events().from(recordOffset).get(0).event().at().baseOffset();
        long lastOfBatch = branch.state().events().from(recordOffset).stream().map(sourced -> sourced.event().at())
            .takeWhile(at -> at.baseOffset() == batch).mapToLong(at -> at.offset()).max().orElse(recordOffset);
        // The values of a transaction take effect at its end.
        Step<Integer> level = levels.at(Math.max(first.get().offset(), lastOfBatch));
        return level.value().map(value -> new Written(value, level.offset() >= batch, levels.at(batch - 1).value().orElse(0)));
    }

    private static Stream<CheckpointFacts> checkpoints(CaptureHistory cluster) {
        return Stream.concat(cluster.copies().stream().flatMap(copy -> copy.allCheckpoints().stream()),
            cluster.others().stream().flatMap(other -> other.bootstraps().stream())).filter(CheckpointFacts::usable);
    }

    private static IntStream level(CheckpointFacts checkpoint) {
        return Stream.ofNullable(checkpoint.features().get(LogState.METADATA_VERSION)).mapToInt(Integer::intValue);
    }

    /** Every level in the cluster's logs and checkpoints. */
    private static IntStream levels(CaptureHistory cluster) {
        IntStream logged = cluster.branches().stream().flatMap(branch -> branch.state().metadataVersion().values())
                .mapToInt(Integer::intValue);
        return IntStream.concat(logged, checkpoints(cluster).flatMapToInt(FoundProfile::level));
    }
}
