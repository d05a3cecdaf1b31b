package kraftaudit.audit.facts.replicas;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.folder.RecoveredLog;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.plan.crash.Offsets;
import kraftaudit.replay.plan.crash.Offsets.Stretch;
import kraftaudit.replay.plan.crash.ReplicaLog;
import kraftaudit.replay.state.Entity;

/** Which records the folders of one partition hold. */
final class FolderLogs {
    private final Replicas replicas;
    private final Outlook outlook;
    /** Below this offset, compaction has removed other batches on each replica, so their epochs cannot be compared. */
    private final long cleaned;

    FolderLogs(Replicas replicas, Outlook outlook) {
        this.replicas = replicas;
        this.outlook = outlook;
        long highest = 0;
        for (Replica replica : outlook.replicas()) {
            if (replica.disk().isPresent()) {
                highest = Math.max(highest, replica.disk().get().contents().offsets().cleanedUpTo(outlook.name()));
            }
        }
        cleaned = highest;
    }

    /**
     * Empty if the end of the log is not known.
     *
     * @param mayHaveCrashed whether only verified batches count, unless the directory was shut down cleanly
     */
    Optional<ReplicaLog> of(Replica replica, boolean mayHaveCrashed) {
        return asLoaded(replica, mayHaveCrashed).map(log -> withLostHead(log, replica, mayHaveCrashed));
    }

    /**
     * A leader that has lost its first segments makes the others delete theirs. Compaction keeps the base offset of the first
     * segment, and retention trims the file of leader epochs too, except where the segments have gone to remote storage.
     */
    private ReplicaLog withLostHead(ReplicaLog log, Replica replica, boolean mayHaveCrashed) {
        List<LeaderEpochs.Start> epochs = replica.folder().orElseThrow().epochs();
        if (!epochs.isEmpty() && epochs.get(0).startOffset() >= log.start()) {
            return log;
        }
        long start = log.start();
        for (Replica other : outlook.replicas()) {
            if (other.isServed() && other.log().hasRecords()) {
                start = Math.min(start, other.log().start());
            }
        }
        if (start == log.start() || outlook.partition().isEmpty()) {
            return log;
        }
        Entity partition = outlook.partition().get();
        if (!replicas.isOnlyCompacted(partition)) {
            if (!mayHaveCrashed || epochs.isEmpty() || replicas.isTiered(partition)) {
                return log;
            }
            start = Math.max(start, epochs.get(0).startOffset());
        }
        return new ReplicaLog(log.folder(), start, log.end(), log.lastEpoch(), log.records(), log.highWatermark(), log.synced());
    }

    private Optional<ReplicaLog> asLoaded(Replica replica, boolean mayHaveCrashed) {
        PartitionFolder folder = replica.folder().orElseThrow();
        Disk disk = replica.disk().orElseThrow();
        long highWatermark = highWatermark(replica);
        if (folder.segments().isEmpty()) {
            return replicas.isEmptied(replica)
                ? Optional.of(new ReplicaLog(replica.place(), 0, 0, -1, Offsets.NONE, highWatermark, 0)) : Optional.empty();
        }
        // A single empty segment has nothing to verify. Several have lost all that lay between their names.
        if (disk.needsVerifying(mayHaveCrashed) && (folder.tail().isPresent() || folder.segments().size() > 1)) {
            return disk.recovered(folder).map(log -> verified(replica, log));
        }
        PartitionFolder.Extent log = folder.log();
        return !log.exact() ? Optional.empty() : Optional.of(new ReplicaLog(replica.place(), log.start(), log.end(),
            log.hasRecords() ? log.lastEpoch() : lastNoted(folder, log.end()), noted(replica, log.end()), highWatermark,
            log.end()));
    }

