package kraftaudit.replay.account.faults;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Sighting;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.NodeLog;

/** Turns a {@link Suspect} into a {@link Fault}: each piece of evidence takes states from its set, and time from its ends. */
final class Narrowing {
    private static final long MOMENT_MS = 1_000;
    /** A leader that is cut off resigns first, and only then calls anybody. */
    private static final long LEADER_COMPLAINS_MS = 10_000;
    /** From Kafka 3.7 on, which is Confluent's 7.7, a leader that is cut off resigns by itself. */
    private static final Pattern NEVER_RESIGNS = Pattern.compile("[37]\\.[0-6]\\..*");

    private final Leadership leadership;
    private final Signs signs;
    private final Map<Integer, List<LoggedSilences>> logs;
    private final Map<Integer, Sighting> sightings;
    private final Optional<RecordedTraces> records;
    private final long filesEnd;

    Narrowing(Leadership leadership, Signs signs, List<LoggedSilences> logs, Map<Integer, Sighting> sightings,
              Optional<RecordedTraces> records, long filesEnd) {
        this.leadership = leadership;
        this.signs = signs;
        this.logs = logs.stream().collect(Collectors.groupingBy(log -> log.log().nodeId().getAsInt()));
        this.sightings = sightings;
        this.records = records;
        this.filesEnd = filesEnd;
    }

    Fault of(Suspect suspect) {
        return suspect.known.map(known -> dated(known, suspect)).orElseGet(() -> blamed(suspect));
    }

    /** The others date a fault that the node's own files only place between two of its signs of life. */
    private Fault dated(Fault known, Suspect suspect) {
        int node = suspect.node();
        List<Silence> later = suspect.silences.stream()
            .filter(silence -> silence.span().from().latest() >= known.span().from().earliest()).toList();
        if (!known.isDown() || known.states().equals(Set.of(NodeState.STOPPED))) {
            return known;
        }
        When from = known.span().from();
        // If the others missed it only after it was certainly gone, they say nothing about the start.
        if (!later.isEmpty() && Suspect.start(later).overlaps(from)) {
            When missed = Suspect.start(later);
            from = from.notAfter(missed.latest()).notBefore(missed.earliest());
        }
        from = from.notBefore(signs.lastAlive(node, from.latest() - MOMENT_MS));
        Set<NodeState> states = EnumSet.copyOf(known.states());
        if (known.hasEnded() && known.reason().isEmpty()
            && suspect.silences.stream()
                .anyMatch(silence -> silence.sign() == Silence.Sign.TIMED_OUT && silence.peer() == node
                    && suspect.silences.stream()
                        .anyMatch(refusal -> refusal.sign() == Silence.Sign.REFUSED && refusal.peer() == node
                            && refusal.seen().first() > silence.seen().last())
                    && silence.seen().first() <= Suspect.start(later).latest())) {
            // Its ports stayed open for a while, so it can have been frozen before it was killed.
            states.add(NodeState.FROZEN);
        }
        Span span = known.span().beginning(from);
        if (isOnlyGoneAtEnd(known, later)) {
            states.addAll(Set.of(NodeState.FROZEN, NodeState.CUT_OFF, NodeState.SLOW));
            return new Fault(known.nodes(), states, known.reason(), reach(suspect, span), span, known.evidence(), known.back());
        }
        return new Fault(known.nodes(), states, known.reason(), known.reach(), span, known.evidence(), known.back());
    }

    /** That a node was down when it was copied does not say why it had fallen silent before. */
    private static boolean isOnlyGoneAtEnd(Fault known, List<Silence> silences) {
        return known.evidence().source() instanceof Evidence.Copy && known.mayBeOrderly() && !silences.isEmpty()
            && silences.stream().noneMatch(silence -> silence.sign() == Silence.Sign.REFUSED && known.isOf(silence.peer()));
    }

    private Fault blamed(Suspect suspect) {
        Span span = span(suspect);
        Set<NodeState> states = states(suspect, span);
        if (states.stream().allMatch(NodeState::isDown) && !mayBeNewProcess(suspect)) {
            span = whileDown(suspect.node(), span);
        }
        Silence first =
            suspect.silences.stream().min(Comparator.comparingLong(silence -> silence.span().from().latest())).orElseThrow();
        long end = span.end().latest();
        Optional<Evidence> back = suspect.silences.stream().filter(silence -> silence.span().end().latest() >= end)
            .flatMap(silence -> silence.back().stream()).findFirst();
        return new Fault(suspect.nodes, states, Optional.empty(), reach(suspect, span), span, first.evidence().by(suspect.rule),
            back);
    }

