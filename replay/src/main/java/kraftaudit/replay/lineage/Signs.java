package kraftaudit.replay.lineage;

/**
 * What two contradicting sides show about each other, and the one table that decides the kind of their break.
 *
 * @param sameControllers whether so many voters of one side took part in the other that the rest are no majority
 * @param otherAddresses  whether all those controllers have other addresses on the later side, and may be other machines
 * @param secondDisks     whether each copy of the earlier side lies beside a copy of the same node on the later side
 */
record Signs(Timing timing, boolean sameControllers, boolean otherAddresses, boolean secondDisks, CommonPast commonPast) {
    enum Timing {
        /** The later side wrote its first own record after the earlier one had ended. */
        IN_TURN,
        AT_ONCE,
        /** The later side stood still while the earlier one wrote, and was then brought back. */
        RECOVERED
    }
    enum CommonPast { SHOWN, EXCLUDED, UNKNOWN }

    Break.Kind kind() {
        boolean areOtherMachines = !sameControllers || otherAddresses;
        if (areOtherMachines && secondDisks && timing == Timing.IN_TURN && commonPast == CommonPast.EXCLUDED) {
            return Break.Kind.LEFTOVER;
        }
        if (!sameControllers) {
            return Break.Kind.SPLIT;
        }
        if (timing == Timing.RECOVERED) {
            return Break.Kind.INTERLUDE;
        }
        if (timing == Timing.AT_ONCE || otherAddresses) {
            return Break.Kind.CLONE;
        }
        return switch (commonPast) {
            case SHOWN -> Break.Kind.RESTORE;
            case EXCLUDED -> Break.Kind.WIPE;
            case UNKNOWN -> Break.Kind.RESTORE_OR_WIPE;
        };
    }
}
