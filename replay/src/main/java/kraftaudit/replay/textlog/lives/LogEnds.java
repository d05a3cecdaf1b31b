package kraftaudit.replay.textlog.lives;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.textlog.catalogue.Catalogue;

/** What one run logs about the ends of partitions: those that it recovered at its start, and those whose lead it took over. */
final class LogEnds {
    /** A power loss hits many partitions, so some of them are enough. */
    private static final int MOST = 500;
    private static final String LOADED = "Completed load of Log(";
    private static final String LEADS = "Leader ";
    static final List<String> OPENINGS = List.of(LOADED, LEADS);
    /** A folder with a suffix, such as that of a future replica, does not match. */
    private static final Pattern LOAD = Pattern.compile("[/\\\\]([\\w.-]{1,249}-[0-9]{1,9}), topicId=([\\w-]{22}), "
        + ".{1,500}? logEndOffset=([0-9]{1,18})\\)");
    private static final Pattern TAKEOVER = Pattern.compile("Leader (\\S{1,260}) with topic id \\w{1,8}.([\\w-]{22}). starts at "
        + ".{1,200}? high watermark ([0-9]{1,18}), .{1,500}? Previous leader \\w{1,8}.([0-9]{1,9})");

    final List<Load> loads = new ArrayList<>();
    /** The latest ones. */
    final Deque<Takeover> takeovers = new ArrayDeque<>(0);
    private boolean recovers;

    record Partition(String name, String topicId) {
    }

    record Load(Partition partition, long end, Stamp stamp, long line) {
    }

    record Takeover(Partition partition, int previousLeader, long highWatermark, Stamp stamp) {
    }

    /**
     * @param from    where the text of the entry begins, after its context
     * @param message null if the catalogue does not know the entry
     */
    void accept(String text, int from, Stamp stamp, long line, Catalogue.Match message) {
        recovers |= message != null && message.known().id().equals("UNCLEAN_START");
        if (recovers && loads.size() < MOST && text.startsWith(LOADED, from)) {
            Matcher load = LOAD.matcher(text);
            if (load.find(Math.max(from, folderName(text, from)))) {
                loads.add(new Load(partition(load), Long.parseLong(load.group(3)), stamp, line));
            }
        } else if (text.startsWith(LEADS, from)) {
            Matcher lead = TAKEOVER.matcher(text).region(from, text.length());
            if (lead.lookingAt()) {
                add(new Takeover(partition(lead), Integer.parseInt(lead.group(4)), Long.parseLong(lead.group(3)), stamp));
            }
        }
    }

    /** The position of the separator before the name of the partition's folder, or -1. */
    private static int folderName(String text, int from) {
        int pathEnd = text.indexOf(", topicId=", from);
        return Math.max(text.lastIndexOf('/', pathEnd), text.lastIndexOf('\\', pathEnd));
    }

    private void add(Takeover takeover) {
        if (takeovers.size() == MOST) {
            takeovers.removeFirst();
        }
        takeovers.add(takeover);
    }

    private static Partition partition(Matcher line) {
        return new Partition(line.group(1), line.group(2));
    }
}
