package kraftaudit.replay.lineage;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;

/**
 * An event across which Raft's guarantees did not hold. A gap or a lost uncommitted tail is not one.
 *
 * @param during  a moment if the files date it, or else the time in which it happened; for a split, how long it lasted
 * @param fork    where the later log goes its own way, if the copies show that
 * @param reached the highest high watermark that the earlier log is known to have had; 0 if none is known
 * @param nodes   the controllers of the side that split off, or those that are shown to have gone back
 * @param holders the nodes whose current copies still have the earlier log
 * @param sources the copies of both sides, or a line of a text log
 */
public record Break(Kind kind, Doubt doubt, Basis basis, Interval during, Optional<Fork> fork, long reached, List<Integer> nodes,
    List<Integer> holders, List<String> sources) {
    private static final long SECOND = 1000;

    public Break {
        if (during.first() > during.last()) {
            throw new IllegalArgumentException("a break ends before it begins: " + during);
        }
        if (kind == Kind.RESTORE && fork.isEmpty()) {
            throw new IllegalArgumentException("a restore needs a common past");
        }
        nodes = List.copyOf(nodes);
        holders = List.copyOf(holders);
        sources = List.copyOf(sources);
    }

    public enum Kind {
        RESTORE, WIPE, RESTORE_OR_WIPE,
        /** Different controllers committed different records. */
        SPLIT,
        /** Both sides have the same controllers, and neither is shown to follow the other. */
        CLONE,
        /** A restore or a wipe that was reversed: a recovery or a backup brought back the log from before it. */
        INTERLUDE,
        /** Nodes of the later log have a second directory, with the unrelated log of an earlier setup. */
        LEFTOVER;

        /** Whether one log took the place of the other. */
        public boolean isSuccession() {
            return this == RESTORE || this == WIPE || this == RESTORE_OR_WIPE;
        }

        /** Whether the two logs can be those of different clusters, so that neither is chosen as the present. */
        public boolean mayBeTwoClusters() {
            return this == CLONE || this == LEFTOVER;
        }
    }

    /** What else could explain the evidence. */
    public enum Doubt {
        NONE, WRONG_CLOCK, ONLY_ONE_NODE,
        /** The disks have gone back, but no leader has written to them since. */
        NOT_STARTED
    }

    public enum Basis {
        /** The earlier side has ended, and its copies are replayed as a generation of their own. */
        EARLIER_COPIES,
        /** Current copies are on both sides, and are replayed together. */
        CURRENT_COPIES,
        /** Nodes were copied on both sides, and nothing shows which side is in use. They are replayed together. */
        UNORDERED_COPIES,
        /** Only a text log, the folder of a lost topic or a {@link MajorityTail} shows that the other side was committed. */
        TEXT_LOG
    }

    /**
     * @param offset     of the first record that was written again
     * @param keptTime   when the record before it was written; -1 if that is unknown
     * @param byRecovery whether {@code recover} wrote it, so that the operator has accepted the loss
     */
    public record Fork(long offset, long keptTime, boolean byRecovery) {
    }

    public boolean isCertain() {
        return doubt == Doubt.NONE;
    }

    /** Its kind, and for an interlude the restore or wipe with which that began. */
    public Kind cause() {
        if (kind != Kind.INTERLUDE) {
            return kind;
        }
        return fork.map(known -> known.offset() == 0 ? Kind.WIPE : Kind.RESTORE).orElse(Kind.RESTORE_OR_WIPE);
    }

    /** Whether it is a restore or a wipe after which a node still has the earlier log. */
    public boolean isUnfinished() {
        return kind.isSuccession() && isCertain() && !holders.isEmpty() && basis != Basis.UNORDERED_COPIES;
    }

    /** Whether a node has kept an earlier log beside the later one, although no quorum has split. */
    boolean leavesEarlierLog() {
        return isUnfinished() || kind == Kind.LEFTOVER;
    }

    /** Whether a history has a copy of a holder. The present has none of a controller whose addition was undone. */
    public boolean hasHolderIn(CaptureHistory history) {
        return holders.stream().anyMatch(node -> !history.series().of(node).isEmpty());
    }

    /** When a split began, or when the later log is first seen; -1 if that is unknown. */
    public long time() {
        if (during.equals(Interval.ALWAYS)) {
            return -1;
        }
        return kind.isSuccession() ? during.last() : during.first();
    }

    /** The first whole second of a period that does not contain it. A new log covers the second of its first record. */
    public long firstSecondAfter() {
        if (!during.hasEnd()) {
            return Long.MAX_VALUE;
        }
        long second = during.last() - Math.floorMod(during.last(), SECOND);
        return kind == Kind.WIPE || kind == Kind.RESTORE_OR_WIPE ? second : second + SECOND;
    }

    public boolean isIn(Interval period) {
        return period.first() < firstSecondAfter() && period.last() >= during.first();
    }

    /** Whether {@code recover} made it, so that the operator has accepted the loss. */
    public boolean isByRecovery() {
        return fork.filter(Fork::byRecovery).isPresent();
    }

    /** Whether it certainly undid committed records, and nobody has accepted that. */
    public boolean lostCommits() {
        return cause().isSuccession() && isCertain() && !isByRecovery();
    }

    /** The first offset that it undid. */
    public long undoneFrom() {
        return fork.map(Fork::offset).orElse(0L);
    }

    /** From the last record that both logs have until the later log is first seen. */
    public Interval undoneTime() {
        return new Interval(fork.map(Fork::keptTime).orElse(-1L), time());
    }

    /** Whether it undid a record that was written at this offset and time. */
    public boolean undid(long offset, long written) {
        return kind.isSuccession() && written < time() && offset >= undoneFrom();
    }

    /** The same break, with what a certain one from a text log adds to the copies. */
    Break confirmedBy(Break logged) {
        Interval dated = fork.isEmpty() || !kind.isSuccession() ? logged.during : during;
        // While current copies are on both sides, a split has not ended, even if they use the same epochs and offsets.
        long last = !kind.isSuccession() && basis == Basis.CURRENT_COPIES ? during.last() : dated.last();
        Interval both = new Interval(Math.min(during.last(), dated.first()), Math.min(during.last(), last));
        return new Break(kind, Doubt.NONE, basis, both, fork, Math.max(reached, logged.reached), nodes, holders, sources);
    }
}
