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
         * The changes with the hashes {@code [from, to)} come next. Fast path only: the partitions of a large cluster do not fit
         * in the processor's cache, and it can wait for many reads from memory at once if they are close together.
         */
        default void expect(int[] hashes, int from, int to) {
        }

        void unexamined(Unexamined record, Source source);

        /** A batch has ended, and no transaction is open. */
        default void decided() {
        }
    }
}
