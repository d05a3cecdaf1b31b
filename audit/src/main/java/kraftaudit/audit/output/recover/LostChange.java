package kraftaudit.audit.output.recover;

import kraftaudit.replay.Status;

/**
 * A change of the cluster that the new quorum will not know about.
 *
 * @param status    PROVEN or UNPROVEN
 * @param offset    of the last record that made it
 * @param timestamp of that record, -1 is none
 * @param what      the change in a few words
 */
public record LostChange(Status status, long offset, long timestamp, String what) {
}
