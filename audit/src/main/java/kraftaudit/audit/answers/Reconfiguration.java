package kraftaudit.audit.answers;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.textlog.LogLine;

/**
 * One change of the voters, and what became of it.
 *
 * @param timestamp   when it was written or aborted, in milliseconds since 1970; empty if no source shows that
 * @param offset      of its record; for a checkpoint, the last offset that the record can have; empty if none was written
 * @param epoch       of the leader that wrote it
 * @param voterId     the voter that it is about, if that is exactly one
 * @param directoryId the disk of that voter
 * @param before      node ids, ascending; empty if they are unknown
 * @param after       the voters that it asked for, whatever its outcome; empty if they are unknown
 * @param summary     what it changes in a few words, such as {@code added controller 3}
 * @param reason      a clause about an outcome that is not a proven commit; otherwise empty
 * @param evidence    the proof or the lines that show the outcome, and what they assume
 * @param line        the best line for a change that only text logs show
 */
public record Reconfiguration(OptionalLong timestamp, OptionalLong offset, OptionalInt epoch, Kind kind, OptionalInt voterId,
    Optional<DirectoryId> directoryId, List<Integer> before, List<Integer> after, Outcome outcome, Source source, String summary,
    String reason, String evidence, Optional<LogLine> line) {
    public Reconfiguration {
        before = List.copyOf(before);
        after = List.copyOf(after);
    }

    /** What it changes. */
    public enum Kind {
        ADD,
        REMOVE,
        /** A node id that had been a voter with another directory id. */
        NEW_DISK,
        NEW_ADDRESS,
        /** The levels of kraft.version that a voter supports. */
        NEW_VERSIONS,
        /** A leader was elected with another controller.quorum.voters than the one before it. */
        STATIC_LIST,
        /** The static voters were written to the log. */
        TO_DYNAMIC,
        /** Several voters changed at once, or the voters before it are unknown. */
        OTHER
    }

    /** What became of it. */
    public enum Outcome {
        COMMITTED,
        /** It was written, and the quorum went on without it. */
        LOST,
        /** The leader gave it up before it wrote anything. */
        ABORTED,
        UNDECIDED,
        /** It was written, and waits for a majority of the new voters. The old ones are still the committed voters. */
        STALLED;

        /** Whether it can still be committed, as far as the files show. */
        public boolean isPending() {
            return this == UNDECIDED || this == STALLED;
        }
    }

    /** Where it is known from. Text has no checksum, so an outcome from a text log is not proven. */
    public enum Source { METADATA_LOG, CHECKPOINT, TEXT_LOG }

    /** Whether the metadata log or a checkpoint proves that it was committed. */
    public boolean isProven() {
        return outcome == Outcome.COMMITTED && source != Source.TEXT_LOG;
    }
}
