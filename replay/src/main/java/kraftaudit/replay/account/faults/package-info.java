/**
 * Finds which node did not work, and when.
 *
 * <p>A node's own files show some faults, such as a shutdown. Most traces are only a
 * {@link kraftaudit.replay.account.faults.Silence}: two nodes did not hear each other, which names a pair and no culprit.
 * {@link kraftaudit.replay.account.faults.Faults} explains each silence with a fault that is known, or blames the node that the
 * silences share.
 */
package kraftaudit.replay.account.faults;
