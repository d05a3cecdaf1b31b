/** The check of KIP-1262's ClusterIdRecord. {@link ClusterIdSpans} decides it, and the rules and all tables read that. */
package kraftaudit.replay.quorum.clusterid;
