package kraftaudit.replay.lineage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.branch.StaticVoters;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.copy.traces.VoterDisks;

/**
 * A lost tail that a majority had: its leader, and the followers whose copies still have it. That leader has then voted for a
 * successor without its own records, so its disk went back. A power loss only explains the loss of its last write, because a
 * leader syncs each write before it makes the next one.
 *
 * @param end  exclusive, and without the batches that may belong to the last write
 * @param copy that of one of the followers
 */
record MajorityTail(long end, String copy) {
    /**
     * However long a sync takes, Kafka collects the records of that time in one open batch. The same write can also have one
     * batch that the controller had held back.
     */
    static final int BATCHES_OF_WRITE = 2;
    /** A write has more batches if one is full at 8 MiB. Then it or the next one has at least half of that. */
    private static final int LARGE_BYTES = 2 << 20;

    /** @param before the election of the tail's leader, and {@code next} the one that took the place of the tail */
    static Optional<MajorityTail> of(Branch tail, Event.LeaderChange before, Event.LeaderChange next, CaptureHistory history) {
        long fork = next.at().offset();
        int epoch = before.at().epoch();
        boolean leaderVoted = next.grantingVoters().stream().anyMatch(voter -> voter.id() == before.leaderId());
        if (!leaderVoted || tail.state().voters().steps().stream().anyMatch(step -> step.offset() >= fork)) {
            return Optional.empty();
        }
        VoterSet voters = tail.state().voters().at(fork).value()
            .orElseGet(() -> StaticVoters.fixedSet(before.voters().stream().map(VoterKey::id).toList()));
        List<CopyHistory> holders = history.series().current().stream().filter(copy -> copy.held().has(fork, epoch)).toList();
        long held = voters.reachedByMajority(voter -> voter.id() == before.leaderId() ? Long.MAX_VALUE
            : endOf(epoch, voter, holders)).orElse(0);
        Optional<CopyHistory> follower = holders.stream().filter(copy -> endOf(epoch, copy) == held).findFirst();
        if (follower.isEmpty()) {
            return Optional.empty();
        }
        try {
            LogClock clock = new LogClock(history, tail);
            long first = clock.timeAt(fork);
            boolean wasEmptied = !EmptiedVoters.since(first, Optional.empty(), Optional.of(next), history.copies()).isEmpty();
            return first < 0 || clock.timeAt(held - 1) >= next.at().timestamp() || wasEmptied ? Optional.empty()
                : syncedEnd(LogPieces.of(history, tail), fork, held).stream()
                    .mapToObj(end -> new MajorityTail(end, follower.get().id().name())).findFirst();
        } catch (IOException unreadable) {
            // The rules about files report that.
            return Optional.empty();
        }
    }

    /** The end of the last batch in a range that is followed by more batches than one write has; empty if there is none. */
    private static OptionalLong syncedEnd(List<LogPieces.Piece> log, long from, long to) throws IOException {
        OptionalLong synced = OptionalLong.empty();
        List<Long> smallOnes = new ArrayList<>();
        for (LogPieces.Piece piece : log.stream().filter(one -> one.to() > from && one.from() < to).toList()) {
            Batches batches = Batches.open(piece.scan(), Math.max(from, piece.from()), Math.min(to, piece.to()));
            while (batches.nextBatch()) {
                smallOnes.add(batches.endOffset());
                if (batches.isControl() || batches.batchLength() >= LARGE_BYTES) {
                    smallOnes.clear();
                } else if (smallOnes.size() > BATCHES_OF_WRITE) {
                    synced = OptionalLong.of(smallOnes.removeFirst());
                }
            }
        }
        return synced;
    }

    private static long endOf(int epoch, Voter voter, List<CopyHistory> copies) {
        return copies.stream().filter(copy -> VoterDisks.isOf(voter, copy.id())).mapToLong(copy -> endOf(epoch, copy)).max()
            .orElse(0);
    }

    private static long endOf(int epoch, CopyHistory copy) {
        return copy.held().endOfEpoch(epoch, Long.MAX_VALUE - 1);
    }
}
