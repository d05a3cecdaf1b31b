package kraftaudit.audit.views.timeline.lanes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.print.English;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.Troubles;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Origin;

/**
 * What happened to the cluster, as its {@link Analysis} has it: the state of each broker, how many partitions had
 * no leader or too few replicas in sync, and changes of topics, settings and ACLs.
 */
public final class ClusterLanes {
    static final String CHANGES = "topics, configs, ACLs";
    /** Milliseconds without a record before the pause is shown; a controller writes every half second. */
    private static final double SILENCE = 5000;

    /** The lanes of the metadata log. */
    private final List<Lane> ofLog;
    private final String copy;
    private final Analysis analysis;
    private final Clock clock;
    private final List<Item> changes = new ArrayList<>();

    private ClusterLanes(Analysis analysis, List<Lane> ofLog, Clock clock) {
        this.ofLog = ofLog;
        this.analysis = analysis;
        this.copy = analysis.cluster().main().orElseThrow().copies().stream().findFirst().orElse("");
        this.clock = clock;
    }

    public static List<Lane> of(Analysis analysis, List<Lane> ofLog, Clock clock) {
        return new ClusterLanes(analysis, ofLog, clock).lanes();
    }

    /** The whole timeline of a cluster. If a file has gone away since it was audited, one lane says so in place of these. */
    public static Timeline of(CaptureInput capture, ClusterReport cluster) {
        try {
            return TimelineBuilder.ofAudit(capture, cluster);
        } catch (IOException gone) {
            Timeline timeline = TimelineBuilder.ofLog(cluster);
            return timeline.with(lane("not examined", timeline.clock(),
                List.of(new Item(Kind.UNKNOWN, timeline.offsetFrom(),
                timeline.offsetTo(), -1, -1, Optional.empty(), "a file could not be read again: " + gone.getMessage(),
                Locator.offset("", timeline.offsetFrom())))));
        }
    }

    private List<Lane> lanes() {
        analysis.journal().changes().forEach(this::changed);
        List<Lane> lanes = new ArrayList<>();
        silences().ifPresent(lanes::add);
        lanes.addAll(BrokerLanes.of(analysis, clock, copy));
        lanes.add(lane("partitions without leader", clock, counts(Kind.LEADERLESS, Health.Count::offline)));
        lanes.add(lane("partitions below min ISR", clock, counts(Kind.UNDER_MIN_ISR, Health.Count::belowMinIsr)));
        lanes.add(lane("unclean leaders", clock, uncleanLeaders(analysis.health().episodes(), copy)));
        lanes.add(lane(CHANGES, clock, changes));
        lanes.removeIf(lane -> lane.items().isEmpty());
        return lanes;
    }

    static List<Item> uncleanLeaders(List<Episode> episodes, String copy) {
        return Episode.only(Episode.Type.UNCLEAN_ELECTION, episodes).stream().map(election -> mark(Kind.UNCLEAN_LEADER,
            election.from(), election.partition().orElseThrow().name() + " got an unclean leader", copy)).toList();
    }

    static Lane lane(String name, Clock clock, List<Item> items) {
        return lane(Subject.Type.CLUSTER, name, clock, items);
    }

    static Lane lane(Subject.Type type, String name, Clock clock, List<Item> items) {
        return new Lane(Subject.of(type), name, name, "", "", clock, items);
    }

    /** The pauses between the last record of one leader and the first of the next, and the times that no copy holds. */
    private Optional<Lane> silences() {
        Optional<Lane> epochs = ofLog.stream().filter(lane -> lane.subject().isMain(Subject.Type.EPOCHS)).findFirst();
        List<Item> silences = new ArrayList<>();
        for (int i = 1; epochs.isPresent() && i < epochs.get().items().size(); i++) {
            Item next = epochs.get().items().get(i);
            double first = epochs.get().from(next, Axis.TIME);
            // On any branch: the previous leader may have written records that were lost. Not so in a split, where the
            // other side's records say nothing about the leader of this one.
            List<Lane> written = analysis.cluster().conflict() ? List.of(epochs.get()) : ofLog;
            long last = written.stream().map(Lane::clock).distinct().mapToLong(clock -> clock.lastBefore(first)).max().orElse(0);
            if (last > 0 && first - Math.max(last, clock.timeAt(next.offsetFrom() - 1)) > SILENCE) {
                boolean gap = analysis.coverage().holes().stream()
                    .anyMatch(hole -> hole.reason() == Coverage.Reason.GAP && hole.to() == next.offsetFrom());
                String length = duration((long) first - last);
                silences.add(new Item(gap ? Kind.UNKNOWN : Kind.SILENCE, next.offsetFrom(), next.offsetFrom(), last, (long) first,
                    Optional.empty(), gap ? length + " in no copy" : "no records for " + length, next.locator()));
            }
        }
        return silences.isEmpty() ? Optional.empty()
            : Optional.of(new Lane(Subject.of(Subject.Type.SILENCES), "epochs", "silences", "with leaders", "", clock, silences));
    }

    /** Such as {@code 46 s} or {@code 12 min}. */
    public static String duration(long ms) {
        return ms < 1000 ? ms + " ms" : ms < 120_000 ? ms / 1000 + " s" : ms < 7_200_000 ? ms / 60_000 + " min"
            : ms / 3_600_000 + " h";
    }

    /** Adds a mark for a change that people make. */
    private void changed(Change change) {
        switch (change.entity().kind()) {
            case TOPIC, CONFIG, ACL, QUOTA, USER, TOKEN -> changes.add(mark(Kind.valueOf(change.action().name()), change.at(),
                ChangeSentences.of(change), copy));
            default -> {
            }
        }
    }

    private static Item mark(Kind kind, Origin at, String words, String copy) {
        return new Item(kind, Math.max(0, at.offset()), at.offset() + 1, at.timestamp(), at.timestamp(), Optional.empty(), words,
            Locator.offset(copy, at.offset()));
    }

    /** An item for each number of partitions, as high as its share of the greatest. */
    private List<Item> counts(Kind kind, ToIntFunction<Health.Count> number) {
        List<Health.Count> counts = analysis.health().counts();
        Troubles troubles = Troubles.of(analysis);
        double most = counts.stream().mapToInt(number).max().orElse(1);
        List<Item> items = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= counts.size(); next++) {
            int count = number.applyAsInt(counts.get(first));
            if (next == counts.size() || number.applyAsInt(counts.get(next)) != count) {
                Origin from = counts.get(first).from();
                Origin until = next == counts.size() ? end(analysis) : counts.get(next).from();
                if (count > 0 && until.offset() > offset(from)) {
                    long ended = next == counts.size() ? -1 : until.timestamp();
                    items.add(new Item(kind, offset(from), until.offset(), from.timestamp(), ended, Optional.empty(),
                        English.count(count, "partition") + " " + kind.words(), Locator.offset(copy, offset(from)), count / most,
                        troubles.spare(from.timestamp(), from.timestamp()), new Fact.Partitions(count)));
                }
                first = next;
            }
        }
        return items;
    }

    /** What a checkpoint shows holds from its end on. */
    static long offset(Origin at) {
        return at.offset() + (at.checkpoint() ? 1 : 0);
    }

    /** The exclusive end of the main branch, with the time of its last record. */
    static Origin end(Analysis analysis) {
        Origin last = analysis.coverage().until().orElse(analysis.last());
        return new Origin(last.offset() + 1, last.epoch(), last.timestamp(), false);
    }
}
