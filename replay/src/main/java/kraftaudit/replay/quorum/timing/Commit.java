package kraftaudit.replay.quorum.timing;

import java.util.List;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.textlog.LogLine;

/** Evidence that the high watermark had reached a value by a time on the leader's clock. */
public sealed interface Commit extends Bounds.AtLeast {
    @Override
    long highWatermark();

    @Override
    long time();

    TimeBasis basis();

    @Override
    default Bounds.Basis restsOn() {
        return switch (basis()) {
            case LATER_RECORD -> Bounds.Basis.PROOF;
            case TEXT_LOGS -> Bounds.Basis.TEXT_LOG;
            case ACKNOWLEDGEMENTS -> Bounds.Basis.ACKNOWLEDGEMENTS;
        };
    }

    /** A later record proves it. */
    record ByRecord(Proof proof) implements Commit {
        @Override
        public long highWatermark() {
            return proof.endOffset();
        }

        @Override
        public long time() {
            return proof.timestamp();
        }

        @Override
        public TimeBasis basis() {
            return TimeBasis.LATER_RECORD;
        }
    }

    /** A node wrote a checkpoint up to it. */
    record ByCheckpoint(long highWatermark, long time, String file) implements Commit {
        @Override
        public TimeBasis basis() {
            return TimeBasis.LATER_RECORD;
        }
    }

    /** The leader's text log shows how long its next write waited at most. */
    record ByTimedWrites(long highWatermark, long time) implements Commit {
        @Override
        public TimeBasis basis() {
            return TimeBasis.TEXT_LOGS;
        }

        @Override
        public Bounds.Basis restsOn() {
            return Bounds.Basis.LOGGED_WAITS;
        }
    }

    /** A node logged that high watermark. */
    record Logged(long highWatermark, long time, LogLine line) implements Commit {
        @Override
        public TimeBasis basis() {
            return TimeBasis.TEXT_LOGS;
        }
    }

    /** A majority of the new voters logged a voters record, and their next fetches committed it. */
    record ByMajority(long highWatermark, long time, List<LogLine> lines) implements Commit {
        @Override
        public TimeBasis basis() {
            return TimeBasis.TEXT_LOGS;
        }

        /** No line shows when those fetches came. */
        @Override
        public Bounds.Basis restsOn() {
            return Bounds.Basis.ACKNOWLEDGEMENTS;
        }
    }

    /** The leader is the only new voter, and has flushed the voters record. */
    record ByOnlyVoter(long highWatermark, long time) implements Commit {
        @Override
        public TimeBasis basis() {
            return TimeBasis.ACKNOWLEDGEMENTS;
        }
    }
}
