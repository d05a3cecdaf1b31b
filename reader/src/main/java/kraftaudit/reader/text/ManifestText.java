package kraftaudit.reader.text;

import java.util.regex.Pattern;

/** Kubernetes manifests and Compose files. They quote log lines in annotations, scripts and the status of a container. */
final class ManifestText {
    private static final String OF_JSON = "\\{\\s*+\"(?:apiVersion|kind|services)\"";
    /** After a byte order mark, comments and document markers. */
    private static final Pattern BEGINNING =
        Pattern.compile("[^\\x00-\\x7f]{0,3}+(?:\\s++|#.*+|---)*+(?:[a-zA-Z][\\w-]*+:\\s|" + OF_JSON + ")");
    private static final Pattern TELLING_KEY =
        Pattern.compile("(?m)^[^\\x00-\\x7f]{0,3}+(?:apiVersion|services):|\"(?:apiVersion|services)\" ?:");
    private static final Pattern CONTAINERS = Pattern.compile("(?:containers|services)\"? ?:");
    private static final Pattern OWN_LINE = Pattern.compile("[ \\t]|- |x-|" + OF_JSON);
    private static final int MOST_QUOTED = 10;
    /** A list of pods has the last lines of each container that failed. */
    private static final int MOST_QUOTED_OF_CONTAINERS = 200;

    private ManifestText() {
    }

    static boolean begins(String text) {
        return BEGINNING.matcher(text).lookingAt() && TELLING_KEY.matcher(text).find();
    }

    static boolean describesContainers(String text) {
        return begins(text) && CONTAINERS.matcher(text).find();
    }

    /** With more log lines than this, the manifest stores a log. */
    static int mostQuoted(String text) {
        return describesContainers(text) ? MOST_QUOTED_OF_CONTAINERS : MOST_QUOTED;
    }

    /** Whether the line at a position is part of the manifest. In {@code kubectl cluster-info dump}, real logs follow it. */
    static boolean owns(String text, int line) {
        return OWN_LINE.matcher(text).region(line, text.length()).lookingAt();
    }
}
