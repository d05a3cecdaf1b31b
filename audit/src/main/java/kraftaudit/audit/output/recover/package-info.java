/**
 * Brings a quorum back from copies. The way is short: rank the copies, {@link kraftaudit.audit.output.recover.Planner make a
 * plan},
 * {@link kraftaudit.audit.output.recover.RecoveredFolders write it}, read it back.
 *
 * <p>A quorum whose majority is gone cannot change its voters, since that takes a majority. So the new voters are written by
 * hand, as one control batch after the end of the best log. Three things make that safe, and each was learned from a Kafka
 * cluster that went wrong without it. The batch has an epoch above every epoch that any node has seen, or a node may take an old
 * record for the new one. It is beyond the log end of every node, with NoOp records in between, since a running node does not
 * read an offset twice and would miss the new voters. And no checkpoint beyond the kept log is copied, since Kafka would start
 * from it instead of the log.
 *
 * <p>The plan avoids further failures. Nodes with a checkpoint beyond the kept log move their metadata log aside, or they would
 * stop or keep listing lost topics. Former controllers start last and without their old log, or two of them could elect each
 * other. Several new voters stay blocked until all are verified, since one that started early would unseat a quorum of the old
 * logs. A voter keeps the directory id of its {@code meta.properties}, or it would wait forever. New controllers reuse the ids
 * of the dead ones, whose registrations would otherwise block the next upgrade. During a migration from ZooKeeper, no
 * controller starts without the migration's settings.
 *
 * <p>The new log also skips every producer id that the old quorum may have assigned, or brokers would drop new messages as
 * duplicates. It raises each partition's leader epoch above those on disk, or followers would never rejoin.
 */
package kraftaudit.audit.output.recover;
