package kraftaudit.replay.account.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Interval;

/** A node, or a pair of them, with the silences that it explains. It becomes a {@link Fault}. */
final class Suspect {
    /** Two nodes log one event this far apart, and go on failing for a moment after it. */
    static final long SLACK_MS = 3_000;

    final List<Integer> nodes;
    /** Empty if only the silences show it. */
    final Optional<Fault> known;
    final List<Silence> silences = new ArrayList<>();
    /** Why it is blamed for them. */
    final Inference rule;

    Suspect(Fault known) {
        nodes = known.nodes();
        this.known = Optional.of(known);
        rule = Inference.SHARED_NODE;
    }

    Suspect(List<Integer> nodes, List<Silence> silences, Inference rule) {
        this.nodes = nodes;
        this.rule = rule;
        this.silences.addAll(silences);
        known = Optional.empty();
    }

    int node() {
        return nodes.getFirst();
    }

    /** The time in which a silence of its node has to begin to be explained by it. */
    Interval reach() {
        Interval time =
            known.map(fault -> fault.states().contains(NodeState.SLOW_DISK) ? fault.span().core() : fault.span().possible())
                .orElseGet(() -> silences.stream().map(Silence::seen).reduce(Interval::with).orElseThrow());
        return new Interval(time.first() - SLACK_MS, time.last() + SLACK_MS);
    }

    boolean explains(Silence silence) {
        Interval began = new Interval(Math.max(silence.span().from().earliest(), silence.seen().first() - SLACK_MS),
            silence.span().from().latest());
        // A failed directory keeps nobody from answering.
        boolean fits = known.filter(fault -> fault.states().contains(NodeState.DIRECTORY_FAILED)).isEmpty()
            || silence.sign() == Silence.Sign.FELL_BEHIND;
        boolean wasThere = !silence.sign().isFencing() || known.isEmpty()
            || known.get().span().from().earliest() <= silence.span().from().latest() + SLACK_MS;
        // A log need not show when the next start finished, but a session that was lost after it began is another fault.
        boolean wasOver = silence.sign() == Silence.Sign.FENCED && known.filter(Fault::hasEnded)
            .filter(fault -> fault.span().end().earliest() < silence.span().from().earliest() - SLACK_MS).isPresent();
        return fits && wasThere && !wasOver && reach().overlaps(known.isPresent() ? began : silence.seen());
    }

    Stream<Silence> on(Silence.Channel channel) {
        return silences.stream().filter(silence -> silence.channel() == channel);
    }

    boolean has(Silence.Sign sign) {
        return silences.stream().anyMatch(silence -> silence.sign() == sign);
    }

    /** When some silences of one fault began: by the first of them, and after each link was last seen to work before that. */
    static When start(List<Silence> silences) {
        long latest = silences.stream().mapToLong(silence -> silence.span().from().latest()).min().orElseThrow();
        return new When(silences.stream().mapToLong(silence -> silence.span().from().earliest()).filter(time -> time <= latest)
            .max().orElseThrow(), latest);
    }

    /** When they ended: after the last of them, and by the time at which one link worked again after that. */
    static Optional<When> end(List<Silence> silences) {
        long earliest = silences.stream()
            .mapToLong(silence -> silence.span().lasts() ? silence.span().from().latest() : silence.span().end().earliest()).max()
            .orElseThrow();
        long latest = silences.stream().mapToLong(silence -> silence.span().end().latest()).filter(time -> time >= earliest).min()
            .orElse(When.NEVER);
        boolean lasts = !When.isKnown(latest) && silences.stream().anyMatch(silence -> silence.span().lasts());
        return lasts ? Optional.empty() : Optional.of(new When(earliest, latest));
    }
}
