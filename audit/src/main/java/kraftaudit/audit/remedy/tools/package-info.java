/** Command lines for Kafka's own tools, with the addresses and options that a cluster needs. */
package kraftaudit.audit.remedy.tools;
