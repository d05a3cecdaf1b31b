/** What fills the log directories, and what Kafka's retention and compaction do about it. */
package kraftaudit.audit.facts.disk;
