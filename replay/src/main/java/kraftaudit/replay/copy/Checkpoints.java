package kraftaudit.replay.copy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;

/** Turns the scans of checkpoints into facts. */
public final class Checkpoints {
    private Checkpoints() {
    }

    /** The checkpoints with an end offset above 0. For a {@code .part} file, only the name is used. */
    public static List<CheckpointFacts> of(String copy, DirectoryScan scan) {
        List<CheckpointFacts> facts = new ArrayList<>();
        scan.checkpoints().forEach(checkpoint -> facts.add(facts(copy, checkpoint)));
        for (CapturedFile file : scan.directory().all(FileKind.CHECKPOINT_PART)) {
            facts.add(new CheckpointFacts(copy, id(file), file, Optional.empty(), false, file.kind().description(), -1,
                OptionalInt.empty(), Optional.empty(), Map.of(), List.of()));
        }
        facts.sort(Comparator.comparing(CheckpointFacts::id).thenComparing(c -> c.file().name()));
        return facts;
    }

    /** The zero checkpoint and bootstrap.checkpoint. */
    public static List<CheckpointFacts> bootstraps(String copy, DirectoryScan scan) {
        return scan.bootstraps().stream().map(bootstrap -> facts(copy, bootstrap)).toList();
    }

    private static CheckpointId id(CapturedFile file) {
        return CheckpointId.parse(file.ownName()).orElse(new CheckpointId(0, 0));
    }

    private static CheckpointFacts facts(String copy, Scan scan) {
        Optional<VoterSet> voters = Optional.empty();
        OptionalInt kraftVersion = OptionalInt.empty();
        long timestamp = -1;
        Map<String, Integer> features = new TreeMap<>();
        List<String> clusterIds = new ArrayList<>();
        for (Event event : scan.events()) {
            switch (event) {
                case Event.SnapshotHeader header -> timestamp = header.lastContainedLogTimestamp();
                case Event.KRaftVersion version -> kraftVersion = OptionalInt.of(version.level());
                case Event.Voters record -> voters = Optional.of(new VoterSet(record.voters()));
                case Event.FeatureLevel level -> features.put(level.name(), level.level());
                case Event.ClusterId record -> clusterIds.add(record.clusterId());
                case Event.LeaderChange _, Event.SnapshotFooter _, Event.UnknownControl _, Event.OfTransaction _,
                    Event.OfBroker _, Event.OfController _, Event.Unusable _ -> { }
            }
        }
        String whyNot = whyNot(scan);
        return new CheckpointFacts(copy, id(scan.file()), scan.file(), Optional.of(scan), whyNot.isEmpty(), whyNot, timestamp,
            kraftVersion, voters, features, clusterIds);
    }

    /** Why the contents must not be used; empty if they can be. */
    private static String whyNot(Scan scan) {
        List<Region> regions = scan.regions();
        if (scan.length() == 0) {
            return "empty";
        }
        if (regions.stream().anyMatch(Damage.class::isInstance)) {
            return "damaged";
        }
        if (!(regions.get(0) instanceof Run first) || !(regions.get(regions.size() - 1) instanceof Run last)) {
            return "zeros in place of batches";
        }
        List<Event> events = scan.events();
        boolean header = events.stream().anyMatch(e -> e instanceof Event.SnapshotHeader
            && e.at().offset() == first.baseOffset());
        boolean footer = events.stream().anyMatch(e -> e instanceof Event.SnapshotFooter
            && e.at().offset() == last.endOffset() - 1);
        long records = regions.stream().mapToLong(r -> r instanceof Run run ? run.records() : 0).sum();
        if (header && footer && last.endOffset() > records) {
            return "incomplete: its offsets run to " + (last.endOffset() - 1) + ", and it holds " + records + " records";
        }
        if (!header) {
            return "no header";
        }
        if (!footer) {
            return "incomplete: no footer";
        }
        // A ClusterIdRecord under a key that a release has given to another type is no damage.
        List<Long> otherType = events.stream().filter(Event.Lookalike.class::isInstance).map(e -> e.at().offset()).toList();
        boolean undecodable = events.stream().anyMatch(e -> e instanceof Event.Undecodable
            && !otherType.contains(e.at().offset()));
        return undecodable ? "a record does not decode" : "";
    }
}
