/**
 * When the high watermark moved, which Kafka does not store. The proofs decide whether a change was committed, and this package
 * only dates it. Times are in milliseconds since 1970.
 */
package kraftaudit.audit.timing;
