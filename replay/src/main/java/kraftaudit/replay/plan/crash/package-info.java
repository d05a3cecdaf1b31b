/**
 * The model of a restart. {@link kraftaudit.replay.plan.crash.ClusterAtEnd} holds the nodes and replicas as plain values,
 * {@link kraftaudit.replay.plan.crash.RepairPlanner} finds the steps that let them start without a loss, and
 * {@link kraftaudit.replay.plan.crash.Gate} applies any plan and says what it would lose. Nothing here reads a file or makes a
 * sentence.
 *
 * <p><b>Checking a plan.</b> The model tries every order in which brokers can be fenced, register and be unfenced. A plan
 * passes if every record that is on a disk now is in its topic or saved afterwards, and if stopping halfway is no worse than
 * having no plan. The plan's own elections and truncations must also follow the rule for leaders after every step, and a
 * truncated replica must not become the first leader. If an audit rule crashes, the plan keeps the nodes stopped.
 *
 * <p><b>Choosing a leader.</b> Among the replicas that Kafka could elect, the one that ends last by leader epoch and offset
 * wins, and among equals the one with the newest records. Another replica leads only if it ends no earlier and has all of that
 * one's records. After a recovery, or while the controllers disagree, every replica counts as electable. A running leader is
 * never replaced. The rule ignores why records are missing: if compaction is mistaken for a loss, some messages are saved
 * needlessly, but no stale replica is elected.
 *
 * <p><b>Assuming the worst.</b> High watermarks on disk are seconds old, so every record counts as acknowledged unless an
 * intact replica in the ISR lacks it. After an unclean election, that exception applies only to the new branch. Unclean
 * election counts as enabled unless the metadata or every voter's settings show otherwise. A clean-shutdown file counts only if
 * it has the epoch of the broker's registration. A broker that was not copied may have lost its disks. A replica on a crashed
 * broker is complete only if its segments are contiguous and their checksums pass from the recovery point on. Without a quorum
 * nobody fences a crashed broker, so the operator is asked to check those that appear to be running.
 *
 * <p><b>Gaps.</b> Kafka cannot fill a gap between two segments, so a follower is truncated there and fetches the rest again. If
 * that would remove messages that fall into a gap of the leader, the plan saves what either lacks instead, and consumers skip
 * the gap while that replica leads. In a compacted log, a gap counts if it follows a broken batch, is still in the time index,
 * or lies above both the recovery point and the cleaner's checkpoint. Missing first segments count if
 * {@code leader-epoch-checkpoint} begins before them.
 *
 * <p><b>Restored disks.</b> A node whose files end long before the others counts as restored from a snapshot. Such a voter, or
 * one without a metadata log, could elect a leader that lacks committed records. It is repaired only if its log is a prefix of
 * the best one, and either all voters were copied or every majority includes another copied voter.
 */
package kraftaudit.replay.plan.crash;
