package kraftaudit.reader.event;

/** Supported levels of a feature, both inclusive, as the record says. So {@code min > max} is possible. */
public record VersionRange(int min, int max) {
    /** Whether the level is within the range. */
    public boolean contains(int level) {
        return min <= level && level <= max;
    }

    @Override
    public String toString() {
        return min + "-" + max;
    }
}
