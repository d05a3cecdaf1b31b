/**
 * Reads the log directories of Kafka's controllers and brokers, byte by byte, and never writes to them.
 * {@link kraftaudit.reader.directory.Reader} is the door: it takes what {@link kraftaudit.reader.capture} found and returns a
 * {@link kraftaudit.reader.directory.DirectoryScan} for each directory. This module knows files and encodings and judges nothing:
 * odd
 * bytes become damage, remarks and oddities, and the rules of the audit decide what they mean.
 *
 * <p>The packages are layers, and each uses only those before it: {@code capture} finds files, {@code identity} reads the
 * small text files, {@code record} decodes the messages in records, {@code event} says what the audited ones mean, and
 * {@code batch} moves over batches and records.
 *
 * <h2>Files in the folder {@code __cluster_metadata-0}</h2>
 * <pre>
 * 00000000000000000042.log                      segment: batches from offset 42 on (20 digits)
 * 00000000000000000042-0000000003.checkpoint    state below offset 42, whose last record has epoch 3; its own offsets count
 *                                               from 0 (20 and 10 digits)
 * quorum-state, leader-epoch-checkpoint, partition.metadata    small text files
 * </pre>
 *
 * <h2>A segment or checkpoint is one batch after the other</h2>
 * <pre>
 *  0 baseOffset int64            offset of the first record
 *  8 batchLength int32           bytes that follow this field
 * 12 partitionLeaderEpoch int32
 * 16 magic int8                  2
 * 17 crc int32                   CRC-32C of everything from byte 21 to the end of the batch
 * 21 attributes int16            bits 0-2 compression, which KRaft never uses; bit 5 (0x20) control records
 * 23 lastOffsetDelta int32       number of records - 1
 * 27 baseTimestamp int64         milliseconds since 1970
 * 35 maxTimestamp int64          KRaft writes the same value as baseTimestamp
 * 43 producerId int64, 51 producerEpoch int16, 53 baseSequence int32    KRaft writes -1
 * 57 recordCount int32
 * 61 records
 * </pre>
 * The checksum does not cover bytes 0 to 20, so offset, length, epoch and magic can be damaged although it passes.
 *
 * <h2>A record</h2>
 * <pre>
 * length varint, attributes int8 (0), timestampDelta varlong (0), offsetDelta varint (its index in the batch),
 * key length varint, key, value length varint, value, number of headers varint (0), headers
 * </pre>
 * Varints are zigzag-encoded, and a length of -1 means null. The offset of a record is the base offset plus the record's
 * index in the batch; its offset delta is checked and otherwise ignored.
 *
 * <h2>What a record holds</h2>
 * <pre>
 * data record     no key; value: frame version (1), api key, version, each an unsigned varint; then the message
 * control record  key: version int16 (0), type int16; value: the message, which begins with its own version as an int16
 * control types   2 LeaderChange, 3 SnapshotHeader, 4 SnapshotFooter, 5 KRaftVersion, 6 KRaftVoters
 * </pre>
 * Messages use the flexible encoding of Kafka's protocol, which {@code MessageReader} explains.
 */
package kraftaudit.reader.directory;
