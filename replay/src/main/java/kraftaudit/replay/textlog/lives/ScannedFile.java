package kraftaudit.replay.textlog.lives;

import java.util.List;
import kraftaudit.replay.cluster.TextLogs;

/** One text log after it was read. Pass it to {@link NodeLogs}. */
public final class ScannedFile {
    final TextLogs.FileRead read;
    final List<Run> runs;
    final boolean newestFirst;

    ScannedFile(TextLogs.FileRead read, List<Run> runs, boolean newestFirst) {
        this.newestFirst = newestFirst;
        this.read = read;
        this.runs = runs;
    }
}
