/**
 * The answer of {@code access} as text, CSV and JSON. {@link kraftaudit.replay.access} decides it.
 *
 * <p>As in Kafka's StandardAuthorizer, a super user may do everything, and a DENY overrides every ALLOW. An ALLOW of READ,
 * WRITE, DELETE or ALTER implies DESCRIBE, and ALTER_CONFIGS implies DESCRIBE_CONFIGS. If a resource has no ACL at all,
 * {@code allow.everyone.if.no.acl.found} decides. Addresses are compared as text, so a host name has no effect. Times are those
 * of the records, although a broker applies an ACL only once it has fetched it.
 */
package kraftaudit.audit.views.access;
