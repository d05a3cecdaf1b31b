package kraftaudit.replay.account.nodes;

/** What has ended an error in a text log. */
public enum Remedy {
    /** The node at the other end has started again. */
    PEER_STARTED,
    BROKER_UNFENCED,
    NEW_LEADER,
    ISR_CHANGED,
    CREDENTIAL_STORED,
    /** The node has started again, with another address for the controller. */
    ADDRESS_CORRECTED
}
