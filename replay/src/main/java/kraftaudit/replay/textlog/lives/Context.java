package kraftaudit.replay.textlog.lives;

import java.util.regex.Pattern;

/** Reads the context with which most of Kafka's messages begin, such as {@code [RaftManager id=1]}. */
final class Context {
    static final int NO_NODE = -1;
    private static final int LONGEST = 600;
    private static final int MOST_DIGITS = 10;
    private static final String[] KEYS = {" id", " nodeId", " broker", " brokerId", " replicaId"};
    private static final String[] NAMES = {"[Controller ", "[GroupCoordinator ", "[KafkaApi-", "[StandardAuthorizer "};
    private static final String CONTROLLER_REGISTRATION = "[ControllerRegistrationManager ";
    private static final String INCARNATION = " incarnation=";
    private static final Pattern UUID = Pattern.compile("[\\w-]{22}");

    private Context() {
    }

    /** The position of the bracket that closes the context, or -1. */
    static int end(String message) {
        int end = message.startsWith("[") ? message.indexOf(']') : -1;
        return end > LONGEST ? -1 : end;
    }

    /** Where the text begins. Only one context is skipped, because a second one can hold a name that a client chose. */
    static int text(String message, int end) {
        int at = end + 1;
        while (end >= 0 && at < message.length() && (message.charAt(at) == ':' || message.charAt(at) == ' ')) {
            at++;
        }
        return at;
    }

    /** The id of the node that wrote the message, or {@link #NO_NODE}. */
    static int node(String message, int end) {
        if (end < 0) {
            return NO_NODE;
        }
        for (int at = message.indexOf('='); at > 0 && at < end; at = message.indexOf('=', at + 1)) {
            for (int i = 0; i < KEYS.length && isDigit(message.charAt(at + 1)); i++) {
                if (message.startsWith(KEYS[i], at - KEYS[i].length())) {
                    return number(message, at + 1);
                }
            }
        }
        for (String name : NAMES) {
            if (message.startsWith(name)) {
                return number(message, name.length());
            }
        }
        return NO_NODE;
    }

    /** The incarnation id of a controller, or null. */
    static String incarnation(String message, int end) {
        int key = message.startsWith(CONTROLLER_REGISTRATION) ? message.lastIndexOf(INCARNATION, end) : -1;
        String id = key < 0 ? "" : message.substring(key + INCARNATION.length(), end);
        return !id.isEmpty() && UUID.matcher(id).matches() ? id : null;
    }

    /** The node id at a position, or {@link #NO_NODE}. */
    static int number(String text, int from) {
        long value = 0;
        int at = from;
        while (at < text.length() && at - from < MOST_DIGITS && isDigit(text.charAt(at))) {
            value = value * 10 + text.charAt(at++) - '0';
        }
        boolean ends = at == text.length() || "], ".indexOf(text.charAt(at)) >= 0;
        return at > from && ends && value <= Integer.MAX_VALUE ? (int) value : NO_NODE;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
