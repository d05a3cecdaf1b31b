/**
 * Who the committed voters are at a high watermark, and how far that is proven. Every view takes its answer from here.
 *
 * <p>At a given time, the high watermark is at most the log end of that time. The voters are certain only if the records up to
 * then prove them and the next record is proven too. After an election, {@code describe} has no committed voters until the new
 * leader knows its high watermark. The offsets of lost records were never high watermarks.
 *
 * <p>Static voters without a copied election come from the settings, and are unknown if that list cannot have elected the
 * leader. Voters that only a checkpoint shows are unknown if the next record, another checkpoint or an election contradicts
 * them. Logs that differ only in the election at offset 0 are one history, with the voters of the leader that wrote the next
 * record.
 */
package kraftaudit.audit.watermarks;
