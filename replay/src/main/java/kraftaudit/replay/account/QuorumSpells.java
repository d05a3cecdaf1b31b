package kraftaudit.replay.account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.VoterStep;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.faults.Faults;
import kraftaudit.replay.account.faults.Leadership;
import kraftaudit.replay.account.faults.RecordClock;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.LateCommits;
import kraftaudit.replay.quorum.timing.LateSpell;
import kraftaudit.replay.quorum.timing.SilentEnd;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.Stall;

/** Finds when the quorum committed nothing, committed late, or had no voter to spare. */
final class QuorumSpells {
    /** A new leader commits its first record within this time, unless its followers are behind. */
    private static final long FIRST_COMMIT_MS = 2_000;
    /** A leader whose kept records end this long before its lead did was ahead of its followers. */
    private static final long BACKLOG_MS = 10_000;
    private static final long SHORTEST_MS = 2_000;

    private final QuorumEvidence quorum;
    private final Leadership leadership;
    private final FaultIndex faults;
    private final RecordClock times;
    private final long filesEnd;
    private final boolean endsLeaderless;
    private final LoggedTerms logged;

    QuorumSpells(QuorumEvidence quorum, Leadership leadership, FaultIndex faults, RecordClock times, long filesEnd,
                 boolean endsLeaderless) {
        this.endsLeaderless = endsLeaderless;
        this.times = times;
        this.quorum = quorum;
        this.leadership = leadership;
        this.faults = faults;
        this.filesEnd = filesEnd;
        logged = new LoggedTerms(Faults.dated(quorum.textLogs()));
    }

    /** The times in which the bounds of the high watermark show that a leader's writes waited. */
    static List<QuorumSpell> waits(QuorumEvidence quorum) {
        Stream<QuorumSpell> stalls = Stalls.of(quorum).outages().stream().map(QuorumSpells::of);
        return Stream.concat(stalls, LateCommits.of(quorum).all().stream().map(QuorumSpells::of)).toList();
    }

    private static QuorumSpell of(Stall stall) {
        long time = stall.record().timestamp();
        Evidence record = Evidence.proven(stall.record().offset());
        Span span = new Span(new When(time - Leadership.PATIENCE_MS, time),
            stall.isOngoing() ? Optional.empty() : Optional.of(new When(stall.until(), stall.until() + Leadership.PATIENCE_MS)));
        return new QuorumSpell(QuorumSpell.State.NO_COMMITS, span, record.by(Inference.COUNTED_VOTERS),
            Optional.of(new VoterStep(time, List.copyOf(stall.before().ids()), List.copyOf(stall.after().ids()), record)));
    }

    private static QuorumSpell of(LateSpell late) {
        When from = new When(late.time().from() - Leadership.PATIENCE_MS, late.time().from() + FIRST_COMMIT_MS);
        Evidence evidence = Evidence.proven(late.offset()).by(Inference.LONG_WAITS);
        return late.isOngoing() ? new QuorumSpell(QuorumSpell.State.NO_COMMITS, Span.since(from), evidence)
            : new QuorumSpell(QuorumSpell.State.LATE_COMMITS,
                Span.of(from, new When(late.time().until() - FIRST_COMMIT_MS, late.time().until() + Leadership.PATIENCE_MS)),
                evidence);
    }

    List<QuorumSpell> all(List<QuorumSpell> waits, Recorded recorded) {
        List<QuorumSpell> all = new ArrayList<>(waits);
        leadership.terms().forEach(term -> addEnd(term, all));
        recorded.episodes(Episode.Type.NO_QUORUM_LEADER).stream().filter(silence -> !silence.lasts())
            .forEach(silence -> besideTerms(silence).ifPresent(all::add));
        Margins margins = new Margins(leadership, faults.all());
        margins.withoutMajority().stream().filter(spell -> spell.span().atLeast(filesEnd) >= SHORTEST_MS).forEach(all::add);
        List<QuorumSpell> stops = margins.explained(joined(all, QuorumSpell.State.NO_COMMITS));
        return Stream.of(stops, joined(all, QuorumSpell.State.LATE_COMMITS), margins.noneToSpare())
            .flatMap(List::stream).sorted(Comparator.comparingLong(spell -> spell.span().from().latest())).toList();
    }

