/**
 * Writes everything in segments, checkpoints and the small files, line by line, as it is on disk.
 *
 * <p>{@link kraftaudit.audit.views.dump.Dump} goes through the files in order. {@code Stretches} cuts a file into stretches of
 * sound batches and of damage. Several threads render stretches of batches at the same time ({@code Rendering}), each to its
 * own byte array, and the results are written in the order of the file. {@code Lines} defines what a line looks like, with
 * one class each for text, CSV and JSON, and {@code Wanted} defines what is left out. No record becomes an object on the way
 * and nothing is kept, so memory does not grow with the file and the first line appears at once.
 */
package kraftaudit.audit.views.dump;
