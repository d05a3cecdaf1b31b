/**
 * Answers our two questions for any high watermark or time: who the committed voters were, and whether the log had its cluster
 * id. {@link QuorumHistory} gives the answer as a {@link QuorumAnswer}. Nothing here needs a rule, a finding or any English.
 *
 * <pre>
 * evidence   what the answers are read from
 * sightings  what text logs show about voter changes
 * watermark  the range of the high watermark, and whether a voter change was committed
 * timing     the same for a time
 * changes    the list of all voter changes
 * clusterid  the check of the ClusterIdRecord
 * describe   what DescribeQuorum would have answered
 * witness    the moments that can hide a fault
 * </pre>
 */
package kraftaudit.replay.quorum;
