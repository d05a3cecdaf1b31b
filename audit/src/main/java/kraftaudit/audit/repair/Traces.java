package kraftaudit.audit.repair;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import kraftaudit.audit.advice.Script;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.reader.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.crash.ClusterAtEnd.Trace;
import kraftaudit.replay.crash.RepairBatch;

/** What earlier repairs have left in the copies of a cluster. */
public final class Traces {
    /** The root cause of all that an unfinished recovery explains. */
    public static final Object RECOVERY = Traces.class;

    private Traces() {
    }

    /** The last record of each repair in the metadata log. */
    public static Stream<Event.ProducerIds> marks(CaptureHistory cluster) {
        return cluster.main().stream().flatMap(main -> main.state().events().only(Event.ProducerIds.class))
            .filter(RepairBatch::isSignature);
    }

    public static Trace of(CaptureHistory cluster, CopyHistory copy) {
        if (RepairBatch.isOvertaken(cluster, copy)) {
            return Trace.OVERTAKEN;
        }
        return BrokerCopy.isBlocked(copy) && !endsWithRecovery(cluster, copy) ? Trace.BLOCKED : Trace.NONE;
    }

    /** The nodes that have a recovered log, as long as another copied node lacks it or one is blocked. Otherwise none. */
    public static List<Integer> ofUnfinishedRecovery(Analysis analysis) {
        Map<Integer, CopyHistory> placed = new TreeMap<>();
        analysis.replicas().nodes().forEach(node -> BrokerCopy.history(node.node(), analysis.cluster())
            .filter(log -> endsWithRecovery(analysis.cluster(), log)).ifPresent(log -> placed.put(node.id(), log)));
        boolean unfinished = placed.size() < analysis.replicas().nodes().size()
            || placed.values().stream().anyMatch(BrokerCopy::isBlocked);
        return unfinished && analysis.recovery().isEmpty() ? List.copyOf(placed.keySet()) : List.of();
    }

    /** Whether a log ends as {@code recover} wrote it, and no copy shows that a quorum has started from there. */
    private static boolean endsWithRecovery(CaptureHistory cluster, CopyHistory copy) {
        List<EpochSpan> spans = copy.epochs();
        if (spans.isEmpty() || RepairBatch.endsLogOf(copy)) {
            return false;
        }
        EpochSpan last = spans.get(spans.size() - 1);
        int epoch = last.epoch();
        // The kept log can be just a checkpoint.
        boolean leaps = spans.size() == 1 ? last.startIsHere() && epoch >= SeenLimits.EPOCH_MARGIN
            : epoch - spans.get(spans.size() - 2).epoch() >= SeenLimits.EPOCH_MARGIN;
        // A dynamic quorum gets new voters, and a static one only producer ids that belong to no broker.
        boolean written = Stream.concat(copy.state().events().only(Event.Voters.class), ownRecords(copy))
            .anyMatch(record -> record.at().epoch() == epoch);
        boolean hadLeader = copy.state().events().only(Event.LeaderChange.class).anyMatch(led -> led.at().epoch() == epoch);
        return leaps && written && !hadLeader
            && cluster.copies().stream().allMatch(any -> any.held().lastEpoch().orElse(-1) <= epoch);
    }

    private static Stream<Event.ProducerIds> ownRecords(CopyHistory copy) {
        return copy.state().events().only(Event.ProducerIds.class).filter(ids -> ids.brokerId() < 0);
    }

    /** Where the repairs begin with which a log ends, or else its end. No leader has written in their epochs. */
    public static long startOfRepairs(CopyHistory copy) {
        Set<Long> ends = copy.state().events().only(Event.ProducerIds.class).filter(RepairBatch::isSignature)
            .map(mark -> mark.at().offset() + 1).collect(Collectors.toSet());
        long start = copy.held().endOffset();
        for (int i = copy.epochs().size() - 1; i >= 0 && ends.contains(start); i--) {
            start = copy.epochs().get(i).startOffset();
        }
        return start;
    }

    /** What a plan calls its folder. After an earlier repair, the nodes may still have the folder of that one. */
    public static String folder(List<CaptureHistory> clusters) {
        boolean anyTrace = clusters.stream().flatMap(cluster -> cluster.copies().stream())
            .anyMatch(copy -> ownRecords(copy).findAny().isPresent() || BrokerCopy.isBlocked(copy));
        if (!anyTrace) {
            return Script.FOLDER;
        }
        CRC32C digest = new CRC32C();
        clusters.stream().flatMap(Traces::state).sorted()
            .forEach(line -> digest.update((line + "\n").getBytes(StandardCharsets.UTF_8)));
        return Script.FOLDER + "-" + HexFormat.of().toHexDigits((int) digest.getValue());
    }

    /** Partitions and options change a plan too, while the metadata logs stay the same. */
    private static Stream<String> state(CaptureHistory cluster) {
        Stream<String> ends = cluster.copies().stream().map(copy -> copy.id().name() + " " + copy.held().lastEpoch());
        Stream<String> files = Stream.concat(cluster.copies().stream().flatMap(copy -> files(copy.id(), copy.scan())),
            cluster.others().stream().flatMap(other -> files(other.id(), other.scan())));
        return Stream.concat(Stream.of(cluster.options().toString()), Stream.concat(ends, files));
    }

    private static Stream<String> files(CopyId copy, DirectoryScan scan) {
        return scan.directory().files().stream()
            .map(file -> copy.name() + " " + file.ownName() + " " + file.length() + " " + segmentLengths(file.path()));
    }

    private static List<String> segmentLengths(Path folder) {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            List<String> lengths = new ArrayList<>();
            for (Path segment : files.filter(file -> file.toString().endsWith(".log")).sorted().toList()) {
                lengths.add(segment.getFileName() + " " + Files.size(segment));
            }
            return lengths;
        } catch (IOException | UncheckedIOException unreadable) {
            // The audit reports such a folder, and its plan uses nothing of it.
            return List.of();
        }
    }
}
