/** The answer of {@code access} as text, CSV and JSON. {@link kraftaudit.replay.access} decides it. */
package kraftaudit.audit.access;
