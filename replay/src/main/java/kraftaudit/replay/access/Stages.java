package kraftaudit.replay.access;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.access.AccessSpan.Point;
import kraftaudit.replay.access.AclHistory.Life;
import kraftaudit.replay.access.AclHistory.Stage;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.state.Origin;

/** The stages of an {@link AclHistory} that a moment or a period chooses, and the answers to one request in them. */
public final class Stages {
    /** People give the ends of the log in whole seconds. */
    private static final long SECOND = 1000;

    final AclHistory history;
    final int first;
    final int last;
    private final CaptureHistory cluster;
    private final List<Stage> stages;
    private final Point from;
    private final Optional<Point> until;
    /** The stages that a record which could not be read, or another quorum, may have changed. */
    private final int unreadFrom;
    private final int splitFrom;
    private final List<Integer> doubtChanges;

    /**
     * @param end   the last record of the log
     * @param until empty for the one moment {@code from}, whose spans are given whole
     */
    public Stages(CaptureHistory cluster, AclHistory history, Coverage coverage, Origin end, Point from, Optional<Point> until) {
        this.cluster = cluster;
        this.history = history;
        this.from = from;
        this.until = until;
        stages = new ArrayList<>(history.stages());
        stages.add(new Stage(end.offset() + 2, end, true, false));
        first = index(from);
        last = until.map(this::index).orElse(first);
        unreadFrom = firstWith(coverage, Coverage.Reason.NOT_UNDERSTOOD);
        splitFrom = cluster.conflict() ? firstWith(coverage, Coverage.Reason.OTHER_QUORUM) : Integer.MAX_VALUE;
        doubtChanges = IntStream.range(0, stages.size()).filter(i -> i == 0 || i == unreadFrom || i == splitFrom
            || stages.get(i).blind() != stages.get(i - 1).blind()
            || stages.get(i).unknownAcls() != stages.get(i - 1).unknownAcls()).boxed().toList();
    }

    private int firstWith(Coverage coverage, Coverage.Reason reason) {
        return coverage.holes().stream().filter(hole -> hole.reason() == reason)
            .mapToInt(hole -> index(new Point(hole.from() + 1, -1))).min().orElse(Integer.MAX_VALUE);
    }

    /** A time in a gap has the high watermark of the gap's end, and a time after the log that of the log's end. */
    private int index(Point point) {
        int index = Math.max(0, Sorted.first(stages.size(), i -> stages.get(i).highWatermark() > point.highWatermark()) - 1);
        if (point.time() < 0) {
            return index;
        }
        Stage end = stages.get(stages.size() - 1);
        if (point.highWatermark() >= end.highWatermark() - 1 && point.time() > end.began().timestamp() + SECOND) {
            return stages.size() - 1;
        }
        while (index > 0 && (stages.get(index).blind() || stages.get(index).began().checkpoint())
            && point.time() + SECOND < stages.get(index).began().timestamp()) {
            index--;
        }
        return index;
    }

    boolean overlaps(Life life) {
        return life.from <= last && (life.until > first || !status(life.until).equals(Optional.of(Status.PROVEN)));
    }

    /** Whether the record of an ACL is in a part of the log of which no checkpoint shows the state. */
    boolean isCreatedBlind(Acl acl) {
        return stages.get(index(new Point(acl.created().offset() + 1, -1))).blind();
    }

    /** The stages in which any of these ACLs exists. */
    BitSet during(List<Life> lives) {
        BitSet during = new BitSet();
        lives.forEach(life -> during.set(life.from, Math.min(life.until, stages.size())));
        return during;
    }

    /**
     * @param lives   the ACLs that overlap the request
     * @param guarded the stages in which its resource has any ACL
     */
    List<AccessSpan> spans(AccessRequest request, List<Life> lives, BitSet guarded, Authorizer authorizer) {
        TreeSet<Integer> borders = new TreeSet<>(doubtChanges);
        lives.forEach(life -> borders.addAll(List.of(life.from, life.until)));
        for (int i = guarded.nextSetBit(0); i >= 0; i = guarded.nextSetBit(guarded.nextClearBit(i))) {
            borders.addAll(List.of(i, guarded.nextClearBit(i)));
        }
        List<AccessSpan> spans = new ArrayList<>();
        Ruling open = null;
        int began = 0;
        for (int stage : borders.headSet(Math.max(last + 1, stages.size() - 1))) {
            Ruling ruling = doubted(authorizer.decide(request, lives.stream()
                .filter(life -> life.from <= stage && stage < life.until).map(life -> life.acl).toList(), guarded.get(stage)),
                stage);
            if (!ruling.equals(open)) {
                span(request, open, began, stage).ifPresent(spans::add);
                open = ruling;
                began = stage;
            }
        }
        span(request, open, began, stages.size()).ifPresent(spans::add);
        return spans;
    }

    private Ruling doubted(Ruling ruling, int stage) {
        if (ruling.reason() == Ruling.Reason.SUPER_USER) {
            return ruling;
        }
        if (stages.get(stage).blind()) {
            return (ruling.acls().isEmpty() ? Ruling.of(Ruling.Reason.UNKNOWN) : ruling).with(true, Ruling.Condition.MISSING_LOG);
        }
        // No other ACL can outweigh a DENY, but a record that could not be read can have removed it.
        return ruling.with(stage >= unreadFrom || stages.get(stage).unknownAcls() && ruling.reason() != Ruling.Reason.DENY_ACL,
            Ruling.Condition.UNKNOWN_ACL).with(stage >= splitFrom, Ruling.Condition.SPLIT_QUORUM);
    }

    private Optional<AccessSpan> span(AccessRequest request, Ruling ruling, int began, int ended) {
        if (Math.max(began, first) > Math.min(ended - 1, last)) {
            return Optional.empty();
        }
        Optional<Point> end = ended < stages.size() ? Optional.of(point(ended)) : Optional.empty();
        Point start = until.isPresent() && began <= first && from.time() > point(began).time() ? from : point(began);
        return Optional.of(new AccessSpan(request, ruling, start,
            until.filter(point -> ended > last && point.time() >= 0).or(() -> end), status(began)));
    }

    private Point point(int stage) {
        return new Point(stages.get(stage).highWatermark(), stages.get(stage).began().timestamp());
    }

    private Optional<Status> status(int stage) {
        Origin began = stages.get(stage).began();
        return stages.get(stage).blind() ? Optional.empty()
            : Optional.of(began.checkpoint() ? Status.PROVEN : cluster.status(began.offset(), began.epoch()));
    }
}
