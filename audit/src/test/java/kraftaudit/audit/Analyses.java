package kraftaudit.audit;

import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;

/** For tests that begin with a history instead of files. */
public final class Analyses {
    private Analyses() {
    }

    /** Without text logs and settings, under the built-in profile. */
    public static Analysis of(CaptureHistory cluster) {
        return new Analysis(cluster, Schemas.builtIn(), Profiles.builtIn().get(0));
    }
}
