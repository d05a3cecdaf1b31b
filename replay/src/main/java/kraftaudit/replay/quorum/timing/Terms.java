package kraftaudit.replay.quorum.timing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.settings.Release;
import kraftaudit.replay.Branch;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Term;
import kraftaudit.replay.quorum.watermark.Waits;
import kraftaudit.replay.quorum.watermark.Watermarks;
import kraftaudit.replay.traces.ControllerRegistration;

/** Finds the bounds that need no voter change: those of leaders that kept writing, and of their followers. */
final class Terms {
    /** The line of releases whose leaders resign without a majority. */
    private static final Release FIRST_THAT_RESIGNS = Release.parse("3.7").orElseThrow();
    /** The line of releases whose controllers time their writes, and its first metadata.version. */
    private static final Release FIRST_THAT_TIMES = Release.parse("4.0").orElseThrow();
    private static final int FIRST_LEVEL_THAT_TIMES = 22;

    /** A leader gathers writes for 25 ms by default, and is sometimes late. */
    private static final long LINGER_MS = 100;

    private final QuorumEvidence quorum;
    private final Branch branch;
    private final TimedEvidence evidence;
    private final RecordTimes records;
    private final Watermarks watermarks;
    /** Every term asks for these, and each takes a pass over all epochs. */
    private final Map<CopyHistory, Long> heldEnds = new IdentityHashMap<>();

    Terms(QuorumEvidence quorum, Branch branch, TimedEvidence evidence) {
        this.quorum = quorum;
        this.branch = branch;
        this.evidence = evidence;
        records = evidence.records();
        watermarks = Watermarks.of(quorum, branch);
    }

    /** One for each stretch of the log that has the same leader and the same voters. */
    List<Term> all() {
        List<Term> terms = new ArrayList<>();
        for (EpochRange range : branch.held().ranges()) {
            long first = Math.max(range.baseOffset(), branch.forkOffset().orElse(0));
            if (first < range.endOffset()) {
                addTerms(range, first, terms);
            }
        }
        return terms;
    }

    /** Goes back from the last voters of an epoch. The leader's timer keeps running through a change to several voters. */
    private void addTerms(EpochRange range, long first, List<Term> terms) {
        OptionalInt leader = evidence.leaderOf(OptionalInt.of(range.epoch()));
        FetchTimeout timeout = evidence.timeoutOf(leader);
        boolean resigns = resigns(leader, range.endOffset() - 1);
        long lastWatched = range.endOffset() - 1;
        for (long end = range.endOffset(); end > first;) {
            long from = Math.max(first, branch.state().voters().at(end - 1).offset());
            Optional<VoterSet> voters = votersAt(end);
            boolean isAlone = voters.filter(set -> set.voters().size() == 1).isPresent();
            if (isAlone && leader.stream().allMatch(voters.get()::hasId)) {
                // What the only voter writes together with a second one waits for that one.
                term(Term.Kind.ONLY_VOTER, voters.get(), from, Math.min(end, lastWatched), timeout).ifPresent(terms::add);
            } else if (!isAlone && voters.isPresent() && resigns) {
                term(Term.Kind.FETCHING, voters.get(), from, lastWatched, timeout).ifPresent(terms::add);
            } else {
                // The leader of a single voter never resigns, even if it has removed itself.
                lastWatched = from;
            }
            end = from;
        }
    }

    /** Empty if no copy has the times of these two records. */
    private Optional<Term> term(Term.Kind kind, VoterSet voters, long first, long last, FetchTimeout timeout) {
        OptionalLong began = records.at(first);
        OptionalLong lastWrite = records.at(last);
        if (began.isEmpty() || lastWrite.isEmpty()) {
            return Optional.empty();
        }
        int epoch = branch.held().epochAt(first).orElseThrow();
        boolean isAlone = kind == Term.Kind.ONLY_VOTER;
        return Optional.of(new Term(kind, first, heldByMajority(voters), began.getAsLong(), lastWrite.getAsLong(),
            isAlone ? Bounds.SLOWEST_FETCH_MS : Term.FETCH_TIMEOUTS_OF_LAG * timeout.likely(),
            isAlone ? Bounds.SLOWEST_FETCH_MS : Term.FETCH_TIMEOUTS_OF_LAG * timeout.millis(),
            isAlone ? new Waits(evidence.waits().logged(epoch)) : evidence.waits().possible(epoch)));
    }

