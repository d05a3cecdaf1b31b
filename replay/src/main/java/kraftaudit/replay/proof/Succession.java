package kraftaudit.replay.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.VoterSet;

/**
 * Finds the logs of a stopped quorum that can win an election, either the next one or a later one. Later elections matter:
 * followers truncate their logs to what they share with a winner, and can stop before they have fetched the winner's records.
 * With a shorter log, a voter votes for candidates that it refused before, and uses the voter set that it had at that point.
 * Take these logs:
 *
 * <pre>
 *          offset 10   11
 * 1, 2     epoch 1    epoch 4
 * 3        epoch 1    epoch 3
 * 4        epoch 2
 * 5
 * </pre>
 *
 * Only 1, 2 and 3 can win the next election, and all of them hold offset 10 of epoch 1. But once 3 has won, and 1 and 2 have
 * truncated to 11, node 4 can win with their votes, and offset 10 of epoch 1 is lost.
 *
 * <p>While the voters change, a follower can also stop after it has fetched a part of its leader's log. It then uses the
 * voter set in that part.
 *
 * <p>The search combines every voter with every log that it can end up with, independently of the others. That is more than
 * can really happen, so whatever all winners share is safe.
 */
final class Succession {
    /** The search gives up after this many logs. A quorum that needs more is broken beyond analysis. */
    private static final int LIMIT = 400;

    /** A voter and the only copy of its log. */
    record Elector(Voter voter, CopyHistory copy) {
    }

    /** A voter that holds the log of some copy up to an exclusive end, which is in {@code lastEpoch}. */
    record Standing(Elector elector, CopyHistory log, long end, int lastEpoch) {
        boolean ahead(Standing other) {
            return lastEpoch > other.lastEpoch || lastEpoch == other.lastEpoch && end > other.end;
        }

        /** Written out, to compare the numbers before the logs. */
        @Override
        public boolean equals(Object other) {
            return this == other || other instanceof Standing that && end == that.end && lastEpoch == that.lastEpoch
                && elector.voter().id() == that.elector.voter().id() && elector.equals(that.elector) && log.equals(that.log);
        }

        @Override
        public int hashCode() {
            return Long.hashCode(end);
        }
    }

    private final Quorum quorum;
    private final List<Elector> electors;
    private final long firmEnd;
    private final boolean changing;
    private final List<Standing> possible = new ArrayList<>();
    private final List<Standing> winners = new ArrayList<>();
    /** For each winner, the part of its log that a voter without a copy has if it wins instead. */
    private final List<Standing> unseen = new ArrayList<>();

    private Succession(Quorum quorum, List<Elector> electors, long firmEnd) {
        this.quorum = quorum;
        this.electors = electors;
        this.firmEnd = firmEnd;
        this.changing = electors.stream().anyMatch(
            e -> e.copy().state().voters().steps().stream().anyMatch(step -> step.offset() >= firmEnd));
    }

    /**
     * @param electors every voter that can be a candidate or vote, once each
     * @param firmEnd  what is known to be committed on the branch; nobody wins without it
     * @return the logs that can win; empty if a voter set, or the log of one of its voters, is unknown
     */
    static List<Standing> winners(Quorum quorum, List<Elector> electors, long firmEnd) {
        Succession succession = new Succession(quorum, electors, firmEnd);
        electors.forEach(elector -> succession.possible.add(whole(elector)));
        return succession.settle() ? Stream.concat(succession.winners.stream(), succession.unseen.stream()).toList() : List.of();
    }

    /**
     * The log with which the node starts again. If a checkpoint is ahead of the log, Kafka empties the log and continues at
     * the checkpoint.
     */
    static Standing whole(Elector elector) {
        HeldOffsets held = elector.copy().held();
        Standing log = new Standing(elector, elector.copy(), held.endOffset(), held.lastEpoch().orElse(-1));
        return elector.copy().checkpoints().stream().filter(CheckpointFacts::usable)
            .map(c -> new Standing(elector, elector.copy(), c.id().endOffset(), c.id().epoch()))
            .reduce(log, (best, next) -> next.ahead(best) ? next : best);
    }

