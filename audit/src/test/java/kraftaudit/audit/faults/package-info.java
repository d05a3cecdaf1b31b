/**
 * A simulation of faults. A {@link kraftaudit.audit.faults.History} plays faults and routine on a small cluster, which writes a
 * metadata log and text logs as Kafka 4.4 does. The {@link kraftaudit.audit.faults.Judge} compares what the commands make of
 * those files with what happened.
 */
package kraftaudit.audit.faults;
