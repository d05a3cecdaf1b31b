package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.ShortLog;

/**
 * Finds the entries of one writer that a client could have forged. The coordinators print group ids and transactional ids as they
 * are, line breaks included. The client controls neither how the real entry begins nor the logger with which it ends. So forged
 * entries come after a coordinator's context, and a coordinator's logger follows them within the length of one id.
 */
final class ClientText {
    private final List<Runnable> waiting = new ArrayList<>();
    /** The characters that an id can still have; negative outside of its reach. */
    private int left = -1;
    /** Whether a short log says that the next entry was within the reach of an id. */
    private boolean doubtsNext;

    /**
     * Takes the next entry.
     *
     * @param text  where its text begins, after the context
     * @param burst the one that counts it, or null
     */
    void accept(Entry entry, int text, Burst burst) {
        if (isInReach()) {
            withinReach(entry, burst);
        }
        doubtsNext = entry.logger().equals(ShortLog.DOUBT_LOGGER);
        if (text > 0 && mayNameAnId(entry.message(), text)) {
            left = Entry.LONGEST_CLIENT_TEXT;
        }
    }

    /** Runs an action if it turns out that a client could have forged the next entry. */
    void watch(Runnable doubt) {
        if (isInReach()) {
            waiting.add(doubt);
        }
    }

    /** Whether the next entry begins where an id could still go on. */
    boolean isInReach() {
        return left >= 0 || doubtsNext;
    }

    private void withinReach(Entry entry, Burst burst) {
        if (burst != null) {
            waiting.add(burst::doubt);
        }
        if (doubtsNext || entry.logger().contains(".coordinator.")) {
            waiting.forEach(Runnable::run);
            waiting.clear();
        }
        left = Math.max(-1, left - entry.length());
        if (left < 0) {
            waiting.clear();
        }
    }

    private static boolean mayNameAnId(String message, int text) {
        // A context without a node id is the name of a thread, such as [ShareGroupDLQSendThread].
        if (!Entry.isOfCoordinator(message) || message.chars().limit(text).noneMatch(Character::isDigit)) {
            return false;
        }
        for (String start : Entry.WITHOUT_IDS) {
            if (message.startsWith(start, text)) {
                return false;
            }
        }
        return true;
    }
}
