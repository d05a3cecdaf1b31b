/**
 * The catalogue of Kafka's messages and exceptions, which is the resource {@code messages.txt}, and how log text is matched
 * against it. Text only leaves this package as a typed field or through {@link kraftaudit.replay.textlog.catalogue.Cleaner}.
 */
package kraftaudit.replay.textlog.catalogue;
