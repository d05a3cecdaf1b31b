package kraftaudit.audit.repair;

import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.advice.Script;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.crash.ClusterAtEnd.Trace;
import kraftaudit.replay.crash.RepairBatch;

/** What earlier repairs have left in the copies of a cluster. */
public final class Traces {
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
        return BrokerCopy.isBlocked(copy) ? Trace.BLOCKED : Trace.NONE;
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
        boolean anyTrace = clusters.stream().anyMatch(cluster -> marks(cluster).findAny().isPresent()
            || cluster.copies().stream().anyMatch(copy -> of(cluster, copy) != Trace.NONE));
        if (!anyTrace) {
            return Script.FOLDER;
        }
        List<String> ends = clusters.stream().flatMap(cluster -> cluster.copies().stream()).map(copy -> copy.id().nodeId() + " "
            + copy.endOffset() + " " + copy.held().lastEpoch() + " " + BrokerCopy.isBlocked(copy)).sorted().toList();
        return Script.FOLDER + "-" + HexFormat.of().toHexDigits(ends.hashCode(), 4);
    }
}
