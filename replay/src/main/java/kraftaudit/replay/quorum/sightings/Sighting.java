package kraftaudit.replay.quorum.sightings;

import java.util.Optional;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * A voters record in the log of one node, by its text log.
 *
 * @param before    the voters that the node had before it
 * @param epoch     the last epoch that the node had logged; -1 if it read the record at a start
 * @param latestEpoch the last epoch in which the record can have been written
 * @param committed the line that shows the node's log committed beyond the record
 * @param truncated the line with which it dropped the record
 * @param overtaken whether it then saw other records committed
 */
public record Sighting(RaftLine line, RaftMessage.Voters record, Optional<VoterSet> before, int epoch, int latestEpoch,
    Arrival arrival, Optional<RaftLine> committed, Optional<RaftLine> truncated, boolean overtaken) {

    /** How the node came by the record; the best witness first. */
    public enum Arrival {
        WRITTEN,
        /** It was keeping up with its leader, so the line has about the time of the record. */
        AT_ONCE,
        /** It was starting or catching up, or may have been. */
        LATER
    }

    Sighting committedBy(RaftLine commit) {
        return new Sighting(line, record, before, epoch, latestEpoch, arrival, Optional.of(commit), truncated, overtaken);
    }

    Sighting writtenBy(int lastPossibleEpoch) {
        return new Sighting(line, record, before, epoch, Math.min(latestEpoch, lastPossibleEpoch), arrival, committed, truncated,
            overtaken);
    }

    Sighting truncatedBy(RaftLine truncation, boolean forGood) {
        return new Sighting(line, record, before, epoch, latestEpoch, arrival, committed, Optional.of(truncation), forGood);
    }
}
