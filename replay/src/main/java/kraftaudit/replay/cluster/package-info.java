/**
 * The one walk along a branch of the log. {@link kraftaudit.replay.cluster.ClusterWalk} compares every checkpoint with the
 * state, hands each batch or transaction to its observers, and says in a {@link kraftaudit.replay.cluster.Coverage} what it
 * could not see. {@link kraftaudit.replay.cluster.TextLogs} has the text logs of all nodes. It holds typed fields, never a raw
 * line, and proves no commit.
 */
package kraftaudit.replay.cluster;
