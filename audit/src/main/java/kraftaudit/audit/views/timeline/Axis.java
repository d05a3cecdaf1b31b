package kraftaudit.audit.views.timeline;

/** What the horizontal axis counts. */
public enum Axis {
    /** Log offsets. They can also be read as high watermarks. */
    OFFSET,
    /** Milliseconds since 1970, by the clocks of the leaders that wrote the records. */
    TIME
}
