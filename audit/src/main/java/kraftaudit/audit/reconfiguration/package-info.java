/**
 * The one list of voter changes, from the metadata log and the text logs. {@link Reconfigurations} is its door.
 *
 * <p>The first voters are not a change, and neither is a record that repeats the set. Without text logs, all changes in a gap
 * form one row, taken from the next checkpoint. A dropped record is undecided instead of lost if a voter was formatted after it
 * was written, and then voted for a leader without it.
 *
 * <p>A change that only text logs show is committed if a node that held it logged a later high watermark or checkpoint, or if a
 * later record of its epoch is committed. It is lost if the proven log has something else at its offset, if a node truncated it
 * and then saw other records committed, or if another node saw its offset committed without a voters record. It is undecided if
 * the sources disagree or a client could have forged the line. The attempts of one aborted request form one row.
 *
 * <p>A logged change takes its time only from its leader, or from a node that had been following for a minute. The time is
 * unknown if that node's UTC offset changed around then. A node's files count as consecutive unless they are more than an hour
 * apart.
 */
package kraftaudit.audit.reconfiguration;
