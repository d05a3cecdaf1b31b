/** Which release a node runs, and whether that accepts its settings. A test compares the checks with KafkaConfig. */
package kraftaudit.audit.facts.settings;