    private Span span(Suspect suspect) {
        int node = suspect.node();
        When from = Suspect.start(suspect.silences);
        Optional<When> until = Suspect.end(suspect.silences);
        if (suspect.on(Silence.Channel.QUORUM).findAny().isEmpty()) {
            return new Span(from, until);
        }
        if (suspect.nodes.size() > 1) {
            return new Span(from, until.or(() -> bothHeard(suspect)));
        }
        When since =
            mayBeNewProcess(suspect) ? from : from.notBefore(signs.lastHeard(node, from.latest() - MOMENT_MS) - MOMENT_MS);
        long earliest = until.map(When::earliest).orElseGet(
            () -> suspect.silences.stream().mapToLong(silence -> Math.min(filesEnd, silence.seen().last())).max().orElseThrow());
        long latest = Math.min(until.map(When::latest).orElse(When.NEVER),
            signs.nextHeard(node, earliest + MOMENT_MS).map(Map.Entry::getKey).orElse(When.NEVER));
        if (until.isEmpty() && !When.isKnown(latest)) {
            return Span.since(since);
        }
        return Span.of(since, lastComplaint(node, from.latest(), new When(earliest, latest)));
    }

    /** Two nodes that are both in touch with the quorum after their last failed call no longer need that link. */
    private Optional<When> bothHeard(Suspect link) {
        long last = link.silences.stream().mapToLong(silence -> silence.seen().last()).max().orElseThrow();
        boolean areHeard = link.on(Silence.Channel.REPLICATION).findAny().isEmpty()
            && link.nodes.stream().allMatch(node -> signs.nextHeard(node, last + MOMENT_MS).isPresent());
        return areHeard ? Optional.of(When.after(last - LoggedSilences.REPEATED_WITHIN_MS)) : Optional.empty();
    }

    /** The next process of a node can vote long before the session of the last one has expired. */
    private static boolean mayBeNewProcess(Suspect suspect) {
        return suspect.silences.stream()
            .anyMatch(silence -> silence.sign().isFencing() && silence.sign() != Silence.Sign.FENCED && !silence.span().lasts());
    }

    /** A node that is out of touch keeps logging that. So it was back soon after its last failed call. */
    private When lastComplaint(int node, long from, When until) {
        for (LoggedSilences own : logs.getOrDefault(node, List.of())) {
            long last = from;
            for (FailedCalls calls : own.calls(from, until.latest()).filter(one -> one.purpose() == FailedCalls.Purpose.QUORUM)
                .filter(FailedCalls::timedOut).sorted(Comparator.comparing(FailedCalls::first)).toList()) {
                boolean goesOn = calls.first().millis() - Math.max(last, until.earliest()) <= LoggedSilences.REPEATED_WITHIN_MS;
                last = goesOn ? Math.max(last, calls.last().millis()) : last;
            }
            long quiet = Math.max(last, until.earliest()) + LoggedSilences.REPEATED_WITHIN_MS;
            if (last > from && own.log().coverage().covers(Lines.QUORUM, last, last)) {
                return until.notBefore(last - LoggedSilences.REPEATED_WITHIN_MS).notAfter(quiet);
            }
        }
        return until;
    }

    /** A node that stands still or is gone leaves no sign of life. */
    private Span whileDown(int node, Span span) {
        When from = span.from().notBefore(signs.lastAlive(node, span.from().latest() - MOMENT_MS));
        long next = signs.nextAlive(node, Math.max(from.latest(), span.until().map(When::earliest).orElse(When.NEVER)));
        return new Span(from, span.until().map(until -> until.notAfter(next)));
    }

    private Set<NodeState> states(Suspect suspect, Span span) {
        Set<NodeState> states = EnumSet.of(NodeState.FROZEN, NodeState.CUT_OFF, NodeState.SLOW);
        if (suspect.nodes.size() > 1) {
            return states;
        }
        int node = suspect.node();
        if (!keptProcess(suspect, span)) {
            addEnds(suspect, span, states);
        }
        if (ranDuring(node, span)) {
            states.removeIf(NodeState::isDown);
            states.add(NodeState.CUT_OFF);
        } else if (loggedNothing(suspect) && states.stream().anyMatch(NodeState::isDown)) {
            states.removeIf(state -> !state.isDown());
        }
        return states;
    }

    private boolean keptProcess(Suspect suspect, Span span) {
        int node = suspect.node();
        return suspect.has(Silence.Sign.FENCED) || When.isKnown(span.end().latest()) && isSameProcess(node, span)
            || ranWhenCopied(node, span.from().latest()) && isLastProcess(node, span);
    }

    /** A process that is frozen or slow keeps its ports open. */
    private void addEnds(Suspect suspect, Span span, Set<NodeState> states) {
        boolean isRefused =
            suspect.silences.stream().anyMatch(one -> one.sign() == Silence.Sign.REFUSED && one.peer() == suspect.node());
        if (isRefused || suspect.on(Silence.Channel.QUORUM).findAny().isPresent()) {
            states.add(NodeState.DEAD);
            if (suspect.has(Silence.Sign.FENCED_OR_STOPPED) || mayHaveStopped(suspect, span, isRefused)) {
                states.add(NodeState.STOPPED);
            }
        }
        if (isRefused && !suspect.has(Silence.Sign.TIMED_OUT)) {
            states.removeAll(Set.of(NodeState.FROZEN, NodeState.SLOW));
        }
    }

