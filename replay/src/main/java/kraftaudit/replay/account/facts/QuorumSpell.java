package kraftaudit.replay.account.facts;

import java.util.Optional;

/**
 * A time in which the quorum was in trouble.
 *
 * @param stalled the voter change that could not be committed, if there was one
 * @param lackedMajority whether too few voters worked. A quorum can also commit nothing while it elects a leader
 */
public record QuorumSpell(State state, Span span, Evidence evidence, Optional<VoterStep> stalled, boolean lackedMajority) {
    public enum State {
        NO_COMMITS,
        /** The leader kept writing, and its writes waited for seconds. */
        LATE_COMMITS,
        /** It worked, but one more failed voter would have stopped it. */
        NONE_TO_SPARE
    }

    public QuorumSpell(State state, Span span, Evidence evidence, Optional<VoterStep> stalled) {
        this(state, span, evidence, stalled, stalled.isPresent());
    }

    public QuorumSpell(State state, Span span, Evidence evidence) {
        this(state, span, evidence, Optional.empty());
    }

    public QuorumSpell during(Span other) {
        return new QuorumSpell(state, other, evidence, stalled, lackedMajority);
    }

    public QuorumSpell withoutMajority() {
        return new QuorumSpell(state, span, evidence, stalled, true);
    }

    /** Whether admin requests, fencings and ISR changes had to wait. */
    public boolean holdsUpWrites() {
        return state != State.NONE_TO_SPARE;
    }
}
