package kraftaudit.audit.rules;

import java.util.stream.Stream;

/** What a rule is about. */
public enum Subject {
    /** The bytes of the metadata log, and the small files beside it. */
    FILES,
    /** The order and the content of metadata records. */
    RECORDS,
    CHECKPOINTS,
    CLUSTER_ID,
    /** Whether each leader was elected properly. */
    ELECTIONS,
    /** How often elections took place, and how long they took. */
    ELECTION_PACE,
    VOTERS,
    /** The ids and addresses within one list of voters. The next list can correct them. */
    VOTER_ENTRIES,
    /** Whether the copies agree on what was committed. */
    COPIES,
    /** Whether a metadata log belongs to the same history as the others. */
    LINEAGE,
    /** Whether the quorum works at the end. */
    WORKING_QUORUM,
    /** Whether the nodes kept running. */
    NODES,
    PARTITIONS,
    TEXT_LOGS,
    /** A node's own settings. Kafka names only the first mistake that it meets, which any of these rules can find. */
    SETTINGS,
    /** Whether a node can load its log directories. */
    DIRECTORIES,
    /** Anything else that a node needs in order to start and work. */
    NEXT_START;

    public boolean includes(RuleId rule) {
        return rule.meaning().subject() == this;
    }

    public Stream<RuleId> rules() {
        return Stream.of(RuleId.values()).filter(rule -> rule.meaning().subject() == this);
    }
}
