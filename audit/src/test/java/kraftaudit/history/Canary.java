package kraftaudit.history;

/** Faults that are planted to show that the judges can fail. */
enum Canary {
    NONE,
    /** The naive calculation does not cap min ISR at the number of replicas. */
    MIN_ISR_NOT_CAPPED,
    /** The naive calculation ignores the leader's own min ISR. */
    NO_VALUE_OF_LEADER,
    /** The checkpoints hold the state of the log's end, so that values from the future are filled in. */
    CHECKPOINT_OF_THE_FUTURE,
    /** The judge is told that everything was examined. */
    COVERAGE_OVERSTATED
}
