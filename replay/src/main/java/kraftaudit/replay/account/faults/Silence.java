package kraftaudit.replay.account.faults;

import java.util.Optional;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Interval;

/**
 * Two nodes did not hear each other.
 *
 * @param node the one that called, was fenced or fell behind
 * @param peer the one that it needed; negative if that is unknown
 * @param seen the time that the trace itself spans
 * @param back what shows that it was over
 */
record Silence(int node, int peer, Channel channel, Sign sign, Span span, Interval seen, Evidence evidence,
               Optional<Evidence> back) {
    enum Channel { QUORUM, REPLICATION }

    enum Sign {
        REFUSED, TIMED_OUT,
        /** Its leader dropped it from an ISR, or wanted to. */
        FELL_BEHIND,
        /** It was fenced, and the same process came back. */
        FENCED,
        /** It was fenced, and came back as a new process or not at all. */
        FENCED_FOR_GOOD,
        /** The same, but an orderly stop leaves the same records if a broker leads no partition. */
        FENCED_OR_STOPPED,
        /** Its copy lacks what the leader wrote next. */
        COPY_ENDS;

        boolean isFencing() {
            return this == FENCED || this == FENCED_FOR_GOOD || this == FENCED_OR_STOPPED;
        }
    }

    /** The same, but it can have begun at any time until it was over. */
    Silence withOpenStart() {
        When from = new When(span.from().earliest(), Math.max(span.from().latest(), span.end().latest()));
        return new Silence(node, peer, channel, sign, new Span(from, span.until()), seen, evidence, back);
    }

    /** The same, but it can have begun at any time before it was noticed. */
    Silence noticedLate() {
        return new Silence(node, peer, channel, sign, span.beginning(When.by(span.from().latest())), seen, evidence, back);
    }

    boolean touches(int id) {
        return node == id || peer == id;
    }

    int other(int id) {
        return node == id ? peer : node;
    }
}
