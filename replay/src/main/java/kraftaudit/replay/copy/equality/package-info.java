/** Whether two copies hold the same batches. */
package kraftaudit.replay.copy.equality;
