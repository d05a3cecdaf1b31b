/**
 * This is where "committed" is decided. {@link kraftaudit.replay.proof.ProofFinder} looks for every kind of proof ({@link
 * kraftaudit.replay.proof.ProofKind}) that the copies allow. The manual explains each proof and what it assumes
 * (docs/evidence.md), and how the claims are tested (docs/campaigns.md).
 */
package kraftaudit.replay.proof;