    /**
     * One for each time that the text log of a leader covers. A wait is only logged when it ends, so a term reaches no further
     * than other evidence shows this leader to have committed while the log went on.
     *
     * @param others the bounds without these terms
     */
    List<Term> timed(Bounds others) {
        List<Term> terms = new ArrayList<>();
        for (EpochRange range : branch.held().ranges()) {
            OptionalLong began = records.at(range.baseOffset());
            OptionalLong lastWrite = records.at(range.endOffset() - 1);
            if (began.isPresent() && lastWrite.isPresent() && range.baseOffset() >= branch.forkOffset().orElse(0)) {
                evidence.waits().logOf(range.epoch()).covered(began.getAsLong(), lastWrite.getAsLong())
                    .forEach(covered -> timed(range, covered, lastWrite.getAsLong(), others).ifPresent(terms::add));
            }
        }
        return terms;
    }

    private Optional<Term> timed(EpochRange range, LoggedWaits.Covered covered, long lastWrite, Bounds others) {
        OptionalInt leader = evidence.leaderOf(OptionalInt.of(range.epoch()));
        long last = range.endOffset() - 1;
        if (covered.period() == 0 && levelAt(last) < FIRST_LEVEL_THAT_TIMES && !ran(FIRST_THAT_TIMES, leader, last)) {
            return Optional.empty();
        }
        long until = Math.min(covered.until(), lastWrite);
        long end = others.at(until, until, watermarks.logEnds()::orZero).atLeast();
        if (covered.until() == Bounds.END) {
            end = Math.max(end, Math.max(evidence.lastLoggedIn(range.epoch()), acknowledgedTo(leader, range)));
        }
        long threshold = evidence.loggedWaitOf(leader);
        // Only the controller's writes are timed, and it writes once the election's own records are committed.
        long active = others.firstAbove(range.baseOffset()).map(Bounds.AtLeast::time).orElse(Bounds.END);
        List<Waits.Wait> waits = new ArrayList<>(evidence.waits().logged(range.epoch()));
        records.electionOf(range.epoch()).ifPresent(elected -> waits.add(new Waits.Wait(elected, active)));
        return Optional.of(new Term(Term.Kind.TIMED, range.baseOffset(), Math.min(end, range.endOffset()), covered.from(),
            Math.min(covered.until(), lastWrite + threshold), threshold, threshold, new Waits(waits)));
    }

    /** The followers' copies only count if they are no later than that of the leader, and so than its text log. */
    private long acknowledgedTo(OptionalInt leader, EpochRange range) {
        long own = leader.stream().mapToObj(quorum.cluster().series()::of).flatMap(List::stream)
            .mapToLong(copy -> copy.held().sharedEnd(branch.held())).max().orElse(0);
        boolean isLast = range.endOffset() == branch.held().endOffset();
        return isLast && own == range.endOffset() ? acknowledgedAtEnd().map(Bounds.AtLeast::highWatermark).orElse(0L) : 0;
    }

    private Optional<VoterSet> votersAt(long highWatermark) {
        return watermarks.spanAt(highWatermark).flatMap(VoterSpan::voters).filter(set -> !set.voters().isEmpty());
    }

    /** The metadata.version shows the oldest release that a leader can have had, and its text log the actual one. */
    private boolean resigns(OptionalInt leader, long offset) {
        return levelAt(offset) >= ControllerRegistration.FIRST_LEVEL || branch.state().voters().at(offset).value().isPresent()
            || ran(FIRST_THAT_RESIGNS, leader, offset);
    }

    private int levelAt(long offset) {
        return branch.state().metadataVersion().at(offset).value().orElse(0);
    }

