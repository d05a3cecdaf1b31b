package kraftaudit.replay.account.nodes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.replay.plan.crash.Liveness;

/**
 * Whether the quorum can have a leader at the end of the capture.
 *
 * @param voters      node ids of the last voters; empty if they are unknown
 * @param down        voters that are down, or show signs of it
 * @param campaigning voters that know no leader, in an epoch above that of every record
 * @param forgetful   voters whose disk has no metadata log, or an older one than they had: they can vote against what they once
 *                    acknowledged
 * @param epoch       the highest epoch in a quorum-state of those
 * @param lastEpoch   the epoch of the last record; 0 if there is none
 * @param silent      voters that are gone, or whose logs end just when another began a long campaign that they never heard of
 * @param shortTerms  the leaders that were elected last, one after the other, and each lost the lead at once
 */
public record QuorumAtEnd(List<Integer> voters, List<Integer> down, List<Integer> campaigning, List<Integer> forgetful, int epoch,
                          int lastEpoch, List<Integer> silent, List<Term> shortTerms) {
    /** Most elections succeed within three attempts. */
    private static final int LONG_CAMPAIGN = 4;
    /** Terms that are further apart are not one struggle. */
    private static final long NEXT_TERM_MS = 5 * 60_000;
    private static final long RESIGNS_AFTER_MS = 3_000;

    /**
     * The quorum-state of one copy.
     *
     * @param lastRecord the time at which its metadata log ends
     */
    public record Ballot(int node, int epoch, boolean hasLeader, long lastRecord) {
    }

    /**
     * What is known about one voter.
     *
     * @param stoppedFollowing whether its log ends long before the others, and not because it was copied early
     * @param hasNoLog         whether its log directories are here, without the metadata log that the quorum has written
     * @param isGone           whether its history shows that it has failed, whatever its log directories show
     */
    public record Voter(int id, Liveness liveness, boolean stoppedFollowing, boolean hasNoLog, boolean isGone) {
        /** Ending with a crash is a reason for caution, but no sign of its own. */
        boolean isDown() {
            return liveness.isKnownDown() || liveness == Liveness.LOST_TAIL || stoppedFollowing && liveness != Liveness.RUNNING;
        }

        boolean isForgetful() {
            return hasNoLog || liveness == Liveness.OLDER_DISK;
        }
    }

    /** A quorum that a recovery has just set up. */
    public static QuorumAtEnd recovered(List<Integer> voters) {
        return new QuorumAtEnd(voters, List.of(), List.of(), List.of(), 0, 0, List.of(), List.of());
    }

    /**
     * @param ballots those of observers too
     * @param terms   those of all branches
     */
    public static QuorumAtEnd of(List<Voter> voters, List<Ballot> ballots, List<Term> terms, int lastEpoch) {
        List<Integer> ids = ids(voters, voter -> true);
        int ledEpoch = ballots.stream().filter(Ballot::hasLeader).mapToInt(Ballot::epoch).max().orElse(0);
        List<Ballot> open = ballots.stream()
            .filter(ballot -> ids.contains(ballot.node()) && ballot.epoch() > Math.max(lastEpoch, ledEpoch)).toList();
        List<Ballot> lonely = open.stream().filter(ballot -> ballot.epoch() - (long) lastEpoch >= LONG_CAMPAIGN).toList();
        // If an idle leader writes nothing, the others may as well be running without the candidate.
        boolean paced = terms.stream().anyMatch(Term::paced);
        Predicate<Voter> missedCampaign = voter -> paced && voter.liveness() != Liveness.RUNNING && ballots.stream()
            .anyMatch(ballot -> ballot.node() == voter.id() && ballot.epoch() <= lastEpoch && endsWithAny(ballot, lonely));
        List<Integer> silent = ids(voters, missedCampaign.or(voter -> voter.isGone() && !voter.isDown()));
        return new QuorumAtEnd(ids, ids(voters, Voter::isDown), open.stream().map(Ballot::node).distinct().sorted().toList(),
            ids(voters, Voter::isForgetful), open.stream().mapToInt(Ballot::epoch).max().orElse(lastEpoch), lastEpoch, silent,
            shortTerms(terms));
    }

    /** A leader whose followers are gone writes on until it resigns. */
    private static boolean endsWithAny(Ballot ballot, List<Ballot> others) {
        return others.stream().mapToLong(other -> other.lastRecord() - ballot.lastRecord())
            .anyMatch(later -> later >= -NodeStates.SAME_MOMENT_MS && later <= NodeStates.SAME_MOMENT_MS + RESIGNS_AFTER_MS);
    }

    private static List<Term> shortTerms(List<Term> terms) {
        SortedMap<Integer, Term> latestFirst = new TreeMap<>(Comparator.reverseOrder());
        terms.forEach(term -> latestFirst.merge(term.epoch(), term, (one, other) -> one.last() >= other.last() ? one : other));
        List<Term> found = new ArrayList<>();
        for (Term term : latestFirst.values()) {
            boolean follows = found.isEmpty() || found.get(0).elected() - term.last() <= NEXT_TERM_MS;
            if (!follows || !term.isShort()) {
                break;
            }
            found.add(0, term);
        }
        return List.copyOf(found);
    }

    private static List<Integer> ids(List<Voter> voters, Predicate<Voter> wanted) {
        return voters.stream().filter(wanted).map(Voter::id).toList();
    }

    /** Whether a majority remains without some nodes. It does if the voters are unknown. */
    public boolean worksWithout(Collection<Integer> nodes) {
        return voters.isEmpty() || voters.stream().filter(id -> !nodes.contains(id)).count() > voters.size() / 2;
    }

    public boolean hasNoLeader() {
        return !worksWithout(Stream.concat(down.stream(), campaigning.stream()).toList());
    }

    /** Whether a majority of the voters fails to elect a leader, although nothing shows that they are down. */
    public boolean electionsFail() {
        return epoch > lastEpoch + 1 && campaigning.stream().filter(id -> !down.contains(id)).count() > voters.size() / 2;
    }

    /** Whether a voter has campaigned for long. */
    public boolean hasLongCampaign() {
        return epoch - (long) lastEpoch >= LONG_CAMPAIGN;
    }

    /** Whether so many voters have fallen silent that the others cannot elect a leader. */
    public boolean isDeserted() {
        return !silent.isEmpty() && !worksWithout(Stream.of(silent, down, campaigning).flatMap(List::stream).toList());
    }

    /** Whether elections fail although votes do arrive, as those that were won in between show. */
    public boolean isTooSlow() {
        return electionsFail() && shortTerms.size() > 1;
    }
}
