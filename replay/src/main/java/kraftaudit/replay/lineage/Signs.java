package kraftaudit.replay.lineage;

/**
 * What two contradicting sides show about each other, and the one table that decides the kind of their break.
 *
 * @param wroteAtOnce     whether the later side wrote records of its own before the earlier one had ended
 * @param sameControllers whether so many voters of one side took part in the other that the rest are no majority
 * @param otherAddresses  whether all those controllers have other addresses on the later side
 */
record Signs(boolean wroteAtOnce, boolean sameControllers, boolean otherAddresses, CommonPast commonPast) {
    enum CommonPast { SHOWN, EXCLUDED, UNKNOWN }

    Break.Kind kind() {
        if (!sameControllers) {
            return Break.Kind.SPLIT;
        }
        if (wroteAtOnce || otherAddresses) {
            return Break.Kind.CLONE;
        }
        return switch (commonPast) {
            case SHOWN -> Break.Kind.RESTORE;
            case EXCLUDED -> Break.Kind.WIPE;
            case UNKNOWN -> Break.Kind.RESTORE_OR_WIPE;
        };
    }
}
