/** What happened to the nodes and to the quorum, and why. */
package kraftaudit.replay.account;
