package kraftaudit.replay.textlog.lives;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.copy.traces.RaftMessage;

/** When the metadata logs of a capture wrote the records that text logs name, in milliseconds since 1970. */
public final class RecordedTimes {
    private final Map<String, Long> registrations = new HashMap<>();
    private final Map<Long, Set<Long>> votersByOffset = new HashMap<>();
    private final Map<Integer, Set<Long>> electionsByEpoch = new HashMap<>();
    private final Map<Integer, Set<Long>> startsByController = new HashMap<>();
    private final Map<Integer, List<Piece>> piecesByEpoch = new HashMap<>();
    private final Map<Holder, Long> lastByHolder = new HashMap<>();
    private final Map<Holder, Long> collectedByHolder = new HashMap<>();
    private final List<Participation> participations;

    private record Holder(OptionalInt node, Optional<String> cluster) {
    }

    private record Piece(Scan segment, long baseOffset, long endOffset) {
    }

    public RecordedTimes(List<DirectoryScan> scans) {
        participations = scans.stream().flatMap(scan -> Participation.in(scan).stream()).distinct().toList();
        for (DirectoryScan scan : scans) {
            scan.metaProperties().flatMap(FileReading::value).ifPresent(meta -> scan.segments().stream()
                .flatMap(segment -> segment.runs().stream())
                .forEach(run -> lastByHolder.merge(new Holder(meta.nodeId(), meta.clusterId()), run.lastTimestamp(), Math::max)));
            scan.metaProperties().flatMap(FileReading::value).ifPresent(meta -> collectedAlive(scan)
                .ifPresent(time -> collectedByHolder.merge(new Holder(meta.nodeId(), meta.clusterId()), time, Math::max)));
        }
        for (Scan segment : scans.stream().flatMap(scan -> scan.segments().stream()).toList()) {
            segment.events().forEach(this::add);
            for (kraftaudit.reader.batch.Run run : segment.runs()) {
                piecesByEpoch.computeIfAbsent(run.epoch(), first -> new ArrayList<>())
                    .add(new Piece(segment, run.baseOffset(), run.endOffset()));
            }
        }
    }

    /** A collector that follows a node does not count, because its text logs can lag behind. */
    private static Optional<Long> collectedAlive(DirectoryScan scan) {
        long last = scan.segments().stream().flatMap(segment -> segment.runs().stream()).mapToLong(run -> run.lastTimestamp())
            .max().orElse(-1);
        return scan.copyNotes().flatMap(FileReading::value).filter(_ -> CollectedNotes.followedSince(scan).isEmpty())
            .filter(notes -> notes.kafka() == CopyNotes.Kafka.RUNNING
                || !notes.sawKafka() && last >= notes.from().minusSeconds(1).toEpochMilli())
            .map(notes -> Math.max(last, notes.to().toEpochMilli()));
    }

    private void add(Event event) {
        long time = event.at().timestamp();
        switch (event) {
            case Event.RegisterBroker registered -> registrations.merge(registered.incarnationId().toString(), time, Math::min);
            case Event.RegisterController registered -> {
                startsByController.computeIfAbsent(registered.controllerId(), first -> new HashSet<>()).add(time);
            }
            case Event.Voters _ -> votersByOffset.computeIfAbsent(event.at().offset(), first -> new HashSet<>()).add(time);
            case Event.LeaderChange _ -> electionsByEpoch.computeIfAbsent(event.at().epoch(), first -> new HashSet<>()).add(time);
            case Event.KRaftVersion _, Event.SnapshotHeader _, Event.SnapshotFooter _, Event.UnknownControl _, Event.OfCluster _,
                Event.OfTransaction _, Event.UnregisterBroker _, Event.BrokerRegistrationChange _, Event.FenceBroker _,
                Event.UnfenceBroker _, Event.ProducerIds _, Event.UnregisterController _, Event.Unusable _ -> { }
        }
    }

    /** By the incarnation id of the broker. */
    public Map<String, Long> registrations() {
        return registrations;
    }

    /** The newest record in any copy of a node, which ran at least until then; -1 if there is none. */
    long lastOf(OptionalInt node, Optional<String> cluster) {
        return latestIn(lastByHolder, node, cluster);
    }

    /** When {@code collect} had copied the log directory of a running node, and went on to its text logs; -1 if it never did. */
    long collectedAlive(OptionalInt node, Optional<String> cluster) {
        return latestIn(collectedByHolder, node, cluster);
    }

    private static long latestIn(Map<Holder, Long> times, OptionalInt node, Optional<String> cluster) {
        return times.entrySet().stream().filter(copy -> node.isPresent() && copy.getKey().node().equals(node))
            .filter(copy -> cluster.isEmpty() || copy.getKey().cluster().equals(cluster)).mapToLong(Map.Entry::getValue).max()
            .orElse(-1);
    }

    List<Participation> participations() {
        return participations;
    }

    Set<Long> registrationsOfController(int node) {
        return startsByController.getOrDefault(node, Set.of());
    }

    /**
     * The times of the record that a node logs a message right after, unless it is catching up. Branches and clusters can each
     * have such a record. A follower's election is left out, because it logs that again whenever it gets back in touch.
     */
    Set<Long> before(RaftMessage message) {
        return switch (message) {
            case RaftMessage.Voters voters -> votersByOffset.getOrDefault(voters.offset(), Set.of());
            case RaftMessage.Entered entered when entered.leads() -> electionsByEpoch.getOrDefault(entered.epoch(), Set.of());
            case RaftMessage.Committed commit -> at(commit.endOffset() - 1, commit.epoch());
            case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> Set.of();
        };
    }

    private Set<Long> at(long offset, int epoch) {
        Set<Long> times = new HashSet<>();
        for (Piece piece : piecesByEpoch.getOrDefault(epoch, List.of())) {
            if (piece.baseOffset() <= offset && offset < piece.endOffset()) {
                times.add(read(piece.segment(), offset));
            }
        }
        return times;
    }

    /** -1 if the file is gone. The rules about files report that. */
    private static long read(Scan segment, long offset) {
        try {
            Batches batches = Batches.open(segment, offset, offset + 1);
            return batches.nextBatch() ? batches.maxTimestamp() : -1;
        } catch (IOException gone) {
            return -1;
        }
    }
}
