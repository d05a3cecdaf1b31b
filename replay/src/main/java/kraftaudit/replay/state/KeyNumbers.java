package kraftaudit.replay.state;

import java.util.HashMap;
import java.util.Map;
import kraftaudit.reader.record.DecodedRecord;

/**
 * Names the settings whose keys are masked. They have to stay apart, and a hash would confirm a guess, so each gets a number. All
 * replays of a capture share these numbers, so that their states can be compared. Thread-safe.
 */
public final class KeyNumbers {
    private final Map<String, Integer> byDigest = new HashMap<>();

    /** Begins with number 1. */
    public KeyNumbers() {
    }

    String nameOf(DecodedRecord in, int at) {
        return in.isMasked(at) ? "(redacted key " + numberOf(Shapes.digest(in.secret(at))) + ")" : in.text(at);
    }

    private synchronized int numberOf(String digest) {
        return byDigest.computeIfAbsent(digest, first -> byDigest.size() + 1);
    }
}
