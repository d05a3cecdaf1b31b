/**
 * The model of a restart. {@link kraftaudit.replay.crash.ClusterAtEnd} holds the nodes and replicas as plain values,
 * {@link kraftaudit.replay.crash.RepairPlanner} finds the steps that let them start without a loss, and
 * {@link kraftaudit.replay.crash.Gate} applies any plan and says what it would lose. Nothing here reads a file or makes a
 * sentence.
 */
package kraftaudit.replay.crash;
