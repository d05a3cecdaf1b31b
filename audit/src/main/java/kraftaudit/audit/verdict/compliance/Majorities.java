package kraftaudit.audit.verdict.compliance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.VoterDisks;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/**
 * How far a majority of the voters has the main branch. A majority that was not copied could have another history.
 *
 * <p>A copy has everything up to its last record on that branch, because its records continue the earlier ones. If voters were
 * replaced one at a time, a majority of their successors stands for them, since consecutive majorities share a voter.
 */
final class Majorities {
    private final Map<CopyId, Long> reaches = new LinkedHashMap<>();
    /** By the first high watermark of each row. */
    private final NavigableMap<Long, Majority> byRow = new TreeMap<>();

    /** @param reach the highest high watermark that a majority of these voters has; -1 if no majority was copied */
    record Majority(VoterSet voters, long reach) {
    }

    Majorities(QuorumTable whole) {
        CaptureHistory cluster = whole.cluster().cluster();
        cluster.main().ifPresent(main -> cluster.copies().forEach(copy -> reaches.put(copy.id(), reach(copy, main.held()))));
        Optional<Majority> successors = Optional.empty();
        Optional<VoterSet> next = Optional.empty();
        for (int i = whole.rows().size() - 1; i >= 0; i--) {
            QuorumRow row = whole.rows().get(i);
            Optional<VoterAnswer> answer = MissingEvidence.votersOf(row, whole);
            // The first batch of a new cluster can lack its voters, which are those of the next row.
            Optional<VoterSet> voters = answer.filter(VoterAnswer::bootstrap).isPresent() ? next
                : answer.flatMap(known -> known.span().voters());
            if (voters.isPresent()) {
                Majority own = of(voters.get());
                boolean isContinued = next.filter(later -> overlap(voters.get(), later)).isPresent();
                Majority best = successors.filter(later -> isContinued && own.reach() < row.last().orElseThrow()).orElse(own);
                byRow.put(row.first().orElseThrow(), best);
                successors = Optional.of(best)
                    .filter(any -> best.reach() >= row.first().orElseThrow() && answer.get().votersAreKnown() || best != own);
                next = voters;
            }
        }
    }

    private static boolean overlap(VoterSet one, VoterSet next) {
        return one.ids().equals(next.ids()) || one.majoritiesOverlap(next);
    }

    /** A voter that has just fetched a snapshot has only that checkpoint, and an empty segment behind it. */
    private static long reach(CopyHistory copy, HeldOffsets main) {
        long shared = Math.min(copy.held().sharedEnd(main), copy.held().divergence(main).orElse(Long.MAX_VALUE));
        List<Long> empty = copy.scan().segments().stream().filter(segment -> segment.length() == 0)
            .map(segment -> segment.file().offset().orElse(-1)).toList();
        return copy.checkpoints().stream().filter(CheckpointFacts::usable).map(CheckpointFacts::id)
            .filter(id -> empty.contains(id.endOffset()) && main.epochAt(id.endOffset() - 1).orElse(-1) == id.epoch())
            .mapToLong(CheckpointId::endOffset).reduce(shared > 0 ? shared : -1, Math::max);
    }

    private Majority of(VoterSet voters) {
        return new Majority(voters, voters.reachedByMajority(this::reach).orElse(-1));
    }

    /** For a stretch whose voters are known. */
    Majority in(QuorumRow stretch) {
        Map.Entry<Long, Majority> row = byRow.floorEntry(stretch.first().orElseThrow());
        return row == null ? new Majority(new VoterSet(List.of()), -1) : row.getValue();
    }

    long reach(Voter voter) {
        return copiesOf(voter).mapToLong(reaches::get).max().orElse(-1);
    }

    /** For each voter that has a high watermark, the name of its first copy that does. */
    List<String> copiesWith(VoterSet voters, long highWatermark) {
        return voters.voters().stream().flatMap(voter -> copiesOf(voter).filter(copy -> reaches.get(copy) >= highWatermark)
            .limit(1)).map(CopyId::name).sorted().toList();
    }

    List<Integer> votersWithout(VoterSet voters, long highWatermark) {
        return voters.voters().stream().filter(voter -> reach(voter) < highWatermark).map(Voter::id).sorted().toList();
    }

    private Stream<CopyId> copiesOf(Voter voter) {
        return reaches.keySet().stream().filter(copy -> VoterDisks.isOf(voter, copy));
    }
}
