/**
 * What each node's text log shows about voter changes, and where it can have missed one.
 *
 * <p>A logged change takes its time only from its leader, or from a node that had been following for a minute. The time is
 * unknown if that node's UTC offset changed around then. A node's files count as consecutive unless they are more than an hour
 * apart.
 */
package kraftaudit.replay.quorum.sightings;