    private boolean ran(Release least, OptionalInt leader, long offset) {
        long time = records.at(offset).orElse(-1);
        return leader.stream().mapToObj(quorum.textLogs()::ofNode).flatMap(Collection::stream)
            .flatMap(log -> log.processes().stream()).filter(process -> process.first().millis() <= time)
            .max(Comparator.comparing(KafkaProcess::first)).flatMap(KafkaProcess::release).flatMap(Release::parse)
            .filter(release -> release.isAtLeast(least)).isPresent();
    }

    /** A voter that was not copied can have everything. */
    private long heldByMajority(VoterSet voters) {
        return voters.reachedByMajority(voter -> copiesOf(voter).mapToLong(copy -> heldEnds.computeIfAbsent(copy, this::heldEnd))
            .max().orElse(Long.MAX_VALUE)).orElse(0);
    }

    /** Retention can have left a copy with nothing but later records. */
    private long heldEnd(CopyHistory copy) {
        return copy.held().isEmpty() ? Long.MAX_VALUE : copy.held().divergence(branch.held()).orElse(copy.held().endOffset());
    }

    /**
     * What a majority had acknowledged to the last leader when it was copied. That leader counts its own log, and a follower has
     * reported what it got before its last fetch.
     */
    Optional<Bounds.AtLeast> acknowledgedAtEnd() {
        long logEnd = branch.held().endOffset();
        long openChange = watermarks.verdicts().firstUncommitted();
        return acknowledgedUpTo(logEnd).filter(bound -> bound.highWatermark() <= openChange)
            .or(() -> openChange < logEnd ? acknowledgedUpTo(openChange) : Optional.empty());
    }

    /**
     * @param end that of the log, or the offset of a change that is not committed. A follower that has this change does not
     *            count, because it may have fetched only under the new voters
     */
    private Optional<Bounds.AtLeast> acknowledgedUpTo(long end) {
        OptionalInt epoch = branch.held().lastEpoch();
        Optional<VoterSet> voters = votersAt(end);
        if (epoch.isEmpty() || voters.isEmpty() || !branch.held().epochAt(end - 1).equals(epoch)) {
            return Optional.empty();
        }
        OptionalInt leader = evidence.leaderOf(epoch);
        boolean isOnlyVoter = voters.get().voters().size() == 1 && leader.isEmpty();
        // What the leader wrote just before a change can have been flushed with it, and then counts among the new voters.
        long own = Math.min(end, records.at(end).stream()
            .map(change -> watermarks.logEnds().orZero(change - LINGER_MS)).findFirst().orElse(end));
        long acknowledged = voters.get().reachedByMajority(voter -> isOnlyVoter || leader.equals(OptionalInt.of(voter.id())) ? own
            : copiesOf(voter).filter(copy -> copy.held().sharedEnd(branch.held()) <= end)
                .mapToLong(copy -> beforeLastFetch(copy, epoch.getAsInt())).max().orElse(0)).orElse(0);
        // An earlier acknowledgement was counted among other voters, or for another leader.
        long first = Math.max(branch.held().atOrAbove(end - 1).baseOffset(), branch.state().voters().at(end - 1).offset());
        return acknowledged > first ? Optional.of(new Bounds.Reached(acknowledged, Bounds.END, Bounds.Basis.ACKNOWLEDGEMENTS))
            : Optional.empty();
    }

    /**
     * If the followers just failed, their leader has gone on until it resigned. One whose copy ends earlier than that can have
     * been slow, and have got more with its last fetch.
     */
    private long beforeLastFetch(CopyHistory follower, int epoch) {
        long held = follower.held().sharedEnd(branch.held());
        long slowFetch = Term.FETCH_TIMEOUTS_OF_LAG * evidence.waits().timeout(epoch);
        return records.at(held - 1, epoch).stream()
            .map(last -> last - (evidence.lastRecordOf(epoch) - last <= slowFetch ? Bounds.LONGEST_HEALTHY_WAIT_MS : slowFetch))
            .map(fetched -> Math.min(held - 1, watermarks.logEnds().orZero(fetched))).findFirst().orElse(0);
    }

    private Stream<CopyHistory> copiesOf(Voter voter) {
        return quorum.cluster().series().copiesOf(voter).stream();
    }
}
