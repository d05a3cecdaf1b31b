package kraftaudit.replay.quorum.changes;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * One change of the voters, and what became of it.
 *
 * @param place     the offset of its record; for an aborted change, the offset of the voters in force
 * @param latest    the time by which it had happened; {@link Long#MAX_VALUE} if nothing shows one
 * @param timestamp when it was written or aborted; empty if no source shows that
 * @param epoch     of the leader that wrote it
 */
public record QuorumChange(long place, long latest, OptionalLong timestamp, OptionalInt epoch, Effect effect, SeenIn seenIn,
                           Fate fate) {
    /** What identifies a written change in all sources. A retry can get the offset of a lost change, but not its epoch. */
    record Identity(long offset, OptionalInt epoch, List<Integer> voters) {
    }

    Identity identity() {
        return new Identity(place, epoch, effect.after());
    }

    /** Of its record; empty if none was written. */
    public OptionalLong offset() {
        return fate instanceof Fate.Aborted ? OptionalLong.empty() : OptionalLong.of(place);
    }

    public boolean isCommitted() {
        return fate.isCommitted();
    }

    public boolean isLost() {
        return fate instanceof Fate.Lost;
    }

    /** Whether only text logs show it. */
    public boolean isOnlyLogged() {
        return seenIn instanceof SeenIn.Lines;
    }

    boolean isFromCheckpoint() {
        return seenIn instanceof SeenIn.Checkpoint;
    }

    /** Of two views of one change, the other is only taken if it knows more. */
    QuorumChange orBetter(QuorumChange other) {
        boolean showsLoss = fate.isPending() && other.isLost();
        boolean isSameSource = isOnlyLogged() == other.isOnlyLogged() && isFromCheckpoint() == other.isFromCheckpoint();
        boolean showsBefore = isSameSource && effect.before().isEmpty() && !other.effect.before().isEmpty();
        return showsLoss || showsBefore ? other : this;
    }

    /** @param meant its effect in the light of the earlier changes */
    QuorumChange with(Effect meant) {
        return new QuorumChange(place, latest, timestamp, epoch, meant, seenIn, fate);
    }
}
