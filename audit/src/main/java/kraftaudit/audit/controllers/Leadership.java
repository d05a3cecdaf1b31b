package kraftaudit.audit.controllers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.audit.answers.Leader;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.nodes.Term;

/**
 * A period in which one branch of the log had the same leader, or none. Times are in milliseconds since 1970.
 *
 * @param leader  empty if there was none, or the files do not name it
 * @param epoch   that of the leader, or else of the last one
 * @param stalled whether the quorum is known to have had no working leader
 */
public record Leadership(long from, long until, OptionalInt leader, int epoch, boolean stalled) {
    /** A leader counts from its election to its last record, because nothing shows that it led any longer. */
    static List<Leadership> of(CaptureHistory cluster, Branch branch) throws IOException {
        Map<Integer, Term> terms = new HashMap<>();
        Term.of(cluster, branch).forEach(term -> terms.put(term.epoch(), term));
        Map<Integer, Leader> leaders = Leader.all(cluster, branch);
        LogClock clock = new LogClock(cluster, branch);
        List<Leadership> all = new ArrayList<>();
        for (EpochRange range : branch.held().ranges()) {
            long from = clock.timeAt(range.baseOffset());
            long until = clock.timeAt(range.endOffset() - 1);
            if (!Controllers.isTime(from) || !Controllers.isTime(until) || until < from) {
                continue;
            }
            if (!all.isEmpty()) {
                Leadership previous = all.get(all.size() - 1);
                Optional<Term> ended = Optional.ofNullable(terms.get(previous.epoch)).filter(one -> one.last() == previous.until);
                previous.pauseUntil(from, ended).ifPresent(all::add);
            }
            Leader leader = leaders.get(range.epoch());
            OptionalInt id = leader == null ? OptionalInt.empty() : OptionalInt.of(leader.id());
            all.add(new Leadership(from, until, id, range.epoch(), false));
        }
        return all;
    }

    Leadership between(long first, long last) {
        return new Leadership(first, last, leader, epoch, stalled);
    }

    private Optional<Leadership> pauseUntil(long next, Optional<Term> term) {
        if (next <= until || term.filter(Term::wasHandedOver).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new Leadership(until, next, OptionalInt.empty(), epoch, term.filter(Term::brokeOff).isPresent()));
    }
}
