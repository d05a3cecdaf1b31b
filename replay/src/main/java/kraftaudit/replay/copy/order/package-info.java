/** Sorts the copies of a cluster by the time at which they were taken. */
package kraftaudit.replay.copy.order;
