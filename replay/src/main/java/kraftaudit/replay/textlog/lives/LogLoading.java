package kraftaudit.replay.textlog.lives;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.textlog.Startup;

/** How far a broker has got with loading its partitions. Kafka counts them for each log directory. */
final class LogLoading {
    private static final int MOST_DIRECTORIES = 1000;
    private static final String LOADED = "Completed load of Log(";
    private static final String RECOVERING = "Recovering ";
    private static final String SKIPPING = "Skipping recovery of ";
    private static final String FINISHED = "Loaded ";
    static final List<String> OPENINGS = List.of(LOADED, RECOVERING, SKIPPING, FINISHED);
    private static final String IN = " completed in ";
    private static final Pattern BEGINS = Pattern.compile("(Recovering|Skipping recovery of) ([0-9]{1,7}) logs from (.+) since ");
    private static final Pattern PROGRESS = Pattern.compile("\\(([0-9]{1,7})/([0-9]{1,7})" + IN + "([^)]+)\\)");

    private final Map<String, Count> byDirectory = new HashMap<>(0);
    private boolean recovers;
    private boolean finished;
    /** As the node's clock showed them. */
    private long first = Long.MAX_VALUE;
    private long last;

    private record Count(int loaded, int logs) {
        Count further(Count other) {
            return other.loaded > loaded ? other : this;
        }
    }

    /** @param from where the text of the entry begins, after its context */
    void accept(String text, int from, Stamp stamp) {
        if (text.startsWith(LOADED, from)) {
            Matcher progress = PROGRESS.matcher(text);
            if (progress.find(Math.max(0, text.lastIndexOf('(', text.lastIndexOf(IN))))) {
                count(progress.group(3), Integer.parseInt(progress.group(1)), progress.group(2), stamp);
            }
        } else if (text.startsWith(RECOVERING, from) || text.startsWith(SKIPPING, from)) {
            Matcher begins = BEGINS.matcher(text).region(from, text.length());
            if (begins.lookingAt()) {
                recovers |= begins.group(1).equals("Recovering");
                count(begins.group(3), 0, begins.group(2), stamp);
            }
        } else if (text.startsWith(FINISHED, from)) {
            finished |= text.contains(" logs in ");
        }
    }

    private void count(String directory, int loaded, String logs, Stamp stamp) {
        if (byDirectory.size() < MOST_DIRECTORIES) {
            byDirectory.merge(directory, new Count(loaded, Integer.parseInt(logs)), Count::further);
            first = Math.min(first, stamp.written());
            last = Math.max(last, stamp.written());
        }
    }

    /** Adds the lines of the same process from another file. */
    void add(LogLoading more) {
        more.byDirectory.forEach((directory, count) -> byDirectory.merge(directory, count, Count::further));
        recovers |= more.recovers;
        finished |= more.finished;
        first = Math.min(first, more.first);
        last = Math.max(last, more.last);
    }

    Startup startup(boolean registered) {
        int loaded = byDirectory.values().stream().mapToInt(Count::loaded).sum();
        int logs = byDirectory.values().stream().mapToInt(Count::logs).sum();
        // The directories are loaded side by side, so the slowest decides.
        OptionalLong toGo = byDirectory.values().stream().filter(count -> count.loaded() > 0 && last > first)
            .mapToLong(count -> (last - first) * Math.max(0, count.logs() - count.loaded()) / count.loaded()).max();
        return new Startup(phase(registered), loaded, logs, recovers, toGo);
    }

    private Startup.Phase phase(boolean registered) {
        if (finished) {
            return Startup.Phase.FINISHING;
        }
        if (!byDirectory.isEmpty()) {
            return Startup.Phase.LOADING_LOGS;
        }
        return registered ? Startup.Phase.FETCHING_METADATA : Startup.Phase.JOINING;
    }
}
