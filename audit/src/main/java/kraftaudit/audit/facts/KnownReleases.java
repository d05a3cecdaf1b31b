package kraftaudit.audit.facts;

import java.util.List;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.reader.settings.Release;
import kraftaudit.replay.copy.LogState;

/** The releases whose settings and features are known. */
public final class KnownReleases {
    /** Oldest first. */
    public static final List<Release> ALL = Definitions.RELEASES.stream().map(name -> Release.parse(name).orElseThrow()).toList();

    private KnownReleases() {
    }

    /**
     * Those that can have registered a highest metadata.version. With unstable features enabled, a node registers a level of the
     * next release, so a level between two releases stands for both.
     */
    public static List<Release> withHighestLevel(int level) {
        List<Release> reached = ALL.stream().filter(release -> highestLevel(release) <= level).toList();
        if (reached.isEmpty()) {
            return List.of();
        }
        Release last = reached.getLast();
        boolean exact = highestLevel(last) == level || reached.size() == ALL.size();
        return exact ? List.of(last) : List.of(last, ALL.get(reached.size()));
    }

    /** The highest metadata.version of the last release that lacks a behaviour of the newest. */
    public static int highestLevelWithout(Behaviour behaviour) {
        return highestLevel(ALL.stream().takeWhile(release -> !behaviour.isIn(release)).reduce((older, newer) -> newer)
            .orElseThrow());
    }

    private static int highestLevel(Release release) {
        return Definitions.features(release.toString()).get(LogState.METADATA_VERSION).max();
    }
}
