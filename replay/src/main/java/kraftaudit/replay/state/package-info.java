/**
 * The cluster's metadata as state: topics, partitions, settings, ACLs, quotas, users and nodes, at any offset of the log.
 *
 * <p>A {@link kraftaudit.replay.state.ClusterState} holds entities, and for each of their attributes the value with the record
 * that set it. {@link kraftaudit.replay.state.RecordTypes} is the table of what each record type does to it. A {@link
 * kraftaudit.replay.state.StateFold} moves along the main branch of a capture, applies record after record, and passes every
 * change to a listener, with the value before and after. So "the state at offset N" and "what changed" are one walk.
 *
 * <p>{@link kraftaudit.replay.state.EditReader} turns a record into an edit, which leads from one immutable set of values to
 * another. Partitions are nearly all of a large cluster, so they have a type of their own, {@link
 * kraftaudit.replay.state.PartitionState}. {@link kraftaudit.replay.state.Backfill} finds the state before the first checkpoint.
 */
package kraftaudit.replay.state;
