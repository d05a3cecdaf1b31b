/**
 * Kafka's own Raft client as the judge of what was committed. {@link kraftaudit.replay.raft.RaftHistory} runs
 * {@code KafkaRaftClient}, {@code KafkaRaftLog} and {@code FileQuorumStateStore} on one thread, with a simulated clock and
 * network, so a seed always gives the same history. The files and the Raft lines of {@code server.log} are Kafka's own, and the
 * high watermark is known for every millisecond. {@link kraftaudit.replay.raft.RaftJudge} compares our answers with it.
 *
 * <p>Only the process around the client is imitated. There are no brokers, no registrations and no restores, and a power loss
 * keeps every written byte. Before you believe a new kind of failure, stage it once on real Kafka.
 */
package kraftaudit.replay.raft;
