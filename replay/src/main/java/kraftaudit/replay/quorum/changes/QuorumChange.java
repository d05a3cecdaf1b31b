package kraftaudit.replay.quorum.changes;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.textlog.LogLine;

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
    /** The end of the year 9999. A later timestamp is damaged. */
    private static final long LAST_TIME = 253_402_300_799_999L;

    /** What became of it, without the evidence that its {@link Fate} has. */
    public enum Outcome {
        COMMITTED,
        /** It was written, and the quorum went on without it. */
        LOST,
        /** The leader gave it up before it wrote anything. */
        ABORTED,
        UNDECIDED,
        /** It was written, and waits for a majority of the new voters. The old ones are still the committed voters. */
        STALLED;

        /** Whether the files leave its end open. */
        public boolean isPending() {
            return this == UNDECIDED || this == STALLED;
        }
    }

    /** Where it is known from. Text has no checksum, so an outcome from a text log is not proven. */
    public enum Source { METADATA_LOG, CHECKPOINT, TEXT_LOG }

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

    public Effect.Kind kind() {
        return effect.kind();
    }

    /** The voter that it is about, if that is exactly one. */
    public OptionalInt voterId() {
        return effect.voter().stream().mapToInt(Voter::id).findFirst();
    }

    /** The disk of that voter. */
    public Optional<DirectoryId> directoryId() {
        return effect.voter().map(Voter::directoryId).filter(id -> !id.isZero());
    }

    /** Node ids, ascending; empty if they are unknown. */
    public List<Integer> before() {
        return effect.before();
    }

    /** The voters that it asked for, whatever its outcome; empty if they are unknown. */
    public List<Integer> after() {
        return effect.after();
    }

    public Outcome outcome() {
        return switch (fate) {
            case Fate.Proven _, Fate.Signed _, Fate.LoggedCommit _ -> Outcome.COMMITTED;
            case Fate.Stalled _ -> Outcome.STALLED;
            case Fate.Open _, Fate.Untrusted _, Fate.PerhapsCommitted _ -> Outcome.UNDECIDED;
            case Fate.Lost _ -> Outcome.LOST;
            case Fate.Aborted _ -> Outcome.ABORTED;
        };
    }

    public Source source() {
        return switch (seenIn) {
            case SeenIn.Lines _ -> Source.TEXT_LOG;
            case SeenIn.Checkpoint _ -> Source.CHECKPOINT;
            case SeenIn.VotersRecord _, SeenIn.Election _, SeenIn.ListOfEpoch _ -> Source.METADATA_LOG;
        };
    }

    /** The best line for a change that only text logs show. */
    public Optional<LogLine> line() {
        return seenIn instanceof SeenIn.Lines lines ? Optional.of(lines.best()) : Optional.empty();
    }

    public boolean isCommitted() {
        return outcome() == Outcome.COMMITTED;
    }

    /** Whether the metadata log or a checkpoint shows that it was committed. */
    public boolean isProven() {
        return isCommitted() && !isOnlyLogged();
    }

    public boolean isLost() {
        return outcome() == Outcome.LOST;
    }

    /** Whether only text logs show it. */
    public boolean isOnlyLogged() {
        return source() == Source.TEXT_LOG;
    }

    boolean isFromCheckpoint() {
        return source() == Source.CHECKPOINT;
    }

    /** Of two views of one change, the other is only taken if it knows more. */
    QuorumChange orBetter(QuorumChange other) {
        boolean showsLoss = fate.isPending() && other.isLost();
        boolean isSameSource = isOnlyLogged() == other.isOnlyLogged() && isFromCheckpoint() == other.isFromCheckpoint();
        boolean showsBefore = isSameSource && effect.before().isEmpty() && !other.effect.before().isEmpty();
        return showsLoss || showsBefore ? other : this;
    }

    /** Whether it does what a lost change was meant to do. */
    boolean achieves(QuorumChange lost) {
        boolean votes = lost.voterId().stream().anyMatch(after()::contains);
        return switch (lost.kind()) {
            case ADD, NEW_DISK -> votes;
            case REMOVE -> !votes;
            // A voter sends its address and its versions together.
            case NEW_ADDRESS, NEW_VERSIONS -> !votes || voterId().equals(lost.voterId());
            case TO_DYNAMIC -> kind() != Effect.Kind.STATIC_LIST;
            case STATIC_LIST, OTHER -> after().equals(lost.after());
        };
    }

    /**
     * Its entry in the list, which leaves out a damaged timestamp.
     *
     * @param meant its effect in the light of the earlier changes
     */
    QuorumChange listedAs(Effect meant) {
        OptionalLong time = timestamp.stream().filter(millis -> 0 <= millis && millis <= LAST_TIME).findFirst();
        return new QuorumChange(place, latest, time, epoch, meant, seenIn, fate);
    }
}
