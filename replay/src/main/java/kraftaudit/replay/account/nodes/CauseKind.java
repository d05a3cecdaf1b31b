package kraftaudit.replay.account.nodes;

import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;

/** The kinds of cause. Programs get them as strings, so more can follow. */
public enum CauseKind {
    /** The process ended without an error or a complete shutdown. A machine that lost power and no data looks the same. */
    KILLED,
    /** The process stood still, and then went on. */
    FROZEN,
    /** The process went on running, and could not reach the controllers. */
    CUT_OFF,
    /** The voters reach each other, but too late. */
    SLOW_NETWORK,
    /** Somebody or something asked the process to stop. */
    STOPPED,
    /** The disk lacks what the process had written. */
    POWER_LOSS,
    DISK_FULL,
    DISK_ERROR,
    DISK_REPLACED,
    DISK_RESTORED,
    OUT_OF_MEMORY,
    /** The process may not open more files, or write larger ones. */
    FILE_LIMIT,
    SETTING,
    CREDENTIAL,
    ADMIN_ACTION,
    NOT_SHOWN;

    /** The cause that an entry of a text log states. */
    public static CauseKind of(LogEvent event) {
        CauseKind stated = Meaning.of(event).cause();
        if (stated == CREDENTIAL && isOnlyHandshake(event)) {
            return NOT_SHOWN;
        }
        return !stated.isShown() && isAboutSettings(event) ? SETTING : stated;
    }

    /** Kafka calls it a failed login too if only one side speaks TLS. Only an exception tells that from a wrong certificate. */
    private static boolean isOnlyHandshake(LogEvent event) {
        return event.reason().isEmpty() && event.field(Field.TEXT).filter("SSL handshake failed"::equals).isPresent();
    }

    /** Kafka checks many settings, and each check has words of its own. */
    private static boolean isAboutSettings(LogEvent event) {
        return event.exception().filter(root -> root.type().equals("ConfigException") || root.thrownIn().equals("KafkaConfig"))
            .isPresent();
    }

    public static CauseKind of(Ending ending) {
        return switch (ending.kind()) {
            case STOPPED, SHUTDOWN_UNFINISHED -> STOPPED;
            case VANISHED -> KILLED;
            case NOT_SHOWN -> NOT_SHOWN;
            case FAILED_START, HALTED -> of(ending.cause().orElseThrow());
        };
    }

    public boolean isShown() {
        return this != NOT_SHOWN;
    }
}
