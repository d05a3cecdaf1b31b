/**
 * The facts of an account, as plain values without any English. Each has a {@link kraftaudit.replay.account.facts.Span}
 * whose ends are intervals, and the {@link kraftaudit.replay.account.facts.Evidence} for it.
 */
package kraftaudit.replay.account.facts;
