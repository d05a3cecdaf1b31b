package kraftaudit.replay.nodes;

import java.util.Map;
import java.util.Set;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.cluster.LogEvent;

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

    /** What the entries of the catalogue of messages show. An entry with several possible causes is not here. */
    private static final Map<CauseKind, Set<String>> MESSAGES = Map.of(
        KILLED, Set.of("SERVICE_KILLED"),
        FROZEN, Set.of("GC_PAUSE", "STOOD_STILL"),
        FILE_LIMIT, Set.of("TOO_MANY_FILES", "FILE_TOO_LARGE"),
        DISK_FULL, Set.of("DISK_FULL"),
        DISK_ERROR, Set.of("DISK_ERROR", "READ_ONLY_DISK", "LOG_DIR_ERROR"),
        OUT_OF_MEMORY, Set.of("OUT_OF_MEMORY", "JVM_OUT_OF_MEMORY", "OOM_KILLED"),
        CREDENTIAL, Set.of("LOGIN_FAILED", "CLIENT_LOGIN_FAILED", "CERTIFICATE_EXPIRED", "CERTIFICATE_NAME",
            "CERTIFICATE_NOT_TRUSTED", "NO_PRIVATE_KEY", "BAD_KEYSTORE", "TLS_SELF_TEST_FAILED"),
        SETTING, Set.of("INVALID_SETTING", "MISSING_SETTING", "DYNAMIC_SETTING_REFUSED", "WRONG_NODE_ID", "WRONG_VOTERS",
            "NO_CONTROLLERS", "WRONG_LISTENERS", "UNROUTABLE_ADDRESS", "UNROUTABLE_VOTER", "MISSING_JAAS", "ZOOKEEPER_AUTHORIZER",
            "AUTHORIZER_NOT_READY", "INTERNAL_TOPIC_NOT_CREATED", "IMAGE_MISSES_VARIABLE", "IMAGE_REFUSES_PORT",
            "IMAGE_REFUSES_SETTINGS", "THREAD_COUNT_REFUSED"));

    /** The cause that an entry of a text log states. Its exception says more than its text. */
    public static CauseKind of(LogEvent event) {
        return MESSAGES.entrySet().stream().filter(same -> same.getValue().contains(event.kind())).map(Map.Entry::getKey)
            .findFirst().orElse(isAboutSettings(event) ? SETTING : NOT_SHOWN);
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
            case FAILED_START, HALTED -> of(ending.cause().orElseThrow());
        };
    }

    public boolean isShown() {
        return this != NOT_SHOWN;
    }
}
