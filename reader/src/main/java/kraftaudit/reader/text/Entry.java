package kraftaudit.reader.text;

import java.util.List;

/**
 * One entry of a text log, with the lines that continue it. Its text is raw.
 *
 * @param line    number of its first line in the file, from 1
 * @param stamp   when it was written; a wrapper's time supplies the zone
 * @param logger  as the layout prints it; empty if the entry names none
 * @param message its first line without time, level and logger
 * @param more    further lines of the message, such as those of a dump of settings. An element can hold several
 * @param thrown  the exceptions of its stack trace, from the outermost to the root cause
 * @param release the version in the name of a Kafka jar in the stack trace; otherwise empty
 */
public record Entry(Writer writer, Origin origin, long line, Stamp stamp, Level level, String logger, String message,
    List<String> more, List<Thrown> thrown, String release) {
    /** The longest string that a client can send. */
    public static final int LONGEST_CLIENT_TEXT = Short.MAX_VALUE;
    /** How the messages begin that the coordinators log for every partition, and that name no id. */
    public static final List<String> WITHOUT_IDS = List.of("Elected as ", "Resigned as ", "Scheduling ", "Finished ", "Started ",
        "Starting up", "Startup complete", "Shutting down", "Shutdown complete", "Closing coordinator runtime",
        "Event processor closed", "Coordinator runtime closed");

    /** Whether a message has the context of a coordinator, which prints ids that clients choose. */
    public static boolean isOfCoordinator(String message) {
        char initial = message.length() > 1 ? message.charAt(1) : ' ';
        return initial == 'G' && message.startsWith("[Group") || initial == 'T' && message.startsWith("[Transaction")
            || initial == 'S' && message.startsWith("[Share") && !message.startsWith("[SharedServer");
    }

    /** Whether its logger belongs to Kafka Connect or another program that a node never runs. */
    public boolean isOfOtherProgram() {
        return Sniffer.OTHER_PROGRAMS.stream().anyMatch(logger::startsWith);
    }

    /** Whether {@code collect} or {@code redact} has left out its text, or the end of it. */
    public boolean isLeftOut() {
        return message.endsWith(LogRewriter.MARKER);
    }

    /** The characters of its texts, and never more than it took in the file. */
    public int length() {
        int length = message.length() + logger.length() + 1;
        for (String lines : more) {
            length += lines.length();
        }
        for (Thrown exception : thrown) {
            length += exception.message().length();
            for (String frames : exception.frames()) {
                length += frames.length();
            }
        }
        return length;
    }

    /** The name of the class that logged it, without its package. */
    public String simpleLogger() {
        return Heads.simpleName(logger);
    }

    /** The part of a system that writes an entry. */
    public enum Origin {
        /** Kafka, through its logging library. */
        LOGGER,
        /** The Java virtual machine, on standard error. Such lines have no time of their own. */
        JVM,
        /** The garbage collector. */
        GC,
        /** The kernel or systemd. */
        SYSTEM
    }
}
