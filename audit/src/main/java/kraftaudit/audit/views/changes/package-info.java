/**
 * What changed in a cluster, and what its metadata was at any moment, as answers that people read: {@code changes} and {@code
 * state}. {@link kraftaudit.audit.views.changes.ClusterChanges} reads the log and passes on one group of changes after the other,
 * so
 * that a log of any length needs no more memory than the state. Printers turn groups into sentences, and single changes into
 * rows.
 */
package kraftaudit.audit.views.changes;
