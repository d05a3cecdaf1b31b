package kraftaudit.replay.quorum.changes;

import java.util.List;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.textlog.LogLine;

/** The source from which a voter change is known. */
public sealed interface SeenIn {
    /** @param onlyOn the copies that have it, if it is not on the main branch */
    record VotersRecord(String copy, List<String> onlyOn) implements SeenIn {
    }

    /** The election of the first leader with another static list. */
    record Election(String copy, List<String> onlyOn) implements SeenIn {
    }

    /** Another static list, in an epoch whose election no copy has. */
    record ListOfEpoch(StaticList list, List<String> onlyOn) implements SeenIn {
    }

    /** A checkpoint with other voters than the log before it. No copy has the records between them. */
    record Checkpoint(String file) implements SeenIn {
    }

    /**
     * Text logs. No checksum covers them.
     *
     * @param truncations the lines with which nodes dropped the record
     */
    record Lines(LogLine best, boolean mayBeForged, List<LogLine> truncations) implements SeenIn {
    }
}