    /**
     * Collects winners, and the logs that followers can have afterwards, until there are no new ones. False if something is
     * unknown.
     */
    private boolean settle() {
        boolean more = true;
        while (more) {
            more = false;
            // A newly shortened log can let an earlier candidate win too, so all candidates are tried again.
            for (Standing candidate : List.copyOf(possible)) {
                if (winners.contains(candidate) || Math.min(candidate.end(), quorum.leaves(candidate.log())) < firmEnd) {
                    continue;
                }
                Optional<VoterSet> set = quorum.votersBelow(candidate.log(), candidate.end());
                if (set.isEmpty() || !set.get().voters().stream().allMatch(this::known) || possible.size() > LIMIT) {
                    return false;
                }
                if (wins(candidate, set.get())) {
                    winners.add(candidate);
                    possible.stream().filter(other -> other.elector() != candidate.elector()).toList()
                        .forEach(other -> follow(other, candidate));
                    more = true;
                }
            }
            more |= addUnseenWinners();
        }
        return true;
    }

    /** Lets everybody follow an {@link UnseenVoter}, if one can win. Returns whether that is new. */
    private boolean addUnseenWinners() {
        if (winners.stream()
            .noneMatch(w -> UnseenVoter.canWin(quorum, quorum.votersBelow(w.log(), w.end()).orElseThrow(), possible))) {
            return false;
        }
        int before = unseen.size();
        for (Standing winner : winners.subList(before, winners.size())) {
            Standing least = UnseenVoter.leastLog(winner, firmEnd);
            unseen.add(least);
            List.copyOf(possible).forEach(other -> follow(other, least));
        }
        return unseen.size() > before;
    }

    private boolean known(Voter voter) {
        return electors.stream().anyMatch(e -> e.voter().sameVoter(voter));
    }

    private boolean wins(Standing candidate, VoterSet set) {
        long granting = set.voters().stream().filter(voter -> possible.stream()
            .anyMatch(log -> log.elector().voter().sameVoter(voter) && !log.ahead(candidate))).count();
        return set.voters().stream().anyMatch(candidate.elector().voter()::sameVoter) && granting >= set.majority();
    }

    /**
     * Adds the logs that a voter can have if it follows a winner and stops before it has fetched everything. A follower that
     * is behind the winner's log start fetches a checkpoint. If the files do not show at which offset the two logs diverge, it
     * can be any offset after the last record that they certainly share.
     */
    private void follow(Standing follower, Standing winner) {
        HeldOffsets log = follower.log().held();
        HeldOffsets theirs = winner.log().held();
        boolean lagging = theirs.isEmpty() || log.isEmpty() || log.lastEpoch().getAsInt() < theirs.ranges().get(0).epoch();
        long both = Math.min(follower.end(), winner.end());
        if (follower.log() == winner.log()) {
            truncate(follower, winner, both);
            return;
        }
        if (!log.overlaps(theirs).isEmpty()) {
            truncate(follower, winner, Math.min(both,
                log.divergence(theirs).orElse(Math.min(log.endOffset(), theirs.endOffset()))));
        }
        if (!lagging) {
            truncate(follower, winner, Math.min(both, log.sharedEnd(theirs)));
        }
    }

    private void truncate(Standing follower, Standing winner, long end) {
        if (end < follower.end()) {
            add(follower.elector(), follower.log(), end);
        }
        if (changing) {
            // Stop before and after each batch with voters, and where other logs end, because their votes decide.
            TreeSet<Long> stops = new TreeSet<>();
            winner.log().state().voters().steps().stream().filter(step -> step.offset() >= firmEnd)
                .forEach(step -> stops.add(step.offset() + 1));
            winner.log().state().events().only(Event.Voters.class).filter(record -> record.at().offset() >= firmEnd)
                .forEach(record -> stops.add(record.at().baseOffset()));
            possible.forEach(log -> stops.add(log.end()));
            stops.subSet(end, false, winner.end(), false).forEach(stop -> add(follower.elector(), winner.log(), stop));
        }
    }

    private void add(Elector elector, CopyHistory log, long end) {
        int lastEpoch = log.held().epochAt(end - 1).orElse(-1);
        if (possible.stream().noneMatch(s -> s.elector() == elector && s.end() == end && s.lastEpoch() == lastEpoch)) {
            possible.add(new Standing(elector, log, end, lastEpoch));
        }
    }
}
