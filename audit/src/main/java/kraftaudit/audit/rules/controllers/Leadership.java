package kraftaudit.audit.rules.controllers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;

/**
 * A period in which one branch of the log had the same leader, or none. Times are in milliseconds since 1970.
 *
 * @param leader  empty if there was none, or the files do not name it
 * @param epoch   that of the leader, or else of the last one
 * @param stalled whether the quorum is known to have had no working leader
 */
public record Leadership(long from, long until, OptionalInt leader, int epoch, boolean stalled) {
    /** A leader counts from its election to its last record, because nothing shows that it led any longer. */
    static List<Leadership> of(Analysis analysis, Branch branch) throws IOException {
        CaptureHistory cluster = analysis.cluster();
        Map<Integer, Term> terms = new HashMap<>();
        Term.of(cluster, branch).forEach(term -> terms.put(term.epoch(), term));
        Map<Integer, Leader> leaders = Leaders.all(analysis.quorum(), branch);
        LogClock clock = new LogClock(cluster, branch);
        Map<Integer, List<EpochSpan>> copied = cluster.conflict() ? Map.of()
            : cluster.copies().stream().flatMap(copy -> copy.epochs().stream()).collect(Collectors.groupingBy(EpochSpan::epoch));
        List<Leadership> all = new ArrayList<>();
        for (EpochRange range : branch.held().ranges()) {
            long from = clock.timeAt(range.baseOffset());
            long until = clock.timeAt(range.endOffset() - 1);
            if (!LogClock.isTime(from) || !LogClock.isTime(until) || until < from) {
                continue;
            }
            if (!all.isEmpty()) {
                Leadership previous = all.removeLast();
                Optional<Term> ended = Optional.ofNullable(terms.get(previous.epoch)).filter(one -> one.last() == previous.until);
                Leadership whole = ended.filter(Term::brokeOff).isPresent() ? previous : previous.withLostTail(copied, from);
                all.add(whole);
                whole.pauseUntil(from, ended).ifPresent(pause -> all.addAll(pause.unlessUndone(analysis)));
            }
            Leader leader = leaders.get(range.epoch());
            OptionalInt id = leader == null ? inEarlierLog(analysis, range, from) : OptionalInt.of(leader.id());
            all.add(new Leadership(from, until, id, range.epoch(), false));
        }
        return all;
    }

    /** A restored log can have lost an election that a copy from before the restore still has. */
    private static OptionalInt inEarlierLog(Analysis analysis, EpochRange range, long time) {
        CaptureHistory then = analysis.lineage().inUseAt(time).history();
        return then.main().filter(main -> main.held().epochAt(range.baseOffset()).equals(OptionalInt.of(range.epoch())))
            .flatMap(main -> Leaders.of(then, main, range.epoch())).stream().mapToInt(Leader::id).findFirst();
    }

    List<Leadership> dividedAt(long time) {
        return leader.isPresent() && from < time && time < until ? List.of(between(from, time), between(time, until))
            : List.of(this);
    }

    Leadership between(long first, long last) {
        return new Leadership(first, last, leader, epoch, stalled);
    }

    /** A restored log has no records of the time that was undone, but the quorum may have had a leader then. */
    private List<Leadership> unlessUndone(Analysis analysis) {
        boolean isUndone = analysis.lineage().breaks().stream().anyMatch(event -> event.kind() == Break.Kind.INTERLUDE
            ? event.during().overlaps(new Interval(from, until)) : event.kind().isSuccession() && event.time() == until);
        return isUndone ? LoggedTerms.within(this, analysis.textLogs()) : List.of(this);
    }

    /** Its last records can have been truncated by the next leader, and still be in an earlier copy. */
    private Leadership withLostTail(Map<Integer, List<EpochSpan>> byEpoch, long next) {
        return between(from, byEpoch.getOrDefault(epoch, List.of()).stream().mapToLong(EpochSpan::lastTimestamp)
            .filter(last -> last < next).reduce(until, Math::max));
    }

    private Optional<Leadership> pauseUntil(long next, Optional<Term> term) {
        if (next <= until || term.filter(Term::wasHandedOver).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new Leadership(until, next, OptionalInt.empty(), epoch, term.filter(Term::brokeOff).isPresent()));
    }
}
