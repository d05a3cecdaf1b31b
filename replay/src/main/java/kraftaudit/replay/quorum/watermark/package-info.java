/**
 * Who the committed voters are at a high watermark, and how far that is proven. The offsets of lost records were never high
 * watermarks.
 *
 * <p>Static voters without a copied election come from the settings, and are unknown if that list cannot have elected the
 * leader. Voters that only a checkpoint shows are unknown if the next record, another checkpoint or an election contradicts
 * them. Logs that differ only in the election at offset 0 are one history, with the voters of the leader that wrote the next
 * record.
 */
package kraftaudit.replay.quorum.watermark;