    /**
     * A pause in the log that the end of no term accounts for. An idle leader of an old release writes nothing, and then only new
     * processes show that the quorum was down. And once retention has deleted the first election, its leader has no term.
     */
    private Optional<QuorumSpell> besideTerms(Episode silence) {
        long began = silence.began().time();
        long elected = silence.ended().orElseThrow().time();
        boolean wasIdle = silence.amount() > 0;
        if (!wasIdle && (leadership.at(began).isPresent() || quorum.lacksRecordsOf(began + 1))) {
            return Optional.empty();
        }
        return Optional.of(new QuorumSpell(QuorumSpell.State.NO_COMMITS,
            Span.of(new When(wasIdle ? began : began - Leadership.PATIENCE_MS, elected), firstCommit(elected)),
            Evidence.proven(silence.from().offset()).by(wasIdle ? Inference.NEW_PROCESS : Inference.NO_RECORDS)));
    }

    private void addEnd(Term term, List<QuorumSpell> all) {
        boolean isIdle = logged.committedNothing(term);
        if (!term.brokeOff() && !endsLog(term) && !(isIdle && term.successor().isPresent())
            || quorum.lacksRecordsOf(term.last() + 1)) {
            return;
        }
        long next = term.successor().orElse(filesEnd);
        Evidence evidence =
            logged.lineOfEnd(term).map(Evidence::logged).orElseGet(() -> lastRecord(term).by(Inference.NO_RECORDS));
        long gone = Math.min(next, Math.min(leaderGone(term, next), followersGone(term, next)));
        // No voter has a later record, although they were copied long after this one.
        long over = endsLeaderless && gone == filesEnd ? term.last() + Leadership.PATIENCE_MS : gone;
        // Its last kept record only dates the end of its commits if its followers had kept up.
        boolean hadBacklog = over < next && over - term.last() > BACKLOG_MS && isShownToLeadUntil(term, over);
        When from = isIdle ? When.at(term.elected())
            : new When((hadBacklog ? over : Math.min(over, term.last())) - Leadership.PATIENCE_MS, over);
        // A leader that steps down logs its high watermark, and it has not committed what it wrote from there on.
        OptionalLong waiting =
            logged.lastHighWatermark(term).stream().flatMap(offset -> times.timeIn(term.epoch(), offset).stream())
                .filter(written -> written < from.earliest()).findFirst();
        Optional<When> until = term.successor().stream().filter(elected -> !isIdle || showsCommit(elected))
            .mapToObj(this::firstCommit).findFirst();
        if (waiting.isPresent()) {
            all.add(new QuorumSpell(QuorumSpell.State.NO_COMMITS,
                new Span(new When(waiting.getAsLong() - FIRST_COMMIT_MS, over), until), evidence));
            return;
        }
        if (hadBacklog && !isIdle) {
            all.add(new QuorumSpell(QuorumSpell.State.LATE_COMMITS, Span.of(When.by(term.last()), from),
                evidence.by(Inference.LONG_WAITS)));
        }
        all.add(new QuorumSpell(QuorumSpell.State.NO_COMMITS, new Span(atFault(from, term), until), evidence));
    }

    /** Whether it is the last term, and the files go on well beyond it. */
    private boolean endsLog(Term term) {
        return leadership.at(When.NEVER).orElseThrow() == term
            && (endsLeaderless || SilentEnd.shownUntil(quorum) - term.last() > Leadership.PATIENCE_MS
                || logged.isLastLeader(term) && filesEnd - logged.left(term.leader(), term.epoch()) > Leadership.PATIENCE_MS);
    }

    /** After a leader that committed nothing, the mere election of the last one does not show that the quorum works again. */
    private boolean showsCommit(long elected) {
        Term last = leadership.at(When.NEVER).orElseThrow();
        return elected < last.elected() || logged.firstCommit(last).isPresent() || last.last() - elected > Leadership.PATIENCE_MS;
    }

