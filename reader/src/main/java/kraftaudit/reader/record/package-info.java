/**
 * The messages in records, decoded with Kafka's own message definitions.
 *
 * <p>The definitions of every release are data ({@link kraftaudit.reader.record.Schemas}). Each version of a record type
 * becomes a {@link kraftaudit.reader.record.RecordSchema}. With it, a {@link kraftaudit.reader.record.Decoder} reads a
 * message and reports its fields to a {@link kraftaudit.reader.record.FieldVisitor}: either a
 * {@link kraftaudit.reader.record.DecodedRecord}, which answers questions about fields, values and their bytes, or
 * {@link kraftaudit.reader.record.JsonText}, which writes the JSON that Kafka prints. Passwords and keys are masked. Bytes
 * that do not fit cause a {@link kraftaudit.reader.record.Malformed} with the position, the field, what was expected and what
 * was found.
 */
package kraftaudit.reader.record;
