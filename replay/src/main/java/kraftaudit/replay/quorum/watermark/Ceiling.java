package kraftaudit.replay.quorum.watermark;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.branch.MinorityLeader;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.EmptiedVoters;

/** The highest high watermark that a leader of the main branch can have reached, given what the stopped voters hold. */
public final class Ceiling {
    private final CaptureHistory cluster;
    private final Branch main;

    public Ceiling(CaptureHistory cluster, Branch main) {
        this.cluster = cluster;
        this.main = main;
    }

    /**
     * The voters of a span can commit its records and all earlier ones, as far as a majority of them holds these.
     *
     * @param reached a high watermark that a leader is known to have had
     */
    long above(long reached) {
        long highest = epochsWithOlderVoters().mapToLong(epoch -> main.held().endOfEpoch(epoch, Long.MAX_VALUE - 1))
            .reduce(reached, Math::max);
        for (VoterSpan span : main.spans()) {
            if (span.to() > highest) {
                long since = span.record().map(Cause::timestamp).orElseGet(this::firstTimestamp);
                long held = span.voters().map(voters -> mostHeldByMajority(voters, since)).orElse(Long.MAX_VALUE);
                highest = Math.max(highest, Math.min(span.to(), held));
            }
        }
        return highest;
    }

    /** A leader that has missed a voter change commits with the older voters, and can even miss a change that it writes. */
    IntStream epochsWithOlderVoters() {
        return MinorityLeader.all(main.state()).stream().mapToInt(leader -> leader.at().event().at().epoch());
    }

    /** The ids of the voters that were stopped without a record. */
    List<Integer> lacking(Cause record, VoterSet voters) {
        return voters.voters().stream().filter(voter -> mostHeldBy(voter, record.timestamp()) <= record.offset()).map(Voter::id)
            .toList();
    }

    /** Whether a voter was copied, and its copies end before a record. */
    boolean isCopiedWithout(Voter voter, Cause record) {
        List<CopyHistory> copies = cluster.series().copiesOf(voter);
        return !copies.isEmpty() && copies.stream().allMatch(copy -> copy.scan().readWholeLog()
            && copy.held().endOffset() <= record.offset() && EmptiedVoters.formatted(copy) < record.timestamp());
    }

    /** Whether the copies rule out that a later leader than that of an epoch has had a majority of these voters since a time. */
    public boolean excludesLaterLeader(int epoch, long since, VoterSet voters) {
        long epochEnd = main.held().endOfEpoch(epoch, Long.MAX_VALUE - 1);
        if (mostHeldByMajority(voters, since) <= epochEnd) {
            return true;
        }
        // Running nodes are copied one after another. So they only count if nothing shows a later leader at all.
        return isLastEpoch(epoch, voters) && !LaterRecords.needNoCopiedVoter(cluster, voters);
    }

    /** Whether no file shows records of a later epoch. */
    public boolean isLastEpoch(int epoch, VoterSet voters) {
        boolean isLast = cluster.copies().stream().allMatch(copy -> copy.held().lastEpoch().orElse(-1) <= epoch);
        return isLast && !LaterRecords.areLikely(cluster, Optional.of(voters));
    }

    private long mostHeldByMajority(VoterSet voters, long since) {
        long[] ascending = voters.voters().stream().mapToLong(voter -> mostHeldBy(voter, since)).sorted().toArray();
        return ascending.length == 0 ? Long.MAX_VALUE : ascending[ascending.length - voters.majority()];
    }

    /** The most that a voter can have acknowledged since a time. If it was formatted after that, its copy does not show it. */
    private long mostHeldBy(Voter voter, long since) {
        boolean wasFormatted = cluster.series().copiesOf(voter).stream().anyMatch(copy -> EmptiedVoters.formatted(copy) > since);
        return wasFormatted ? Long.MAX_VALUE : cluster.lacksFrom(voter).orElse(Long.MAX_VALUE);
    }

    /** Static voters have no record. */
    private long firstTimestamp() {
        return cluster.copies().stream().flatMap(copy -> copy.epochs().stream()).mapToLong(EpochSpan::firstTimestamp).min()
            .orElse(-1);
    }
}
