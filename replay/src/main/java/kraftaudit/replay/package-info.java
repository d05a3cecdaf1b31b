/**
 * Turns events into history. {@link kraftaudit.replay.Replay} compares all copies of a cluster: as long as they agree, they
 * form one {@link kraftaudit.replay.Branch}, and where they differ, the branches part.
 *
 * <p>This is where "committed" is decided. {@link kraftaudit.replay.ProofFinder} looks for every kind of proof
 * ({@link kraftaudit.replay.ProofKind}) that the copies allow. From these, {@link kraftaudit.replay.CaptureHistory#status}
 * decides for a record, and {@link kraftaudit.replay.VoterSpans} for the voters at every high watermark.
 * The manual explains each proof and what it assumes (docs/evidence.md), and how the claims are tested (docs/campaigns.md).
 */
package kraftaudit.replay;
