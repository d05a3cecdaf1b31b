package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.collect.CollectedCopy.Position;
import kraftaudit.reader.folder.SoundBatches.Batch;
import kraftaudit.reader.identity.QuorumState;

/**
 * Finds out where a leader's log ended when its term was over. Rounds alone cannot, because a leader can write a record and
 * truncate it between two of them. Even one that has been silent for minutes may only be frozen. So this reads, in this order:
 *
 * <ol>
 * <li>that the node can write no more: it has stored a later epoch, or its process is gone. A leader never resumes its epoch
 *     after a restart;
 * <li>the end of its log;
 * <li>that it has truncated nothing: it has not yet stored the leader of a later epoch, which it does before it fetches.
 * </ol>
 *
 * <p>In an election, that state lasts only for milliseconds, so {@link StateChanges} calls {@link #look} from its own thread.
 */
final class TermWatcher {
    private final Path source;
    private final Map<Integer, Long> ends = new HashMap<>();
    private Optional<Term> term = Optional.empty();

    /**
     * @param process empty if it cannot be seen from here
     * @param known   the beginning of a batch near the end of the log
     */
    private record Term(int epoch, Optional<ProcessHandle> process, Position known) {
    }

    TermWatcher(Path source) {
        this.source = source;
    }

    /** Returns the end offsets of the terms that have ended since the last round, by epoch. */
    synchronized Map<Integer, Long> afterRound(CollectedCopy copy) {
        Optional<QuorumState> state = NodeState.quorumStateIn(source);
        boolean leads = state.filter(own -> own.leaderId().isPresent() && own.leaderId().equals(copy.state().nodeId()))
            .isPresent();
        if (leads && term.filter(known -> known.epoch() == state.get().leaderEpoch()).isEmpty()) {
            term = Optional.of(new Term(state.get().leaderEpoch(), LockHolder.of(source), copy.lastBatch()));
        }
        term = term.map(known -> new Term(known.epoch(), known.process(), copy.lastBatch()));
        look();
        Map<Integer, Long> ended = Map.copyOf(ends);
        ends.clear();
        return ended;
    }

    synchronized void look() {
        if (term.isEmpty() || !isOver(term.get())) {
            return;
        }
        int epoch = term.get().epoch();
        Optional<Batch> last = lastBatch(term.get().known()).filter(batch -> batch.epoch() == epoch);
        if (NodeState.quorumStateIn(source).filter(state -> state.hasFollowedNobodyAfter(epoch)).isPresent()) {
            last.ifPresent(batch -> ends.merge(epoch, batch.end(), Math::max));
        } else {
            term = Optional.empty();
        }
    }

    private boolean isOver(Term led) {
        return NodeState.quorumStateIn(source).filter(state -> state.leaderEpoch() > led.epoch()).isPresent()
            || led.process().filter(process -> !process.isAlive()).isPresent();
    }

    /** Empty unless the log ends with a whole batch in the same segment. */
    private Optional<Batch> lastBatch(Position from) {
        try {
            LogListing log = LogListing.of(source);
            Path file = log.segment(from.segment());
            long length = Files.size(file);
            Optional<Chunk> chunk = Chunk.at(file, from.segment(), from.bytes(), true);
            while (chunk.isPresent() && chunk.get().last().isPresent() && chunk.get().to() < length) {
                chunk = Chunk.at(file, from.segment(), chunk.get().to(), true);
            }
            return chunk.filter(last -> last.to() == length && log.segments().higherKey(from.segment()) == null)
                .flatMap(Chunk::last);
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
