package kraftaudit.replay.textlog;

/** The level of a log entry, from the least to the most severe. */
public enum LogLevel {
    TRACE, DEBUG, INFO, WARN, ERROR, FATAL
}
