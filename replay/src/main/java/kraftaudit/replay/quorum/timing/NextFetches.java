package kraftaudit.replay.quorum.timing;

import java.util.List;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.sightings.Sighting;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * Decides whether one follower fetched again after a voters record. The first later line that says how far the node got decides,
 * or else the end of its copy.
 *
 * @param lines  those of the node, in their order
 * @param copies those of the node
 */
record NextFetches(List<RaftLine> lines, List<CopyHistory> copies, Branch branch, RecordTimes records) {
    /** @param logged by when it logged the record, on the leader's clock */
    NextFetch after(Sighting sighting, long logged) {
        long offset = sighting.record().offset();
        long loaded = -1;
        boolean isCovered = false;
        for (RaftLine line : lines.subList(lines.indexOf(sighting.line()) + 1, lines.size())) {
            switch (line.message()) {
                case RaftMessage.LastLine _ -> isCovered = true;
                case RaftMessage.Loads loads -> loaded = Math.max(loaded, loads.endOffset());
                case RaftMessage.Committed commit when commit.endOffset() > offset -> {
                    return NextFetch.SEEN;
                }
                case RaftMessage.Voters later when isWrittenAfter(later.offset(), logged) -> {
                    return NextFetch.SEEN;
                }
                case RaftMessage.Left left -> {
                    return left.highWatermark() > offset ? NextFetch.SEEN : NextFetch.MISSING;
                }
                case RaftMessage.Break kind -> {
                    return atBreak(kind, loaded, offset, logged);
                }
                case RaftMessage.Entered _ -> {
                    return NextFetch.UNKNOWN;
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                    RaftMessage.OfController _, RaftMessage.Configured _ -> { }
            }
        }
        return isCovered ? byEndOfCopy(sighting, logged) : NextFetch.NOT_COVERED;
    }

    /** @param loaded the end of the log that the node loaded before it; negative if it logged none */
    private NextFetch atBreak(RaftMessage.Break kind, long loaded, long offset, long logged) {
        if (kind == RaftMessage.Break.GAP) {
            return NextFetch.NOT_COVERED;
        }
        return kind == RaftMessage.Break.START && loaded >= 0 ? byEndOfLog(loaded, offset, logged) : NextFetch.UNKNOWN;
    }

    private NextFetch byEndOfCopy(Sighting sighting, long logged) {
        long offset = sighting.record().offset();
        long end = copies.stream().mapToLong(copy -> copy.held().sharedEnd(branch.held())).max().orElse(0);
        boolean isCopiedLater = end > offset && copies.stream().allMatch(copy -> copy.held().lastEpoch().orElse(-1)
            <= sighting.epoch());
        return isCopiedLater ? byEndOfLog(end, offset, logged) : NextFetch.UNKNOWN;
    }

    private NextFetch byEndOfLog(long end, long offset, long logged) {
        if (branch.held().epochAt(offset).isEmpty()) {
            return NextFetch.UNKNOWN;
        }
        long last = Math.min(end, branch.held().atOrAbove(offset).endOffset()) - 1;
        return last > offset && isWrittenAfter(last, logged) ? NextFetch.SEEN : NextFetch.MISSING;
    }

    private boolean isWrittenAfter(long offset, long time) {
        return Bounds.neededAnotherFetch(records.at(offset).orElse(-1), time);
    }
}
