package kraftaudit.replay.proof;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.VoterSet;

/**
 * A voter that no file here names. Some leader added it and then lost that record, but the node itself still has it. With an
 * odd number of voters it needs as many votes as anybody else. With an even number it needs only half of them, because its
 * own vote completes the majority. To win, its log must not be behind theirs, and such a log can only end in an epoch whose
 * leader may have lost records.
 */
final class UnseenVoter {
    private UnseenVoter() {
    }

    /** @param possible every log that a voter can end up with */
    static boolean canWin(Quorum quorum, VoterSet set, List<Succession.Standing> possible) {
        int half = set.voters().size() / 2;
        // With two voters, every election needs the vote of the previous leader, which keeps the record that it wrote.
        if (set.voters().size() % 2 == 1 || half == 1 || quorum.copies().stream().noneMatch(Quorum::canChange)) {
            return false;
        }
        List<Optional<QuorumState>> states = set.voters().stream()
            .map(voter -> quorum.copiesOf(voter).stream().findFirst().flatMap(CopyHistory::quorumState)).toList();
        if (states.stream().anyMatch(Optional::isEmpty)) {
            return true;
        }
        TreeSet<Integer> epochs = new TreeSet<>();
        states.forEach(state -> epochs.addAll(List.of(state.get().leaderEpoch(), state.get().leaderEpoch() - 1)));
        int highest = epochs.descendingSet().stream()
            .filter(epoch -> canEndIn(epoch, set, states.stream().map(Optional::get).toList()))
            .findFirst().orElse(-1);
        return set.voters().stream().filter(voter -> possible.stream()
            .anyMatch(log -> log.elector().voter().sameVoter(voter) && log.lastEpoch() <= highest)).count() >= half;
    }

    /**
     * The part of a winner's log that such a voter certainly has if it can win. A leader adds a voter only after the first
     * record of its epoch is committed, so every winner has that epoch, and it is not older than the last committed record. No
     * copy holds the addition, so it comes after everything that they hold of that epoch.
     *
     * @param firmEnd what is known to be committed
     */
    static Succession.Standing leastLog(Succession.Standing winner, long firmEnd) {
        HeldOffsets held = winner.log().held();
        OptionalInt epoch = held.epochAt(Math.max(0, firmEnd - 1));
        long end = epoch.isPresent() ? held.endOfEpoch(epoch.getAsInt(), winner.end() - 1) : firmEnd;
        return new Succession.Standing(winner.elector(), winner.log(), end, epoch.orElse(-1));
    }

    /** Whether an epoch can have had a leader, elected by half of the set plus one more, whose last records are in no copy. */
    private static boolean canEndIn(int epoch, VoterSet set, List<QuorumState> states) {
        int leftIt = (int) states.stream().filter(state -> state.leaderEpoch() > epoch).count();
        for (int i = 0; i < states.size(); i++) {
            Voter candidate = set.voters().get(i);
            boolean keepsItsLog = states.get(i).leaderEpoch() <= epoch;
            if (!keepsItsLog && leftIt + supporters(epoch, OptionalInt.of(candidate.id()), states) >= set.voters().size() / 2) {
                return true;
            }
        }
        long forUnseen = states.stream().filter(state -> state.leaderEpoch() == epoch
            && (unseen(state.votedId(), set) || unseen(state.leaderId(), set))).count();
        return leftIt + forUnseen >= set.voters().size() / 2;
    }

    private static int supporters(int epoch, OptionalInt candidate, List<QuorumState> states) {
        return (int) states.stream().filter(state -> state.leaderEpoch() == epoch
            && (state.votedId().equals(candidate) || state.leaderId().equals(candidate))).count();
    }

    private static boolean unseen(OptionalInt id, VoterSet set) {
        return id.isPresent() && !set.hasId(id.getAsInt());
    }
}