    private ReplicaLog verified(Replica replica, RecoveredLog log) {
        PartitionFolder folder = replica.folder().orElseThrow();
        long start = Math.min(folder.log().start(), log.end());
        Offsets gaps = offsets(log.gaps().stream().filter(gap -> isMissing(gap, log, replica)).toList());
        Offsets passed = offsets(log.gaps()).minus(gaps);
        Offsets records = noted(replica, log.verifiedFrom()).plus(blurred(offsets(log.kept()))).plus(passed).minus(gaps)
            .from(start);
        int lastEpoch = log.kept().isEmpty() ? lastNoted(folder, records.isEmpty() ? log.end() : log.end() - 1) : log.lastEpoch();
        return new ReplicaLog(replica.place(), start, log.end(), lastEpoch, records, highWatermark(replica), log.verifiedFrom());
    }

    /**
     * Compaction leaves gaps too, but it breaks no batch. Its checkpoint is only written after a pass, so it also explains a gap
     * below the recovery point, which the crash cannot have left.
     */
    private boolean isMissing(RecoveredLog.Run gap, RecoveredLog log, Replica replica) {
        if (log.torn().contains(gap)) {
            return true;
        }
        if (gap.from() < log.verifiedFrom()) {
            return gap.to() > cleaned && !isCompacted();
        }
        return gap.to() > replica.disk().orElseThrow().contents().offsets().cleanedUpTo(outlook.name());
    }

    private boolean isCompacted() {
        return outlook.partition().filter(replicas::mayBeCompacted).isPresent();
    }

    private static int lastNoted(PartitionFolder folder, long offset) {
        return folder.epochs().stream().filter(start -> start.startOffset() <= offset).mapToInt(LeaderEpochs.Start::epoch).max()
            .orElse(-1);
    }

    /** The log of a running leader, which goes on in its last epoch. */
    ReplicaLog growing(Replica leader) {
        return new ReplicaLog(leader.place(), leader.log().start(), Long.MAX_VALUE, leader.log().lastEpoch(),
            noted(leader, Long.MAX_VALUE), 0, 0);
    }

    Offsets behindHole(Replica replica) {
        return !replica.hasHole() ? Offsets.NONE : replica.disk().orElseThrow().recovered(replica.folder().orElseThrow())
            .map(log -> blurred(offsets(log.behindHole()))).orElse(Offsets.NONE);
    }

    /** The records from the start of a log to an offset, with the epochs of its leader-epoch-checkpoint. */
    Offsets noted(Replica replica, long end) {
        List<Stretch> stretches = new ArrayList<>();
        Stretch open = new Stretch(Offsets.ANY_EPOCH, replica.log().start(), end);
        for (LeaderEpochs.Start start : replica.folder().orElseThrow().epochs()) {
            long from = Math.min(end, Math.max(open.from(), start.startOffset()));
            if (from > open.from()) {
                stretches.add(new Stretch(open.epoch(), open.from(), from));
            }
            open = new Stretch(start.epoch(), from, end);
        }
        stretches.add(open);
        return blurred(new Offsets(stretches));
    }

    private Offsets blurred(Offsets records) {
        return cleaned == 0 ? records : records.from(cleaned).plus(records.below(cleaned).plain());
    }

    private static Offsets offsets(List<RecoveredLog.Run> runs) {
        return new Offsets(runs.stream().map(run -> new Stretch(run.epoch(), run.from(), run.to())).toList());
    }

    /** 0 if the line of the checkpoint file can be that of an earlier topic, or from before an unclean election. */
    long highWatermark(Replica replica) {
        PartitionFolder folder = replica.folder().orElseThrow();
        long noted = folder.highWatermark().orElse(0);
        if (noted <= replica.log().end()) {
            return noted;
        }
        boolean own = replicas.hasOwnHighWatermark(replicas.node(replica.broker()).orElseThrow().node(), folder)
            && outlook.partition().flatMap(partition -> replicas.elections().after(partition, replica)).isEmpty();
        return own ? noted : replica.log().end();
    }
}
