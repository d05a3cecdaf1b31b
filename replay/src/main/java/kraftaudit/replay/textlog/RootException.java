package kraftaudit.replay.textlog;

/**
 * The last cause in a stack trace.
 *
 * @param type     the name of its class, without the package
 * @param message  its message, in which everything that might be a secret is replaced; may be empty
 * @param thrownIn the simple name of Kafka's innermost class on its stack; may be empty
 */
public record RootException(String type, String message, String thrownIn) {
}
