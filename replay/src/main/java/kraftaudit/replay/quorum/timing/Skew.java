package kraftaudit.replay.quorum.timing;

/**
 * By how many milliseconds the clock of the leader, which dates the records, may have been wrong.
 *
 * @param ahead  a record can have been written this long before its timestamp
 * @param behind or this long after it
 */
public record Skew(long ahead, long behind) {
    public static final Skew NONE = new Skew(0, 0);

    Skew orWider(Skew other) {
        return new Skew(Math.max(ahead, other.ahead), Math.max(behind, other.behind));
    }

    public long widest() {
        return Math.max(ahead, behind);
    }
}
