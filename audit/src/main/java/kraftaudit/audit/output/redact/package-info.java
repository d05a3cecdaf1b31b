/**
 * Writes a copy of a capture that has no credential and no message, and gives the same answers. {@code Redaction} has the steps.
 *
 * <p>Only what is known to be harmless is copied. A secret becomes a numbered placeholder, so files change their length. Anything
 * that has a length, a position or a checksum of the original would tell how long a secret was, or allow testing a guess, and is
 * rewritten too: batches, damaged regions, indexes, the notes of {@code collect}, journals, seals and text logs.
 */
package kraftaudit.audit.output.redact;
