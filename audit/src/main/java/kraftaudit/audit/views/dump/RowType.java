package kraftaudit.audit.views.dump;

/** The rows of a dump that are not records. Damage and zeros are shown under every filter, so asking for them hides the rest. */
public enum RowType {
    FILE, BATCH, DAMAGE, ZEROS,
    /** Follows its record, so it selects the records that have a note. */
    NOTE,
    /** Follows any record, so it selects them all. */
    BYTES;

    /** What stands for it among {@link DumpOptions#keys}. No record has such a key. */
    public int key() {
        return Integer.MIN_VALUE + 1 + ordinal();
    }
}
