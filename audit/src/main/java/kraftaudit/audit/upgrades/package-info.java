/** Facts about moving a cluster on: the migration from ZooKeeper, and what releases of Kafka accept. */
package kraftaudit.audit.upgrades;
