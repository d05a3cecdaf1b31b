package kraftaudit.audit.views.loglines;

/** Follows a reading of the text logs, which can take long. It is called on the reading thread. */
public interface Progress {
    /** For a reading that nobody watches. */
    Progress NONE = share -> { };

    /** @param share of all bytes that may have to be read, from 0 to 1 */
    void reached(double share);

    /** Once this is true, the reading ends with a {@link java.util.concurrent.CancellationException}. */
    default boolean isCancelled() {
        return false;
    }
}