    /** A broker that is stopped asks the controller first, unless that commits nothing. A controller just goes. */
    private boolean mayHaveStopped(Suspect suspect, Span span, boolean isRefused) {
        boolean isShown = logs.getOrDefault(suspect.node(), List.of()).stream()
            .anyMatch(own -> own.log().coverage().covers(Lines.LIFE, span.from().latest(), span.from().latest()));
        return !isShown && (suspect.has(Silence.Sign.FENCED_FOR_GOOD)
            ? !leadership.isSteady(span.from().earliest(), span.from().latest() + Leadership.PATIENCE_MS * 2)
                && !hadLed(suspect, span)
            : isRefused || suspect.has(Silence.Sign.COPY_ENDS));
    }

    /** A leader that is stopped hands over at once. */
    private boolean hadLed(Suspect suspect, Span span) {
        return leadership.at(span.from().earliest() + Leadership.PATIENCE_MS).filter(term -> term.leader() == suspect.node()
            && term.brokeOff() && term.successor().orElseThrow() - term.last() <= LEADER_COMPLAINS_MS).isPresent();
    }

    private boolean isSameProcess(int node, Span span) {
        return logs.getOrDefault(node, List.of()).stream().flatMap(own -> own.log().processes().stream()).anyMatch(
            process -> process.first().millis() < span.from().latest() && process.last().millis() > span.end().earliest());
    }

    private boolean isLastProcess(int node, Span span) {
        return logs.getOrDefault(node, List.of()).stream().flatMap(own -> own.log().current().stream())
            .anyMatch(process -> process.ending().isEmpty() && process.first().millis() < span.from().latest());
    }

    private boolean ranDuring(int node, Span span) {
        long from = span.from().latest() + MOMENT_MS;
        long until = Math.min(filesEnd + MOMENT_MS + 1, span.end().earliest()) - MOMENT_MS;
        return signs.nextAlive(node, from) < until || records.filter(all -> all.keptSession(node, from, until)).isPresent();
    }

    /** Whether its text log would have shown failed calls to the quorum, had it been running. */
    boolean loggedNothing(Suspect suspect) {
        int node = suspect.node();
        List<Silence> ofQuorum = suspect.on(Silence.Channel.QUORUM).toList();
        if (ofQuorum.isEmpty()) {
            return false;
        }
        long from = Suspect.start(ofQuorum).latest();
        long until = Suspect.end(ofQuorum).map(end -> end.earliest() - MOMENT_MS).orElse(filesEnd + 1);
        boolean led = leadership.at(from - MOMENT_MS).filter(term -> term.leader() == node).isPresent();
        return until - from >= (led ? LEADER_COMPLAINS_MS : LoggedSilences.REPEATED_WITHIN_MS)
            && signs.nextAlive(node, from + MOMENT_MS) >= until
            && logs.getOrDefault(node, List.of()).stream().anyMatch(own -> wouldShowCalls(own.log(), from)
                && !(led && own.log().release().filter(release -> !NEVER_RESIGNS.matcher(release).matches()).isEmpty()));
    }

    /** The coverage of a log ends with its last line. Only the notes of {@code collect} show that no later one was cut off. */
    private boolean wouldShowCalls(NodeLog log, long from) {
        long due = from + LoggedSilences.REPEATED_WITHIN_MS;
        return log.coverage().covers(Lines.CALLS, from, due)
            || log.last().millis() < due && coversEnd(log, Lines.CALLS) && ranWhenCopied(log.nodeId().getAsInt(), due);
    }

    static boolean coversEnd(NodeLog log, Lines lines) {
        return log.coverage().reaches(lines, log.last().millis() - LoggedSilences.REPEATED_WITHIN_MS);
    }

    private boolean ranWhenCopied(int node, long after) {
        Sighting seen = sightings.get(node);
        return seen != null && seen.process() == CopyNotes.Kafka.RUNNING && seen.noted() > after;
    }

    private Fault.Reach reach(Suspect suspect, Span span) {
        List<Silence> replication = suspect.on(Silence.Channel.REPLICATION).toList();
        List<Integer> voters = leadership.votersAt(span.from().latest());
        List<Integer> controllers = peers(suspect, suspect.on(Silence.Channel.QUORUM))
            .filter(id -> suspect.nodes.size() > 1 || voters.isEmpty() || voters.contains(id)).toList();
        return new Fault.Reach(controllers, peers(suspect, replication.stream()).toList(), replication.isEmpty()
            ? Optional.empty() : Optional.of(span.beginning(Suspect.start(replication).orLater(span.from()))));
    }

    private static Stream<Integer> peers(Suspect suspect, Stream<Silence> silences) {
        return silences
            .flatMap(silence -> suspect.nodes.size() > 1 ? suspect.nodes.stream() : Stream.of(silence.other(suspect.node())))
            .filter(id -> id >= 0).distinct().sorted();
    }
}
