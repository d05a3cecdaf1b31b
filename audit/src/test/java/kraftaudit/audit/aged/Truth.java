package kraftaudit.audit.aged;

import java.util.List;

/**
 * What the driver knows about one capture. No code of the product contributes to it.
 *
 * @param options the options of {@code check} that ask about the fault; a healthy capture has none
 * @param voters the leader's answer to DescribeQuorum
 * @param firstRecord the time of the oldest record in any segment of the capture
 */
record Truth(String capture, String situation, Expected withLogs, Expected withoutLogs, List<String> options,
             List<Integer> voters, long firstRecord, long lastRecord) {
    enum Expected {
        /** The cluster has had no fault. */
        HEALTHY,
        /** These files show a fault, so they must not pass. */
        FAULT_SHOWN,
        /** There was a fault, but it is older than the log or these files cannot show it. Any verdict is accepted. */
        FAULT_HIDDEN
    }
}
