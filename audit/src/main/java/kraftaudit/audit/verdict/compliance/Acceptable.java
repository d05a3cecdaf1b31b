package kraftaudit.audit.verdict.compliance;

/**
 * A lost voter change or a moment without a witness, which the operator can make a statement about.
 *
 * @param id   ends with an offset, so after a restore or a wipe it can name something else
 * @param time when it happened, in milliseconds since 1970; -1 if no file shows that
 */
public record Acceptable(String id, long time) {
}
