package kraftaudit.replay.proof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;

/** Proofs from the names of files and from the start of a log. */
final class FileProofs {
    private FileProofs() {
    }

    /**
     * A checkpoint is written only at or below the high watermark, or copied from a leader that did so. So its name alone
     * proves everything below its end offset (KafkaRaftLog.createNewSnapshot). If the name contradicts the log of its own
     * copy, it counts only if the log of another copy agrees with it. An empty file has a name that anybody can have given it:
     * Kafka renames a checkpoint from {@code .part} only when it is complete.
     */
    static List<Proof> checkpoints(List<CopyHistory> copies) {
        Map<CheckpointId, List<CheckpointFacts>> byId = new TreeMap<>();
        for (CopyHistory copy : copies) {
            for (CheckpointFacts facts : copy.checkpoints()) {
                if (facts.id().endOffset() > 0 && !isEmpty(facts.file()) && believable(facts.id(), copy, copies)) {
                    byId.computeIfAbsent(facts.id(), id -> new ArrayList<>()).add(facts);
                }
            }
        }
        List<Proof> proofs = new ArrayList<>();
        byId.forEach((id, facts) -> proofs.add(
            new Proof(ProofKind.CHECKPOINT, id.endOffset(), OptionalInt.of(id.epoch()), id.endOffset(),
            facts.stream().mapToLong(CheckpointFacts::timestamp).max().orElse(-1),
            facts.stream().map(c -> new Evidence(c.copy(), new Place(c.file().name(), 0, c.file().length()),
            OptionalLong.of(id.endOffset() - 1))).toList(),
            List.of(Assumption.NOT_EDITED))));
        return proofs;
    }

    private static boolean isEmpty(CapturedFile file) {
        return file.kind() == FileKind.CHECKPOINT && file.length() == 0;
    }

    private static boolean believable(CheckpointId id, CopyHistory own, List<CopyHistory> copies) {
        OptionalInt epoch = OptionalInt.of(id.epoch());
        OptionalInt ownEpoch = own.held().epochAt(id.endOffset() - 1);
        return ownEpoch.isEmpty() || ownEpoch.equals(epoch)
            || copies.stream().anyMatch(r -> r.held().epochAt(id.endOffset() - 1).equals(epoch));
    }

    /**
     * The log start only moves to the end of a checkpoint, and only whole segments below it are deleted. There is no proof if
     * an older index or an older leader-epoch entry shows that the first segments were merely not copied.
     */
    static List<Proof> logStart(CopyHistory copy, List<CopyHistory> copies) {
        List<Scan> segments = copy.scan().keptSegments();
        if (segments.isEmpty()) {
            return List.of();
        }
        CapturedFile first = segments.get(0).file();
        // A name without an offset neither proves nor refutes anything.
        long base = first.offset().orElse(0);
        boolean olderIndex = copy.scan().directory().files().stream()
            .filter(f -> f.kind() == FileKind.OFFSET_INDEX || f.kind() == FileKind.TIME_INDEX)
            .anyMatch(f -> f.offset().orElse(Long.MAX_VALUE) < base);
        boolean olderEpoch = copy.epochStarts().stream()
            .anyMatch(start -> start.startOffset() < base);
        // Kafka does not start with a log above 0 that no checkpoint covers. So if there is none, something was not copied.
        boolean covered = copy.checkpoints().stream().anyMatch(c -> c.id().endOffset() >= base);
        if (base <= 0 || olderIndex || olderEpoch || !covered) {
            return List.of();
        }
        OptionalInt epoch = epochBelow(base, copy, copies);
        return List.of(new Proof(ProofKind.LOG_START, base, epoch, base, -1,
            List.of(new Evidence(copy.id().name(), new Place(first.name(), 0, 0), OptionalLong.of(base))),
            List.of(Assumption.NOT_EDITED, Assumption.NO_SEGMENT_REMOVED)));
    }

    /** Epoch of the last record below the start of a log, from a checkpoint's name or from a copy with records on both sides. */
    private static OptionalInt epochBelow(long base, CopyHistory copy, List<CopyHistory> copies) {
        OptionalInt named = copy.checkpoints().stream().filter(c -> c.id().endOffset() == base).mapToInt(c -> c.id().epoch())
            .findFirst();
        OptionalInt here = copy.held().epochAt(base);
        return named.isPresent() || here.isEmpty() ? named : copies.stream()
            .filter(other -> other.held().epochAt(base).equals(here) && other.held().epochAt(base - 1).isPresent())
            .mapToInt(other -> other.held().epochAt(base - 1).getAsInt()).findFirst();
    }

    /** The first entry of leader-epoch-checkpoint is raised to the log start. This shows if the epoch began earlier. */
    static List<Proof> cutEpoch(CopyHistory copy, List<CopyHistory> copies) {
        List<LeaderEpochs.Start> starts = copy.epochStarts();
        boolean ascending = starts.equals(starts.stream().sorted(Comparator.comparingLong(LeaderEpochs.Start::startOffset))
            .toList());
        if (starts.isEmpty() || !ascending) {
            return List.of();
        }
        LeaderEpochs.Start first = starts.get(0);
        boolean beganEarlier = copies.stream()
            .filter(r -> r.held().has(first.startOffset() - 1, first.epoch()))
            .anyMatch(r -> r.held().divergence(copy.held()).isEmpty());
        if (!beganEarlier || first.startOffset() > copy.held().endOffset()) {
            return List.of();
        }
        CapturedFile file = copy.scan().leaderEpochs().get().file();
        return List.of(new Proof(ProofKind.LOG_START, first.startOffset(), OptionalInt.of(first.epoch()), first.startOffset(), -1,
            List.of(new Evidence(copy.id().name(), new Place(file.name(), 0, file.length()),
            OptionalLong.of(first.startOffset()))),
            List.of(Assumption.NOT_EDITED)));
    }
}
