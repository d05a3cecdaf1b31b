package kraftaudit.reader.event;

/**
 * A range of bytes in a file of the capture.
 *
 * @param file     name of the file in reports: relative to the given PATH, with {@code /} between parts
 * @param position first byte, 0-based
 * @param length   number of bytes; 0 if the whole file or something missing is meant
 */
public record Place(String file, long position, long length) {
    public Place {
        if (position < 0 || length < 0) {
            throw new IllegalArgumentException("position " + position + ", length " + length);
        }
    }
}
