/**
 * Hands what an analysis has read to the model in {@code kraftaudit.replay.account.nodes}, which decides what happened to each
 * node.
 */
package kraftaudit.audit.facts.history;
