package kraftaudit.reader.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An entry whose next line may still belong to it. */
final class OpenEntry {
    /** Characters kept of the lines that continue a message. A dump of all of Kafka's settings has about 20,000. */
    private static final int MOST_TEXT = 1 << 17;
    private static final int MOST_CAUSES = 32;
    private static final int MOST_FRAMES = 32;
    private static final Pattern JAR = Pattern.compile("\\[kafka(?:_2\\.1[23]|-[a-z-]{1,30})-([0-9][\\w.-]{2,30})\\.jar");
    private static final Pattern TIME_AND_LEVEL = Pattern.compile(":[0-9]{2}[,.][0-9]{3}\\]? (?:INFO|WARN|ERROR|FATAL) ");

    private final Writer writer;
    private final long line;
    private final Head head;
    private final Stamp stamp;
    private final boolean ofCoordinator;
    private String logger;
    private List<String> more = List.of();
    private List<Thrown> thrown = List.of();
    /** Those of the latest exception; null before the first. */
    private List<String> frames;
    private String release = "";
    private int text;
    private int framesText;
    private int framesSearched;
    private boolean inFrames;
    /** Whether another entry has begun, in a form that is not understood. */
    private boolean overtaken;

    /** @param afterClosedEntry whether the entry before this one named its logger */
    OpenEntry(Writer writer, long line, Head head, Stamp stamp, boolean afterClosedEntry) {
        this.writer = writer;
        this.line = line;
        this.head = head;
        this.stamp = stamp;
        this.logger = head.logger();
        this.ofCoordinator = afterClosedEntry && !isClosed()
            && (head.text().startsWith("[Group") || head.text().startsWith("[TransactionCoordinator"));
        for (String further : head.rest()) {
            if (!add(further) && thrown.isEmpty()) {
                keep(further);
            }
        }
    }

    boolean isClosed() {
        return !logger.isEmpty();
    }

    /**
     * Whether the entry broke off inside text that a client chose. The coordinators print group ids and transactional ids as
     * they are, line breaks included, so the next lines can be made to look like entries.
     */
    boolean isInClientText() {
        return ofCoordinator && !isClosed() && text < Entry.LONGEST_CLIENT_TEXT;
    }

    /** Skips a line of a client's text. Only a coordinator's own logger ends that text. */
    void skipClientText(String further) {
        text += further.length() + 1;
        int open = Heads.loggerAtEnd(further);
        if (open >= 0 && Heads.loggerFrom(further, open).contains("coordinator")) {
            logger = Heads.loggerFrom(further, open);
        }
    }

    /** Adds one or more lines that begin with a tab. */
    void addIndented(String lines) {
        if (lines.startsWith("\tat ") || lines.startsWith("\t... ")) {
            addFrame(lines);
        } else if (thrown.isEmpty()) {
            keep(lines);
        }
    }

    /** Adds a line if it continues this entry. */
    boolean add(String further) {
        int indent = 0;
        while (indent < further.length() && further.charAt(indent) <= ' ') {
            indent++;
        }
        if (indent == further.length()) {
            return true;
        }
        if (further.startsWith("at ", indent) || further.startsWith("... ", indent)) {
            addFrame(further);
            return true;
        }
        if (indent > 0 && inFrames) {
            // Suppressed exceptions and their causes are indented.
            return true;
        }
        Optional<Thrown> exception = indent == 0 ? Thrown.parse(further) : Optional.empty();
        if (exception.isPresent()) {
            return addException(exception.get(), further.startsWith("Caused by: "));
        }
        overtaken |= indent == 0 && TIME_AND_LEVEL.matcher(further).find();
        if (overtaken) {
            return false;
        }
        if (!thrown.isEmpty()) {
            // The message of an exception can have several lines.
            return !inFrames;
        }
        if (isClosed() || head.origin() != Entry.Origin.LOGGER) {
            return indent > 0 && keep(further);
        }
        int open = Heads.loggerAtEnd(further);
        logger = open < 0 ? "" : Heads.loggerFrom(further, open);
        return keep(further);
    }

    private void addFrame(String frame) {
        inFrames = true;
        if (frames != null && frames.size() < MOST_FRAMES && framesText < MOST_TEXT) {
            frames.add(frame);
            framesText += frame.length();
        }
        if (release.isEmpty() && frame.contains("[kafka") && framesSearched++ < MOST_CAUSES) {
            Matcher jar = JAR.matcher(frame);
            release = jar.find() ? jar.group(1) : "";
        }
    }

    private boolean addException(Thrown exception, boolean isCause) {
        if (!isCause && inFrames || head.origin() == Entry.Origin.GC) {
            return false;
        }
        if (thrown.isEmpty()) {
            thrown = new ArrayList<>();
        } else if (thrown.size() == MOST_CAUSES) {
            thrown.remove(MOST_CAUSES - 1);
        }
        frames = new ArrayList<>();
        thrown.add(new Thrown(exception.type(), exception.message(), frames));
        inFrames = false;
        return true;
    }

    private boolean keep(String further) {
        if (text >= MOST_TEXT) {
            return false;
        }
        if (more.isEmpty()) {
            more = new ArrayList<>();
        }
        text += further.length() + 1;
        return more.add(further);
    }

    Entry close() {
        return new Entry(writer, head.origin(), line, stamp, head.level(), logger, head.text(), more, thrown,
            release);
    }
}
