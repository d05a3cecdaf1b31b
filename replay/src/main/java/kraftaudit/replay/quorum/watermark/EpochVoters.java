package kraftaudit.replay.quorum.watermark;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.branch.MinorityLeader;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.traces.StaticList;

/** What the elections of one branch show about its voters: the static list of each leader, and leaders that missed a change. */
public final class EpochVoters {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final Map<Integer, StaticList> staticLists;
    private final Map<Integer, Event.LeaderChange> minorityLeaders = new HashMap<>();

    EpochVoters(CaptureHistory cluster, Branch branch, boolean wasStatic) {
        this.cluster = cluster;
        this.branch = branch;
        staticLists = wasStatic ? cluster.staticLists(branch) : Map.of();
        MinorityLeader.all(branch.state()).stream().map(leader -> (Event.LeaderChange) leader.at().event())
            .forEach(election -> minorityLeaders.put(election.at().epoch(), election));
    }

    Optional<StaticList.Basis> basis(VoterSpan span, long highWatermark) {
        if (span.source() != VoterSource.STATIC || span.voters().isEmpty()) {
            return Optional.empty();
        }
        boolean isStated = Set.copyOf(cluster.options().staticVoters()).equals(span.voters().get().ids());
        return staticList(highWatermark).map(StaticList::basis)
            .or(() -> Optional.of(isStated ? StaticList.Basis.OPERATOR : StaticList.Basis.LAST_START));
    }

    /** The list of the leader that wrote the record below a high watermark. It only applies if the quorum was static then. */
    public Optional<StaticList> staticList(long highWatermark) {
        return Optional.ofNullable(staticLists.get(epochBelow(highWatermark).orElse(-1)));
    }

    /** Epochs never fall, so a missing record between two records of one epoch has that epoch too. */
    public static OptionalInt epochAcrossGap(HeldOffsets held, long missing) {
        if (missing <= held.startOffset() || missing >= held.endOffset()) {
            return OptionalInt.empty();
        }
        OptionalInt after = OptionalInt.of(held.atOrAbove(missing).epoch());
        return held.epochAt(held.endBelow(missing) - 1).equals(after) ? after : OptionalInt.empty();
    }

    private OptionalInt epochBelow(long highWatermark) {
        long offset = Math.max(0, highWatermark - 1);
        HeldOffsets held = branch.held();
        OptionalInt epoch = held.epochAt(offset).isPresent() ? held.epochAt(offset) : epochAcrossGap(held, offset);
        if (epoch.isPresent()) {
            return epoch;
        }
        return cluster.copies().stream().flatMap(copy -> copy.checkpoints().stream()).map(CheckpointFacts::id)
            .filter(id -> id.endOffset() == highWatermark).mapToInt(CheckpointId::epoch).findFirst();
    }

    /** A leader that writes a voters record acts on that one from then on. */
    Optional<List<Integer>> actedOn(VoterSpan span, long highWatermark) {
        return Optional.ofNullable(minorityLeaders.get(branch.held().epochAt(highWatermark - 1).orElse(-1)))
            .filter(election -> span.record().filter(record -> record.offset() < election.at().offset()).isPresent())
            .map(election -> election.voters().stream().map(VoterKey::id).sorted().toList());
    }
}
