package kraftaudit.audit.facts.copies;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.VoterSpan;

/**
 * Which copy is safest to recover from.
 *
 * @param ranking     best first, by (last epoch, log end offset) as a vote would compare them, voters first among equals
 * @param recommended name of the copy that loses least among those that a quorum can continue from; empty if no copy holds
 *                    anything
 * @param equals      names of copies that are as good
 * @param lastProven  committed voters at the proven end of the main branch; empty if nothing is proven
 * @param present     voters of that set with a copy here
 * @param missing     voters of that set without one
 * @param provenEnd   exclusive end of what is proven, even if only by a checkpoint ahead of every log
 * @param rest        records that an observer holds beyond every voter's copy
 * @param voterless   whether no voters are known, so that every copy counts the same
 * @param badCheckpoints names of copies whose newest checkpoint is damaged, or that have one with a wrong state
 * @param undone      what a restore undid. If a copy still has it, the ranking counts it as a lost tail
 * @param side        that of the recommended copy, if it is not the main branch; usually empty
 */
public record Recovery(List<Ranked> ranking, Optional<String> recommended, List<String> equals, Optional<VoterSpan> lastProven,
                       List<Voter> present, List<Voter> missing, long provenEnd, Optional<Rest> rest, boolean voterless,
                       List<String> badCheckpoints, List<Undone> undone, Optional<PreferredSide> side) {
    public Recovery {
        ranking = List.copyOf(ranking);
        equals = List.copyOf(equals);
        present = List.copyOf(present);
        missing = List.copyOf(missing);
        badCheckpoints = List.copyOf(badCheckpoints);
        undone = List.copyOf(undone);
    }

    /** Why the recommended copy is not on the main branch, as a clause. */
    public Optional<String> advantage() {
        return side.flatMap(PreferredSide::advantage);
    }

    /**
     * Records that had been committed before a restore. The main branch has other records at their offsets.
     *
     * @param copies  names of the copies that have them; empty if none does
     * @param from    their first offset
     * @param reached the high watermark that the log is known to have had before the restore; 0 if none is known
     */
    public record Undone(List<String> copies, long from, long reached) {
    }

    /** The other copies that have records which a restore undid, and which this copy lacks. */
    public List<String> holdersOfUndone(String copy) {
        return undone.stream().filter(tail -> !tail.copies().contains(copy)).flatMap(tail -> tail.copies().stream()).toList();
    }

    /** The role of a copy's node in the quorum. */
    public enum Role {
        /** A voter of the last proven set. */
        VOTER,
        /** In some voters record of the capture, not in the last proven set. */
        OTHER_VOTER,
        /** In no voters record of the capture. */
        OBSERVER,
        /** No voters are known. */
        UNKNOWN
    }

    /**
     * One copy in the ranking.
     *
     * @param lastEpoch     of what a restart would keep of it; -1 where it holds nothing
     * @param endOffset     exclusive end of that
     * @param brokenAt      first offset that is missing or damaged in the log: a restart drops everything from there on
     * @param missingStart  first offset of the state that is missing below its log start; empty if a checkpoint covers that state
     * @param provenFrom    first proven offset that it does not hold, if there is one
     * @param lacksProven   number of proven records that it does not hold
     * @param atLeast       whether there may be more: no shared offset shows which of its records are on the main branch
     * @param lacksUnproven number of unproven records, of any branch, that it does not hold
     * @param deadFrom      first offset at which it leaves the main branch
     * @param dead          number of records it holds from there on
     * @param longerButOlder whether it is longer than the recommended copy but of a lower epoch, and so the wrong choice
     */
    public record Ranked(String copy, Role role, int lastEpoch, long endOffset, OptionalLong brokenAt, OptionalLong missingStart,
                         OptionalLong provenFrom, long lacksProven, boolean atLeast, long lacksUnproven, OptionalLong deadFrom,
                         long dead,
                         boolean longerButOlder) {
        /** Whether it holds every proven record, or a checkpoint in their place. */
        public boolean holdsProven() {
            return lacksProven == 0 && missingStart.isEmpty();
        }
    }

    /**
     * What only observers hold.
     *
     * @param copies    names of the observers' copies, the one that goes furthest first
     * @param from      first offset that no voter's copy holds
     * @param to        exclusive end
     * @param epoch     last epoch
     * @param provenEnd exclusive end of the proven part, at most {@code to}
     */
    public record Rest(List<String> copies, long from, long to, OptionalInt epoch, long provenEnd) {
    }

    /** Whether the voters of the last proven set that have a copy here are a majority of it. */
    public boolean majorityHere() {
        return lastProven.flatMap(VoterSpan::voters)
            .map(set -> present.stream().map(Voter::id).distinct().count() >= set.majority()).orElse(false);
    }

    /** The recommended copy's row. */
    public Optional<Ranked> best() {
        return recommended.flatMap(name -> ranking.stream().filter(r -> r.copy().equals(name)).findFirst());
    }
}
