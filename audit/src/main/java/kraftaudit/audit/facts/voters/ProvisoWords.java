package kraftaudit.audit.facts.voters;

import java.util.stream.Collectors;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.quorum.Committed;
import kraftaudit.replay.quorum.Proviso;
import kraftaudit.replay.quorum.watermark.Outside;

/** A clause for each {@link Proviso}. */
public final class ProvisoWords {
    private ProvisoWords() {
    }

    static String clause(Proviso proviso, Committed committed) {
        return switch (proviso) {
            case Proviso.Plain plain -> plain(plain);
            case Proviso.AsOf last -> "as of " + Times.second(last.time())
                + ", because no majority of the voters has a current copy";
            case Proviso.NoRecords none -> why(none.where());
            case Proviso.NotNamed unnamed -> unnamed.span().why().isEmpty() ? "these files do not name them"
                : unnamed.span().why();
            case Proviso.LastWritten last -> "the last ones written are " + English.list(last.voters());
            case Proviso.LeaderActedOn older -> "the leader acted on voters " + English.and(older.voters());
            case Proviso.OtherList list -> {
                String source = list.isStatedByOperator() ? "--static-voters states " : "controller.quorum.voters is now ";
                yield source + English.list(list.voters());
            }
            case Proviso.ClocksDisagree clocks -> "the nodes' clocks differ by about " + Times.lasted(clocks.skew().widest());
            case Proviso.AfterStall late -> "that change had stalled since "
                + Times.second(late.written(), committed.since().orElseThrow().time());
            case Proviso.Since since -> "this is the log since " + BreakWords.name(since.event());
            case Proviso.Until until -> "only until " + BreakWords.name(until.event());
            case Proviso.EitherLog either -> eitherLog(either, committed);
        };
    }

    private static String plain(Proviso.Plain proviso) {
        return switch (proviso) {
            case NO_LOG -> "the files contain no metadata log or checkpoint";
            case NOTHING_PROVEN -> "nothing in these files proves a commit";
            case BEFORE_SPLIT -> "set before the split";
            case ON_ONE_SIDE_OF_SPLIT -> "on one side of the split";
            case END_IS_MISSING -> "the end of the log is missing and may contain a change";
            case LATER_CHANGE_IS_LOGGED -> "out of date, because a text log shows a later change";
            case MAY_MISS_A_CHANGE -> "this assumes that no later records are missing from the copies";
            case IN_BLACKOUT -> "a restore in this outage would not show";
            case IN_SILENT_END -> "the log ends earlier, but the quorum has had no leader since";
            case STAYED_STOPPED -> "the log ends earlier; this assumes that the stopped controllers were not started again";
        };
    }

    private static String eitherLog(Proviso.EitherLog either, Committed committed) {
        String event = BreakWords.name(either.event());
        if (committed.voters().isPresent()) {
            return "the same on both sides of " + event;
        }
        return "undecided because of " + event + "; the copies have "
            + either.voters().stream().map(English::list).collect(Collectors.joining(" or "));
    }

    /** A clause. */
    public static String why(Outside where) {
        return "that time is " + switch (where) {
            case BEFORE -> "before the oldest copied record";
            case GAP -> "in a part of the log that no copy holds";
            case UNDONE -> "in a part of the log that a restore undid, and that no copy holds";
            case AFTER -> "after the newest copied record";
        };
    }
}
