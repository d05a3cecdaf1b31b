/**
 * One copy, replayed on its own: the offsets it holds with their epochs, and what its records did to voters, levels and
 * transactions.
 *
 * <p>{@code ControlRecordStateMachine} turns the events of a log into a {@link kraftaudit.replay.copy.LogState},
 * whose {@link kraftaudit.replay.copy.Steps} tell what was in force at every offset. This package knows nothing about other
 * copies or proofs.
 */
package kraftaudit.replay.copy;
