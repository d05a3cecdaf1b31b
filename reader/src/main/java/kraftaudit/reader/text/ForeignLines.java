package kraftaudit.reader.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lines that do not come from Kafka's logging library: those of the JVM, its garbage collector, the kernel and systemd. */
final class ForeignLines {
    private static final Pattern GC = Pattern.compile("(?:\\[[^\\]]{1,40}\\]){1,6}+ ");
    private static final Pattern GC_OF_JAVA_8 = Pattern.compile(": [0-9]+[.,][0-9]{3}: ");
    private static final Pattern UNCAUGHT = Pattern.compile("Exception in thread \"([^\"]{0,300})\" ");
    static final List<String> OF_JVM = List.of("Terminating due to java.lang.OutOfMemoryError",
        "Aborting due to java.lang.OutOfMemoryError", "# There is insufficient memory for the Java Runtime Environment",
        "# A fatal error has been detected by the Java Runtime Environment", "Error occurred during initialization of VM",
        "Error: Could not create the Java Virtual Machine", "Error: Could not find or load main class",
        "Error: LinkageError occurred while loading main class");
    private static final String KILLED = "Killed process ";
    private static final String EXITED = "Main process exited, code=";

    private ForeignLines() {
    }

    /** Null if the line is none of these. */
    static Head parse(Writer writer, String line) {
        if (line.startsWith("\t") || line.isEmpty()) {
            return null;
        }
        if (line.startsWith("Exception in thread ")) {
            Matcher uncaught = UNCAUGHT.matcher(line);
            return !uncaught.lookingAt() ? null : new Head(Entry.Origin.JVM, Stamp.NONE, Level.ERROR, "",
                line.substring(0, uncaught.end() - 1), List.of(line.substring(uncaught.end())));
        }
        for (String start : OF_JVM) {
            if (line.startsWith(start)) {
                return new Head(Entry.Origin.JVM, Stamp.NONE, Level.ERROR, "", line, List.of());
            }
        }
        Head ofScript = ScriptLines.error(line);
        if (ofScript != null) {
            return ofScript;
        }
        Head gc = ofCollector(line);
        return gc == null ? ofSystem(writer, line) : gc;
    }

    private static Head ofCollector(String line) {
        if (line.startsWith("[")) {
            Matcher decorations = GC.matcher(line);
            boolean isGc = decorations.lookingAt() && line.lastIndexOf("[gc", decorations.end()) > 0;
            return !isGc ? null
                : new Head(Entry.Origin.GC, Stamp.parse(line, 1), Level.INFO, "", line.substring(decorations.end()), List.of());
        }
        Stamp stamp = Stamp.parse(line, 0);
        if (!stamp.hasOffset()) {
            return null;
        }
        Matcher uptime = GC_OF_JAVA_8.matcher(line).region(stamp.end(), line.length());
        return !uptime.lookingAt() ? null
            : new Head(Entry.Origin.GC, stamp, Level.INFO, "", line.substring(uptime.end()), List.of());
    }

    private static Head ofSystem(Writer writer, String line) {
        int killed = line.indexOf(KILLED);
        if (killed >= 0 && (writer.name().equals("kernel") || line.contains("ut of memory: " + KILLED))) {
            return new Head(Entry.Origin.SYSTEM, Stamp.parse(line, 0), Level.ERROR, "kernel", line.substring(killed), List.of());
        }
        if (writer.name().equals("systemd") && line.contains(EXITED) && line.contains("kafka")) {
            return new Head(Entry.Origin.SYSTEM, Stamp.NONE, Level.WARN, "systemd", line.substring(line.indexOf(EXITED)),
                List.of());
        }
        return null;
    }
}
