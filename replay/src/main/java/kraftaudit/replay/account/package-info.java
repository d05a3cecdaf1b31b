/**
 * What happened to the nodes, the quorum and the partitions, why, and what was lost. Begin with
 * {@link kraftaudit.replay.account.Account}. Commands and reports only put it into words.
 */
package kraftaudit.replay.account;
