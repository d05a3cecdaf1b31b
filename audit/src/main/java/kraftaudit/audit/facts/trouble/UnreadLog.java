package kraftaudit.audit.facts.trouble;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.cluster.TextLogs;

/** A text log whose unread part could show a lost voter change or a restore. */
public record UnreadLog(TextLogs.FileRead file) {
    private static final int LONGEST_NOTE = 50;
    private static final Pattern SERVER_LOG = Pattern.compile("(?s)(.*/)?server\\.log[^/]*");

    /** A journal also has lines that are not understood, but they are those of other programs. */
    public static List<UnreadLog> among(List<TextLogs.FileRead> files) {
        return files.stream().filter(file -> file.failure().isPresent() || file.unreadOfQuorum() > 0
            || file.missedRecord().isPresent() && !isNote(file)
            || file.hasMuchUnread() && SERVER_LOG.matcher(file.name()).matches()).map(UnreadLog::new).toList();
    }

    /** Somebody's notes can quote a few lines. They cover no time, but nobody expects them to. */
    private static boolean isNote(TextLogs.FileRead file) {
        return file.lines() <= LONGEST_NOTE && (file.name().endsWith(".txt") || file.name().endsWith(".md"));
    }

    /** Sentences on why files that were given have no usable lines about the quorum; empty if all have. */
    public static Optional<String> explanation(List<TextLogs.FileRead> files) {
        return among(files).stream().findFirst().map(first -> "Not all lines could be used, because " + first.problem() + ".")
            .or(() -> LogWords.quietLoggers(files).stream().findFirst());
    }

    /** A clause that names the file. */
    public String problem() {
        if (file.failure().isPresent() || file.overLimit() > 0 && file.unreadOfQuorum() > 0) {
            return file.name() + " could not be read to the end";
        }
        return lacksOnlyRecord(file) ? file.name() + " lacks " + missedRecord(file) + ", or they were not understood"
            : "the layout of " + file.name() + " was not understood";
    }

    /** Whether only the metadata log shows that something is missing from a file. */
    public static boolean lacksOnlyRecord(TextLogs.FileRead file) {
        return file.missedRecord().isPresent() && file.unreadOfQuorum() == 0 && file.notUnderstood() * 10 <= file.lines();
    }

    static String missedRecord(TextLogs.FileRead file) {
        TextLogs.MissedRecord record = file.missedRecord().orElseThrow();
        String lines = switch (record.kind()) {
            case ELECTION -> "the lines around the election";
            case VOTER_CHANGE -> record.time().isPresent() ? "the lines around the voter change" : "the lines of a voter change";
            case VOTERS_AT_START -> "the lines about the voters that Kafka logs at each start";
            case END_OF_LEADERSHIP -> "the lines from the end of its controller's time as leader";
            case ENDS_OF_LINES -> "the ends of its long lines";
        };
        return record.time().isPresent() ? lines + " at " + Times.second(record.time().getAsLong()) : lines;
    }

    /** A sentence. */
    public String remedy() {
        return file.failure().isPresent() || lacksOnlyRecord(file) ? copyAgain(file.name())
            : "Replace " + file.name() + " with a log that has the time, the level and the whole message on each line. The "
                + "message has to begin as Kafka wrote it, for example with [RaftManager id=1].";
    }

    public static String copyAgain(String file) {
        return "Copy " + file + " again, as Kafka wrote it.";
    }
}
