package kraftaudit.replay.textlog.lives;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.replay.textlog.catalogue.Catalogue;

/**
 * How the messages below WARN begin that anything reads. Of all others, only the time and the node matter. Fast path only, so a
 * class that looks for a new message has to list its beginning here.
 */
final class Openings {
    private static final int LONGEST = 12;
    private static final int MASK = (1 << 16) - 1;
    /** The hashes of whole openings, and those of their beginnings. */
    private static final BitSet WHOLE = new BitSet(MASK);
    private static final BitSet BEGUN = new BitSet(MASK);

    static {
        Stream.of(Catalogue.builtIn().openings(), CallSpells.OPENINGS, CutTails.OPENINGS, Delays.OPENINGS,
            ExpiredOnArrival.OPENINGS,
            LastWrites.OPENINGS, LoadedWatermarks.OPENINGS, LogEnds.OPENINGS, LogLoading.OPENINGS, LogScanner.OPENINGS,
                    QuietLoggers.OPENINGS,
            RaftMessages.OPENINGS, Standstills.OPENINGS, TimedLines.OPENINGS, UnknownComplaints.OPENINGS).flatMap(List::stream)
                    .forEach(Openings::add);
    }

    private Openings() {
    }

    private static void add(String opening) {
        int hash = 0;
        for (int i = 0; i < Math.min(LONGEST, opening.length()); i++) {
            hash = hash * 31 + opening.charAt(i) & MASK;
            BEGUN.set(hash);
        }
        WHOLE.set(hash);
    }

    /** Can also be true by chance. */
    static boolean haveOneAt(String text, int from) {
        int hash = 0;
        for (int at = from; at < text.length(); at++) {
            hash = hash * 31 + text.charAt(at) & MASK;
            if (!BEGUN.get(hash) || WHOLE.get(hash)) {
                return WHOLE.get(hash);
            }
        }
        return false;
    }
}
