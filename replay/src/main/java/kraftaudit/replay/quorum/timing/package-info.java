/**
 * When the high watermark moved, which Kafka does not store. This package reads the evidence that has a time, and
 * {@code watermark.Bounds} combines it. Times are in milliseconds since 1970.
 */
package kraftaudit.replay.quorum.timing;
