package kraftaudit.audit.views.changes;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.StateFold;

/** What changed in one cluster in a period, in the order of the log. Lost changes come where their branch parts. */
public final class ClusterChanges {
    private final CaptureInput whole;
    private final CaptureHistory cluster;
    private final Wanted wanted;
    private final long from;
    private final long to;
    private final Period period;
    /** Changes of brokers' settings that a wanted topic inherits, by offset. */
    private final Set<Long> inherited = ConcurrentHashMap.newKeySet();

    /** For a period that may have been given as times, which other branches reach at other offsets. */
    public ClusterChanges(CaptureInput whole, CaptureHistory cluster, Wanted wanted, Period period) {
        this.wanted = wanted;
        this.whole = whole;
        this.cluster = cluster;
        this.period = period;
        this.from = period.from();
        this.to = period.to();
    }

    /**
     * Passes on the changes group by group.
     *
     * @throws IOException when a file cannot be read any more
     */
    public void groups(Consumer<ChangeGroup> listener) throws IOException {
        Grouping grouping = new Grouping(wanted.isAll() ? listener : group -> group.only(this::wants).ifPresent(listener));
        all(grouping::add);
        grouping.finish();
    }

    /**
     * Only the difference between the first and the last moment of the period, by kind and name.
     *
     * @throws IOException when a file cannot be read any more
     */
    public List<LoggedChange> net() throws IOException {
        NetChanges net = new NetChanges();
        for (Branch main : cluster.main().stream().toList()) {
            walk(main, from, to, net);
        }
        return net.changes().stream().filter(logged -> wants(logged.change())).toList();
    }

    /**
     * Times in which any partition had a problem, in their order.
     *
     * @param unclean    partitions that got a leader that was not in sync: messages may be lost
     * @param partitions whether there was any partition to look at
     * @param gap        whether a part of the log is missing, so that there can have been more
     * @param felt       a clause on what clients felt before Kafka noticed that a broker was down
     */
    public record Outages(List<Spell> spells, List<String> unclean, boolean partitions, boolean gap, Optional<String> felt) {
        public Outages {
            spells = List.copyOf(spells);
            unclean = List.copyOf(unclean);
        }
    }

    /**
     * Finds the times when partitions had no leader, or too few replicas in sync.
     *
     * @throws IOException when a file cannot be read any more
     */
    public Outages outages(Consumer<Outage> listener) throws IOException {
        return OutageView.of(whole.analysis(cluster).orThrow(), wanted, from, to, listener);
    }

    private boolean wants(Change change) {
        return wanted.wants(change) || change.entity().kind() == Kind.CONFIG && inherited.contains(change.at().offset());
    }

    /**
     * Passes on every single change.
     *
     * @throws IOException when a file cannot be read any more
     */
    public void each(Consumer<LoggedChange> listener) throws IOException {
        all(logged -> {
            if (wants(logged.change())) {
                listener.accept(logged);
            }
        });
    }

    private void all(Consumer<LoggedChange> listener) throws IOException {
        Deque<Branch> others = new ArrayDeque<>(
            cluster.branches().stream().filter(branch -> !branch.isMain())
            .sorted(Comparator.comparingLong(ClusterChanges::fork)).toList());
        Map<Branch, List<LoggedChange>> lost = new HashMap<>();
        for (Branch other : others) {
            lost.put(other, new ArrayList<>());
            walkAside(other, lost.get(other)::add);
        }
        for (Branch main : cluster.main().stream().toList()) {
            walk(main, from, to, change -> {
                while (!others.isEmpty() && fork(others.peek()) <= change.change().at().offset()) {
                    lost.get(others.remove()).forEach(listener);
                }
                listener.accept(change);
            });
        }
        others.forEach(other -> lost.get(other).forEach(listener));
    }

    /** Another branch can be longer than the main one, and has its own times. */
    private void walkAside(Branch branch, Consumer<LoggedChange> listener) throws IOException {
        long first = from;
        long end = to >= cluster.main().orElseThrow().held().endOffset() && to > from + 1 ? Long.MAX_VALUE : to;
        if (period.timeFrom().isPresent()) {
            LogClock clock = new LogClock(cluster, branch);
            first = clock.firstAfter(period.timeFrom().getAsLong() - 1).orElse(Long.MAX_VALUE);
            end = clock.firstAfter(period.timeTo().getAsLong() - 1).orElse(Long.MAX_VALUE);
        }
        if (Math.max(first, fork(branch)) < end) {
            walk(branch, Math.max(first, fork(branch)), end, listener);
        }
    }

    private static long fork(Branch branch) {
        return branch.forkOffset().orElse(0);
    }

    private void walk(Branch branch, long first, long end, Consumer<LoggedChange> listener) throws IOException {
        try (StateFold fold = whole.analysis(cluster).replay(branch, wanted.needsPartitions())) {
            whole.analysis(cluster).skip(fold, first);
            fold.advance(end, change -> {
                if (change.entity().kind() == Kind.CONFIG && wanted.name().isPresent() && change.differences().stream()
                    .anyMatch(setting -> InheritedSettings.reaches(wanted, fold.state(), change.entity(), setting.attribute()))) {
                    inherited.add(change.at().offset());
                }
                listener.accept(new LoggedChange(change, cluster));
            });
        }
    }
}
