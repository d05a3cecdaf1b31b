package kraftaudit.replay.state;

/** What a record says about anything but a partition. */
record Edit(Target target, RecordTypes.Effect effect, Patch patch) {
    /** Gets what the records of a log or a checkpoint say. */
    interface Sink {
        void edit(Edit edit, Source source);

        void edit(PartitionEdit edit, Source source);

        default void edit(PlainChanges changes, int index, Source source) {
            edit(changes.edit(index), source);
        }

        /**
         * Looks up the partitions of changes that come later. Fast path only. Unlike all other methods, it is called on the
         * thread that reads, while earlier edits may still be applied. So what it finds has to be checked before it is used.
         */
        default void guess(PlainChanges changes) {
        }

        /**
         * The changes {@code [from, to)} come next. Fast path only: the partitions of a large cluster do not fit in the
         * processor's cache, and it can wait for many reads from memory at once if they are close together.
         */
        default void expect(PlainChanges changes, int from, int to) {
        }

        /** @param known whether the type is known, so that the record is damaged or of a later version */
        void unreadable(String type, boolean known, Source source);

        /** A batch has ended, and no transaction is open. */
        default void decided() {
        }
    }
}
