/**
 * Connects the model of a restart with a capture: it turns the copies into the model's values, and a repair into the actions of
 * a plan, with the metadata records and the program that carry it out.
 *
 * <p>The records make the complete replicas the ISR, choose a leader among them, and clear the eligible leader replicas. With
 * that feature enabled, a fenced broker is only put into the ISR alone, because Kafka 4.0 and 4.1.0 would otherwise never elect
 * a leader again. The records have an epoch far above every copy's, so only a repaired controller can win an election, and
 * repairing a majority is enough. Each controller also gets the end of the best metadata log, or a leader change that only one
 * of them has could be undone. The file {@code 0-REPAIR-IN-PROGRESS.log} blocks each controller until all are repaired. If
 * others form a quorum meanwhile, the result is as if there had been no plan.
 *
 * <p>A plan that follows an earlier one gets a different folder name. While there is no quorum, it finishes a partial repair,
 * or starts the nodes after a complete one; the records note what was already saved. If a quorum continued without a repaired
 * controller, the plan first removes the repair, because that controller would win with its high epoch and halt all other
 * nodes. Early builds dropped the older epochs from {@code leader-epoch-checkpoint}, without which a leader does not truncate a
 * diverged follower. The plan restores them, and has such followers fetch the log again. It also repairs partitions that were
 * left without an ISR, an ELR or a last known leader.
 */
package kraftaudit.audit.remedy.repair;