    /** The leader's own fault dates the end of its commits better than the timeouts that followed it. */
    private When atFault(When from, Term term) {
        return faults.last(term.leader(), new Interval(from.earliest(), from.latest())).map(fault -> fault.span().from())
            .filter(began -> began.overlaps(from) && began.latest() >= term.last() - FIRST_COMMIT_MS
                && began.earliest() <= term.last() + FIRST_COMMIT_MS)
            .map(began -> from.notBefore(began.earliest() - FIRST_COMMIT_MS / 2)).orElse(from);
    }

    private Evidence lastRecord(Term term) {
        return Evidence.proven(quorum.cluster().main().orElseThrow().held().endOfEpoch(term.epoch(), Long.MAX_VALUE - 1) - 1);
    }

    private When firstCommit(long elected) {
        long byLog = leadership.at(elected).flatMap(logged::firstCommit).orElse(elected);
        return new When(elected, Math.max(elected + FIRST_COMMIT_MS, byLog));
    }

    private long leaderGone(Term term, long next) {
        return Math.min(logged.left(term.leader(), term.epoch()), away(term.leader(), term, next));
    }

    /** When so many followers had left it, or failed, that the others were no majority. */
    private long followersGone(Term term, long next) {
        List<Integer> voters = leadership.votersAt(term.last());
        long[] gone = voters.stream().filter(node -> node != term.leader())
            .mapToLong(node -> Math.min(logged.left(node, term.epoch()), away(node, term, next))).sorted().toArray();
        long changed = leadership.changes(new Interval(term.elected(), term.last())).stream().mapToLong(VoterStep::time).max()
            .orElse(When.LONG_AGO);
        int spare = voters.size() - (voters.size() / 2 + 1);
        return spare >= 0 && spare < gone.length ? Math.max(gone[spare], Math.max(changed, term.last() - Leadership.PATIENCE_MS))
            : When.NEVER;
    }

    private long away(int node, Term term, long next) {
        return faults.during(new Interval(term.last(), next))
            .filter(fault -> fault.isOf(node) && fault.takesVote() && Margins.isDated(fault))
            .filter(fault -> !fault.states().contains(NodeState.SLOW_DISK) && fault.span().end().earliest() >= term.last())
            .mapToLong(fault -> fault.span().from().latest()).findFirst().orElse(When.NEVER);
    }

    /** A follower leaves a leader that does not answer within seconds, unless it is frozen itself. */
    private boolean isShownToLeadUntil(Term term, long over) {
        return leadership.votersAt(term.last()).stream().filter(node -> node != term.leader())
            .filter(node -> faults.last(node, new Interval(term.last(), over - Leadership.PATIENCE_MS)).filter(Fault::isDown)
                .isEmpty())
            .mapToLong(node -> logged.left(node, term.epoch()))
            .anyMatch(left -> When.isKnown(left) && left >= over - BACKLOG_MS / 2);
    }

    /** Several sources can show one spell, and one can follow another without a commit in between. */
    private static List<QuorumSpell> joined(List<QuorumSpell> all, QuorumSpell.State state) {
        List<QuorumSpell> joined = new ArrayList<>();
        for (QuorumSpell next : all.stream().filter(spell -> spell.state() == state)
            .sorted(Comparator.comparingLong(spell -> spell.span().from().latest())).toList()) {
            long reach = joined.isEmpty() ? When.LONG_AGO : state == QuorumSpell.State.NO_COMMITS
                ? joined.getLast().span().end().earliest() : joined.getLast().span().end().latest();
            if (next.span().from().latest() > reach) {
                joined.add(next);
                continue;
            }
            QuorumSpell first = joined.removeLast();
            When from = first.span().from();
            boolean isSameStart = next.span().from().earliest() <= from.latest();
            Optional<VoterStep> stalled = first.stalled().or(() -> next.stalled().filter(_ -> isSameStart));
            joined.add(new QuorumSpell(state,
                first.span().with(next.span()).beginning(isSameStart ? from.notBefore(next.span().from().earliest()) : from),
                first.evidence(), stalled));
        }
        return joined;
    }
}
