/**
 * One history for each node and one for the quorum, from all sources together. It is made of plain values: nothing here reads a
 * file or makes a sentence.
 */
package kraftaudit.replay.account.nodes;
