package kraftaudit.replay.quorum.watermark;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.traces.LoggedProgress;
import kraftaudit.replay.quorum.watermark.Bounds.AtLeast;
import kraftaudit.replay.quorum.watermark.Bounds.Basis;
import kraftaudit.replay.quorum.watermark.Bounds.Reached;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts.Change;

/** Finds the lower bounds that show the commit of a voter change where no proof does. */
final class CommitSigns {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final List<Change> unexposed;
    private final long finalEnd;
    private final Map<Cause, Optional<CommitSign>> signs = new ConcurrentHashMap<>();

    /** @param unexposed the changes that no proof shows committed, in the order of the log */
    CommitSigns(CaptureHistory cluster, Branch branch, List<Change> unexposed, long finalEnd) {
        this.cluster = cluster;
        this.branch = branch;
        this.unexposed = unexposed;
        this.finalEnd = finalEnd;
    }

    List<AtLeast> bounds() {
        return unexposed.stream().flatMap(change -> signOf(change).map(sign -> bound(change.record(), sign)).stream()).toList();
    }

    AtLeast bound(Cause record, CommitSign sign) {
        return switch (sign) {
            case CommitSign.Logged line -> {
                // Beyond its epoch, the node can have had other records.
                long epochEnd = branch.held().endOfEpoch(record.epoch(), Long.MAX_VALUE - 1);
                long logged = Math.min(line.highWatermark(), Math.max(epochEnd, finalEnd));
                yield new Reached(Math.max(record.offset() + 1, logged), Bounds.END, Basis.TEXT_LOG);
            }
            case CommitSign.Acknowledged _ -> new Reached(record.offset() + 1, Bounds.END, Basis.ACKNOWLEDGEMENTS);
        };
    }

    /** The commit of a record also commits all earlier ones of its log. */
    Optional<CommitSign> of(Change change) {
        return signOf(change).or(() -> laterChanges(change.record()).flatMap(later -> signOf(later).stream()).findFirst());
    }

    private Optional<CommitSign> signOf(Change change) {
        return signs.computeIfAbsent(change.record(), record -> findSign(change));
    }

    private Optional<CommitSign> findSign(Change change) {
        Cause record = change.record();
        if (cluster.status(record.offset(), record.epoch()) != Status.PROVEN && isContested(record)) {
            return Optional.empty();
        }
        Optional<LoggedProgress.Passed> logged = cluster.loggedProgress(record).passed();
        if (logged.isPresent()) {
            return Optional.of(new CommitSign.Logged(logged.get().highWatermark(), logged.get().line()));
        }
        OptionalInt leader = Stream.ofNullable(Leaders.all(cluster, branch).get(record.epoch())).mapToInt(Leader::id)
            .findFirst();
        return Acknowledgements.of(cluster, branch, record, change.voters(), leader).map(CommitSign.class::cast)
            .or(() -> loggedInLaterStall(record));
    }

    /** A leader that is held up by a later change logs how far its high watermark has got. */
    private Optional<CommitSign> loggedInLaterStall(Cause record) {
        return laterChanges(record).flatMap(later -> cluster.loggedProgress(later.record()).heldUp().stream())
            .filter(line -> line.highWatermark() > record.offset()).findFirst()
            .map(line -> new CommitSign.Logged(line.highWatermark(), line.line()));
    }

    /** Whether a later leader went on without the record. Voters that had it must then have lost it, or never acknowledged it. */
    private boolean isContested(Cause record) {
        return cluster.branches().stream().filter(other -> other != branch && !ChangeVerdicts.isOn(other, record))
            .anyMatch(other -> other.held().divergence(branch.held()).orElse(Long.MAX_VALUE) <= record.offset()
                && other.held().lastEpoch().orElse(-1) > record.epoch());
    }

    private Stream<Change> laterChanges(Cause record) {
        boolean isTied = branch.isProven(record.offset()) || branch.looseEnds().stream().noneMatch(end -> end > record.offset());
        return unexposed.stream().filter(later -> isTied && later.record().offset() > record.offset());
    }
}
