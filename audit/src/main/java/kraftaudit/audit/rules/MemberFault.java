package kraftaudit.audit.rules;

/** A fault among the quorum's members that makes other rules fail too. {@code MemberSymptoms} tests whether it is present. */
public enum MemberFault {
    /** Any fault beyond an absent voter. */
    ANY_FAULT,
    /** Such a fault, on the nodes of the finding. */
    FAULTY_NODE,
    /** The nodes of the finding are down, unreachable or faulty. */
    ABSENT_VOTER,
    SECOND_QUORUM,
    FOREIGN_LEADER,
    /** A node has another cluster id, and is formatted again. */
    OTHER_CLUSTER_ID,
    /** The only logs that diverge are those of two machines with the same node id. */
    DIVERGED_DUPLICATES,
    /** The same, or the quorum went on without records that a stopped voter still has. */
    LOST_BRANCH,
    CLONED_DISK,
    /** A node of the finding runs on two machines. */
    DUPLICATE_NODE,
    LOST_MAJORITY
}
