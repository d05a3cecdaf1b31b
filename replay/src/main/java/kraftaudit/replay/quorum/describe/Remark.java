package kraftaudit.replay.quorum.describe;

import java.util.List;

/** What is unusual about a node of a {@link Description}, or about its copy. */
public sealed interface Remark {
    enum Plain implements Remark {
        /** A committed voter that is neither an appended voter nor an observer. */
        ONLY_COMMITTED,
        NOT_COPIED,
        /** Only its registration shows this observer. */
        BROKER_NOT_COPIED,
        /** It leads, although it is not among the appended voters. */
        LEADS_AS_OBSERVER
    }

    record SeveralCopies(List<String> names) implements Remark {
    }

    /** Its log leaves the described branch. */
    record Diverges(long offset, long endOffset) implements Remark {
    }

    record Damaged(long offset) implements Remark {
    }
}
