package kraftaudit.replay.lineage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.order.CopyOrder;

/** Two logs with one cluster id that began separately. The break between them and the advice about them both rest on this. */
public record UnrelatedLogs(CaptureHistory one, CaptureHistory other) {
    /** Empty if they are the same history, or have different cluster ids. */
    public static Optional<UnrelatedLogs> of(CaptureHistory one, CaptureHistory other) {
        boolean haveOneId = one != other && !Collections.disjoint(one.clusterIds(), other.clusterIds());
        return haveOneId ? Optional.of(new UnrelatedLogs(one, other)) : Optional.empty();
    }

    /** Whether the first copied record of the other log is later than that of this one. */
    public boolean isOtherNewer() {
        return haveRecords() && new LogPlaces(one).start() < new LogPlaces(other).start();
    }

    /** The copies of this log that went on with the other. */
    public List<Splice> splices() {
        return haveRecords() ? Splice.all(one, other) : List.of();
    }

    /**
     * The copies of this log's voters, if a majority of them now has the other log and only observers have kept this one. It is
     * empty if the other log had ended before this one began, because those copies are then the earlier ones.
     */
    public List<CopyHistory> reformattedVoters() {
        // A splice can leave a gap, after which the voters are unknown.
        Optional<VoterSet> voters = one.main().flatMap(main -> main.lastVoters()
            .or(() -> main.spans().stream().flatMap(span -> span.voters().stream()).reduce((earlier, later) -> later)));
        if (voters.isEmpty() || !copiesOf(voters.get(), one).isEmpty()) {
            return List.of();
        }
        List<CopyHistory> moved = copiesOf(voters.get(), other);
        boolean isMajority = moved.stream().map(copy -> copy.id().nodeId()).distinct().count() >= voters.get().majority();
        boolean endedBefore = haveRecords() && new LogPlaces(other).end() < new LogPlaces(one).start();
        return isMajority && !endedBefore ? moved : List.of();
    }

    /**
     * The nodes that were formatted again and began another log, while a history went on without them. Their copies in that
     * history are earlier ones.
     */
    public static Set<Integer> departedFrom(CaptureHistory history, List<CaptureHistory> all) {
        return all.stream().flatMap(other -> of(history, other).stream()).filter(UnrelatedLogs::wentOn)
            .flatMap(logs -> logs.formattedSince().stream()).collect(Collectors.toSet());
    }

    private boolean wentOn() {
        return haveRecords() && new LogPlaces(one).end() >= new LogPlaces(other).start();
    }

    /** The nodes whose copies with this log are from before the other one began, and that were later copied with that one. */
    public List<Integer> formattedSince() {
        if (!haveRecords() || other.main().orElseThrow().held().startOffset() > 0) {
            return List.of();
        }
        long began = new LogPlaces(other).start();
        CopyOrder order = new CopyOrder(Stream.concat(one.copies().stream(), other.copies().stream()).toList(), copy -> 0,
                Set.of());
        List<Integer> nodes = new ArrayList<>();
        for (CopyHistory later : other.series().current()) {
            List<CopyHistory> own = one.series().of(later.id().nodeId().orElse(-1));
            boolean endBefore = own.stream().allMatch(copy -> CopyDates.lastWritten(copy).orElse(began) < began);
            boolean isOneMachine = other.series().of(later.id().nodeId().orElse(-1)).stream()
                .anyMatch(anew -> own.stream().anyMatch(copy -> order.areOfTwoTimes(copy, anew)));
            if (endBefore && isOneMachine) {
                nodes.add(later.id().nodeId().orElseThrow());
            }
        }
        return nodes;
    }

    private boolean haveRecords() {
        return Stream.of(one, other).allMatch(log -> log.main().filter(main -> !main.held().isEmpty()).isPresent());
    }

    private static List<CopyHistory> copiesOf(VoterSet voters, CaptureHistory history) {
        return history.copies().stream().filter(copy -> copy.id().nodeId().stream().anyMatch(voters::hasId)).toList();
    }
}
