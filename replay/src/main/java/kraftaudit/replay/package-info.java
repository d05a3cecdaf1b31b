/**
 * The history of a cluster. {@link kraftaudit.replay.Replay} puts it together from the branches and their proofs. {@link
 * kraftaudit.replay.CaptureHistory#status} then says whether a record is committed, and {@link kraftaudit.replay.Branch#spans}
 * who the voters were at every high watermark.
 *
 * <p>The folders {@code copy}, {@code branch} and {@code proof} are below this package, and all others build on it.
 */
package kraftaudit.replay;
