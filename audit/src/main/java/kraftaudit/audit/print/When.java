package kraftaudit.audit.print;

/** Times to the second, as people read them: {@code 2026-11-29 20:06:59Z}. */
public final class When {
    /** The last millisecond of the year 9999, beyond which ISO 8601 needs a sign. */
    public static final long LAST = TimeWords.LAST;

    private When() {
    }

    /** Empty for what is not a time. */
    public static String text(long timestamp) {
        return TimeWords.isTime(timestamp) ? TimeWords.second(timestamp) : "";
    }

    /** With words before it; empty for what is not a time. */
    public static String text(String before, long timestamp) {
        String time = text(timestamp);
        return time.isEmpty() ? "" : before + time;
    }
}
