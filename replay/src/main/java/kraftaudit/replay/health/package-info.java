/**
 * The health of a cluster over time. {@link kraftaudit.replay.health.HealthObserver} follows the walk and finds episodes: one
 * broker or partition in one kind of trouble. {@link kraftaudit.replay.health.Incidents} joins those that share a cause and a
 * time, tells incidents from routine, and ranks them. Nothing here has words for people.
 */
package kraftaudit.replay.health;
