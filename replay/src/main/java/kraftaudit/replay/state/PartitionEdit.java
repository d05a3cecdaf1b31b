package kraftaudit.replay.state;


/**
 * What a record says about a partition.
 *
 * @param creates whether the record is a PartitionRecord, which sets every value
 * @param touched a bit for each slot that the record sets
 * @param given   the values of these slots; the others have none
 * @param others  the fields without a slot that the record sets; null if there are none
 */
record PartitionEdit(PartitionKey key, boolean creates, int touched, PartitionState given, Patch others) {
    /** The partition after the record. A change raises the epochs, which it does not hold. */
    PartitionState on(PartitionState before) {
        int elections = (touched & 1 << PartitionState.LEADER) == 0 ? 0 : 1;
        PartitionState after = creates ? given : before.with(touched, given, elections, 1);
        return others == null ? after : after.withOthers(others.on(after.others()).after());
    }

    /** Whether this is a PartitionRecord with exactly these values. */
    boolean gives(PartitionState state) {
        return creates && others == null && given.equals(state);
    }
}
