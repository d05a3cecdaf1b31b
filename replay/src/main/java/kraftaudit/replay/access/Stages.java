package kraftaudit.replay.access;

import java.util.ArrayList;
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
import kraftaudit.replay.access.Guards.Question;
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
        stages.add(new Stage(end.offset() + 2, end, true, false, stages.getLast().networks()));
        first = index(from);
        last = until.map(this::index).orElse(first);
        unreadFrom = firstWith(coverage, Coverage.Reason.NOT_UNDERSTOOD);
        splitFrom = cluster.conflict() ? firstWith(coverage, Coverage.Reason.OTHER_QUORUM) : Integer.MAX_VALUE;
        doubtChanges = IntStream.range(0, stages.size()).filter(i -> i == 0 || i == unreadFrom || i == splitFrom
            || stages.get(i).blind() != stages.get(i - 1).blind()
            || stages.get(i).networks() != stages.get(i - 1).networks()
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
        Stage end = stages.getLast();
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

    int count() {
        return stages.size();
    }

    /** @param onCluster the request about the cluster that would also allow the one asked */
    List<AccessSpan> spans(Question asked, Optional<Question> onCluster, Authorizer authorizer) {
        TreeSet<Integer> borders = new TreeSet<>(doubtChanges);
        asked.addBorders(borders);
        onCluster.ifPresent(question -> question.addBorders(borders));
        List<AccessSpan> spans = new ArrayList<>();
        Ruling open = null;
        int began = 0;
        for (int stage : borders.headSet(Math.max(last + 1, stages.size() - 1))) {
            Ruling ruling = doubted(ofRelease(asked, onCluster, authorizer, stage), stage, onCluster.isPresent());
            if (!ruling.equals(open)) {
                span(asked.request(), open, began, stage).ifPresent(spans::add);
                open = ruling;
                began = stage;
            }
        }
        span(asked.request(), open, began, stages.size()).ifPresent(spans::add);
        return spans;
    }

    /** The answer of the release that the nodes ran. */
    private Ruling ofRelease(Question asked, Optional<Question> onCluster, Authorizer authorizer, int stage) {
        Ruling withNetworks = decide(asked, onCluster, authorizer, stage, true);
        NetworkSupport support = stages.get(stage).networks();
        if (support == NetworkSupport.ALL_NODES || !asked.hasNetwork() && onCluster.filter(Question::hasNetwork).isEmpty()) {
            return withNetworks;
        }
        Ruling without = decide(asked, onCluster, authorizer, stage, false);
        boolean differs = without.unconditional() != withNetworks.unconditional();
        if (support == NetworkSupport.NO_NODE) {
            return without.with(differs && without.reason() != Ruling.Reason.IMPOSSIBLE_HOST, Ruling.Condition.NETWORK_IGNORED);
        }
        return withNetworks.with(differs, Ruling.Condition.RELEASE_UNKNOWN);
    }

    private static Ruling decide(Question asked, Optional<Question> onCluster, Authorizer authorizer, int stage,
        boolean networks) {
        Ruling ruling = asked.decide(authorizer, stage, networks);
        return onCluster.isEmpty() ? ruling
            : ClusterRights.either(asked.request().resource(), ruling, onCluster.get().decide(authorizer, stage, networks));
    }

    private Ruling doubted(Ruling ruling, int stage, boolean clusterMayAllow) {
        if (ruling.reason() == Ruling.Reason.SUPER_USER) {
            return ruling;
        }
        if (stages.get(stage).blind()) {
            return (ruling.acls().isEmpty() ? Ruling.of(Ruling.Reason.UNKNOWN) : ruling).with(true, Ruling.Condition.MISSING_LOG);
        }
        // Only a right on the cluster can outweigh a DENY, but a record that could not be read can have removed it.
        boolean certain = ruling.reason() == Ruling.Reason.DENY_ACL && !clusterMayAllow;
        return ruling.with(stage >= unreadFrom || stages.get(stage).unknownAcls() && !certain, Ruling.Condition.UNKNOWN_ACL)
            .with(stage >= splitFrom, Ruling.Condition.SPLIT_QUORUM);
    }

    private Optional<AccessSpan> span(AccessRequest request, Ruling ruling, int began, int ended) {
        if (Math.max(began, first) > Math.min(ended - 1, last)) {
            return Optional.empty();
        }
        Optional<Point> end = ended < stages.size() ? Optional.of(point(ended)) : Optional.empty();
        Point start = until.isPresent() && began <= first && from.time() > point(began).time() ? from : point(began);
        // The time after the log begins above the last high watermark that a period can have.
        Optional<Point> cut = until.filter(point -> ended > last && point.time() >= 0)
            .map(point -> new Point(Math.max(point.highWatermark(), start.highWatermark()), point.time()));
        return Optional.of(new AccessSpan(request, ruling, start, cut.or(() -> end), status(began)));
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
