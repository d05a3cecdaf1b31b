/**
 * The models behind the plans: {@code crash} for a restart without a loss, and {@code members} for the members of the quorum.
 */
package kraftaudit.replay.plan;
