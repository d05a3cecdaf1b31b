/**
 * Every change of the voters, from the metadata log and the text logs. {@link QuorumChanges} lists them, and each
 * {@link QuorumChange} has its {@link Fate}.
 */
package kraftaudit.replay.quorum.changes;
