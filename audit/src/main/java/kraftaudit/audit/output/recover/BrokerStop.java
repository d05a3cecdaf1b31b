package kraftaudit.audit.output.recover;

/** Why a recovery stops all brokers before the new quorum starts. Without such a reason, they restart one at a time. */
enum BrokerStop {
    OTHER_HISTORY("a running broker would join the new quorum with another metadata log"),
    STRAY_FOLDERS("a running broker would create empty folders in place of its *-stray ones"),
    NEW_ADDRESSES("the brokers cannot find the new addresses without a restart, and the new quorum would take their partitions "
        + "from them while they still serve"),
    MAY_HAVE_STRAY_FOLDERS("a broker that has met a newly formatted controller would create empty folders in place of its "
        + "*-stray ones. If the brokers have kept running, copy the whole log directories of each, and repeat `recover` with "
        + "--running");

    private final String reason;

    BrokerStop(String reason) {
        this.reason = reason;
    }

    /** Sentences for a step that stops brokers which may be running. */
    String announcement() {
        return "If the brokers are running, this takes all partitions offline until they start again. It is needed because "
            + reason + ".";
    }
}
