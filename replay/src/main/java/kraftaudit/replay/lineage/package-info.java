/**
 * Decides which copy belongs where in time. Kafka does not record that a log was restored or wiped, so this package infers it,
 * once, when the input is loaded. {@link kraftaudit.replay.lineage.Lineage} is the result.
 */
package kraftaudit.replay.lineage;
