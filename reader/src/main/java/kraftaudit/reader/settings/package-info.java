/** How the releases of Kafka differ. */
package kraftaudit.reader.settings;
