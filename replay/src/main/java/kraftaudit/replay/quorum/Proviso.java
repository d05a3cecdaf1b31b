package kraftaudit.replay.quorum;

import java.util.List;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.timing.Skew;
import kraftaudit.replay.quorum.watermark.Outside;

/** What a reader has to know beside the committed voters, or why they are unknown. */
public sealed interface Proviso {
    /** The provisos that need no details. */
    enum Plain implements Proviso {
        NO_LOG,
        NOTHING_PROVEN,
        /** The voters were set before the quorum split. */
        BEFORE_SPLIT,
        ON_ONE_SIDE_OF_SPLIT,
        /** The files show that the log went on after the end of every copy. */
        END_IS_MISSING,
        /** A text log even shows a committed change there. */
        LATER_CHANGE_IS_LOGGED,
        /** The next record is not proven, so another leader can have changed the voters without a trace in these copies. */
        MAY_MISS_A_CHANGE,
        /** The log is silent at that time. It would look the same if all machines had gone back to snapshots. */
        IN_BLACKOUT,
        /** The time is after the last record, and the files show that nothing was committed since. */
        IN_SILENT_END,
        /** The same, unless stopped voters were copied before that time and then started again. */
        STAYED_STOPPED
    }

    /** No majority of the voters was copied, so the copies only show the quorum as of their last record. */
    record AsOf(long time) implements Proviso {
    }

    /** The change to these voters had stalled, so they hold only from the end of its interval on. */
    record AfterStall(long written) implements Proviso {
    }

    /** No copy has the records of the time. */
    record NoRecords(Outside where) implements Proviso {
    }

    /** The span of the log that does not name its voters. */
    record NotNamed(VoterSpan span) implements Proviso {
    }

    /** The last voters that were written, where none are proven. */
    record LastWritten(List<Integer> voters) implements Proviso {
    }

    /** The leader had missed these voters in its own log, and acted on older ones. */
    record LeaderActedOn(List<Integer> voters) implements Proviso {
    }

    /** The static list is another one now. */
    record OtherList(List<Integer> voters, boolean isStatedByOperator) implements Proviso {
    }

    /** The leader's clock disagrees with others, so the answer allows for both. */
    record ClocksDisagree(Skew skew) implements Proviso {
    }

    /** This log began with a restore or a wipe. */
    record Since(Break event) implements Proviso {
    }

    /** This log ended with one. */
    record Until(Break event) implements Proviso {
    }

    /** A break leaves open which log is in use. These are the last voters of each, as far as they differ. */
    record EitherLog(Break event, List<List<Integer>> voters) implements Proviso {
    }
}
