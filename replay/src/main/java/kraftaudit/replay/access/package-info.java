/**
 * Who could do what. {@link kraftaudit.replay.access.Authorizer} decides one request as Kafka's StandardAuthorizer does,
 * {@link kraftaudit.replay.access.AclHistory} knows which ACLs existed when, and {@link kraftaudit.replay.access.AccessTable}
 * combines the two.
 */
package kraftaudit.replay.access;
