/**
 * The moments that can hide a fault from the log directories, and what witnesses them. An election can hide a voter change that
 * was truncated, and a blackout can hide a restore. The types here are facts, and the verdict puts them into words.
 */
package kraftaudit.replay.quorum.witness;
