package kraftaudit.reader.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the start scripts of the Apache, Confluent and Bitnami images print before Kafka begins. */
final class ScriptLines {
    /** The logger that such an entry gets. */
    static final String LOGGER = "start script";

    private static final String VARIABLE = "(KAFKA_(?!REST_|CONNECT_)[A-Z_]{1,80}|CLUSTER_ID)";
    private static final Pattern MISSING = Pattern.compile("(?:Error: environment variable \")?" + VARIABLE
        + "(?:\" is not set| is required\\.| environment variable not set)");
    private static final Pattern REFUSED = Pattern.compile("(?:advertised\\.)?(?:host|port) is deprecated\\. Please use KAFKA_.*"
        + "|KAFKA_ADVERTISED_LISTENERS is not supported on a KRaft controller.*"
        + "|Because controller\\.quorum\\.voters is not set.*");
    private static final Pattern OF_BITNAMI = Pattern.compile("kafka [0-9:.]{11} (ERROR ==> )?");
    private static final List<String> ROUTINE = List.of("===> ", "uid=", "Running in ", "SSL is enabled", "SASL is enabled",
        "Formatting ", "CLUSTER_ID not set", "Using ", "Bootstrap metadata: ", "Command [/usr/local/bin/", "At line:", "+ ");
    /** PowerShell puts the name of a program before the first line of its standard error. */
    private static final Pattern OF_POWERSHELL = Pattern.compile("^(?:docker|podman|kubectl|docker-compose)(?:\\.exe)? : ");

    private ScriptLines() {
    }

    /** The error with which a script ends the container; null for any other line. */
    static Head error(String printed) {
        String line = OF_POWERSHELL.matcher(printed).replaceFirst("");
        Matcher missing = MISSING.matcher(line);
        if (missing.matches()) {
            return head("Error: environment variable \"" + missing.group(1) + "\" is not set");
        }
        Matcher bitnami = OF_BITNAMI.matcher(line);
        if (bitnami.lookingAt() && bitnami.group(1) != null) {
            return head(line.substring(bitnami.start(1)));
        }
        return REFUSED.matcher(line).matches() ? head(line) : null;
    }

    private static Head head(String text) {
        return new Head(Entry.Origin.JVM, Stamp.NONE, Level.ERROR, LOGGER, text, List.of());
    }

    /** Whether it only reports a script's progress. */
    static boolean isRoutine(String line) {
        for (String start : ROUTINE) {
            if (line.startsWith(start)) {
                return true;
            }
        }
        return line.endsWith("] FAILED !") || OF_BITNAMI.matcher(line).lookingAt();
    }
}
