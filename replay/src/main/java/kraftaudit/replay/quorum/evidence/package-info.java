/** All that the answers about a quorum are read from. */
package kraftaudit.replay.quorum.evidence;
