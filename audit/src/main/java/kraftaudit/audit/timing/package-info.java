/**
 * When the high watermark moved, which Kafka does not store. This package reads the evidence that has a time, and
 * {@code watermarks.Bounds} combines it. Times are in milliseconds since 1970.
 */
package kraftaudit.audit.timing;
