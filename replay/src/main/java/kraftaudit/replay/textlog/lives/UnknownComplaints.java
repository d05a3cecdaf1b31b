package kraftaudit.replay.textlog.lives;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Level;
import kraftaudit.reader.text.Stamp;

/**
 * Counts the complaints of one file that the catalogue does not know, at any level. Only the latest kinds are kept, and their
 * text is cleaned when the file ends.
 */
final class UnknownComplaints {

    private static final int MOST = 64;
    static final List<String> OPENINGS = List.of("Unable to ", "Failed ", "Cannot ", "Can't ", "Could not ", "Error ",
        "Timed out ");

    private final Map<Kind, Tally> latest = new LinkedHashMap<>(MOST, 1, true);

    private record Kind(Run run, Burst.Key key) {
    }

    private record Tally(Entry first, int text, Burst repeats) {
    }

    /** @param text where the text of the entry begins, after its context */
    static boolean isOne(Entry entry, int text) {
        String logged = entry.message();
        boolean complains = entry.level().isAtLeast(Level.WARN);
        for (int i = 0; i < OPENINGS.size() && !complains; i++) {
            complains = logged.startsWith(OPENINGS.get(i), text);
        }
        // Plug-ins can log anything, and the coordinators print what clients send.
        return complains && (entry.logger().startsWith("kafka.") || entry.logger().startsWith("org.apache.kafka."))
            && !Entry.isOfCoordinator(logged);
    }

    /** Returns the burst that counts the entry. */
    Burst count(Run run, Entry entry, int text, Stamp stamp) {
        Burst.Key key = Burst.Key.of(entry, text, null, null);
        Kind kind = new Kind(run, key);
        Tally tally = latest.get(kind);
        if (tally != null && tally.repeats().reaches(stamp)) {
            tally.repeats().repeat(stamp, null);
            return tally.repeats();
        }
        run.dumps.addSecretsOf(entry);
        Burst repeats = new Burst(key, entry, stamp, null, null, run.line.file(), Optional.empty());
        latest.put(kind, new Tally(entry, text, repeats));
        if (latest.size() > MOST) {
            latest.remove(latest.keySet().iterator().next());
        }
        return repeats;
    }

    /** Gives each run those that it repeated. */
    void finish() {
        latest.forEach((kind, tally) -> {
            if (tally.repeats().count() > 1) {
                tally.repeats().describe(tally.first().message().substring(tally.text()));
                kind.run().unknownComplaints.add(tally.repeats());
            }
        });
    }
}
