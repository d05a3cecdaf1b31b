package kraftaudit.audit.facts;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntConsumer;
import kraftaudit.audit.facts.replicas.Elections;
import kraftaudit.audit.facts.replicas.Import;
import kraftaudit.audit.facts.replicas.Migration;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.access.AclHistory;
import kraftaudit.replay.account.Account;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.cluster.ClusterWalk;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.cluster.Journal;
import kraftaudit.replay.cluster.Observer;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.health.HealthObserver;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Incidents;
import kraftaudit.replay.health.QuorumHealth;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.CheckpointCheck;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.StateFold;
import kraftaudit.replay.state.Unreplayable;

/** What one walk along each branch of a cluster has found. {@link Analysis} explains the parts. */
record Walked(Optional<ClusterState> end, Origin last, Coverage coverage, Health health, Journal journal,
    List<Incident> incidents, List<CheckpointCheck.Result> checkpoints, Map<Branch, List<Unreplayable>> unreplayable,
    Optional<IOException> failure, AclHistory acls, Map<Branch, Journal> otherJournals) {
    /** @param elections follows the walk if the capture has partition folders */
    static Walked of(Analysis analysis, Elections elections, IntConsumer progress) {
        Optional<Branch> main = analysis.cluster().main();
        try {
            return main.isEmpty() ? nothing(Coverage.Reason.NO_LOG, Optional.empty())
                : walk(analysis, main.get(), elections, progress);
        } catch (IOException gone) {
            return nothing(Coverage.Reason.UNREADABLE, Optional.of(gone));
        }
    }

    private static Walked nothing(Coverage.Reason why, Optional<IOException> failure) {
        return new Walked(Optional.empty(), new Origin(-1, -1, -1, false), Coverage.none(why), Health.NONE, new Journal(0),
            List.of(), List.of(), Map.of(), failure, new AclHistory(OptionalLong.empty()), Map.of());
    }

    /** For each broker whose release did not cap min ISR, the offset at which it registered with a later one. */
    private static Map<Integer, Long> uncappedUntil(Branch main) {
        int highest = KnownReleases.highestLevelWithout(Behaviour.CAPS_MIN_ISR);
        Map<Integer, Long> until = new HashMap<>();
        Set<Integer> upgraded = new HashSet<>();
        main.state().events().only(Event.RegisterBroker.class).forEach(registration -> {
            VersionRange levels = registration.features().get(LogState.METADATA_VERSION);
            int broker = registration.brokerId();
            if (levels != null && levels.max() <= highest && !upgraded.contains(broker)) {
                until.put(broker, Long.MAX_VALUE);
            } else if (upgraded.add(broker)) {
                until.replace(broker, registration.at().offset());
            }
        });
        return until;
    }

    private static Walked walk(Analysis analysis, Branch main, Elections elections, IntConsumer progress) throws IOException {
        CaptureHistory cluster = analysis.cluster();
        Map<Integer, ServerSettings> settings = analysis.settingsInForce();
        HealthObserver observer = new HealthObserver(broker -> settings.containsKey(broker) ? settings.get(broker).minIsr()
            : OptionalInt.empty(), uncappedUntil(main), Account.suspicions(analysis.quorum()));
        Journal journal = new Journal(0);
        List<CheckpointCheck.Result> checkpoints = new ArrayList<>();
        AclHistory acls = new AclHistory(main.held().epochAt(0).isEmpty() ? OptionalLong.empty()
            : OptionalLong.of(new LogClock(cluster, main).timeAt(0)));
        ClusterWalk.Result result = walk(analysis, main, analysis.nodes().stream().anyMatch(NodeCopy::hasFolders)
            ? List.of(observer, journal, acls, elections) : List.of(observer, journal, acls), checkpoints, progress);
        Health health = observer.finish(result.end());
        List<Coverage.Hole> holes = new ArrayList<>(health.holes());
        Migration.of(result.end(), analysis.nodes()).filter(Migration::isBeforeImport)
            .ifPresent(migration -> holes.add(new Coverage.Hole(Coverage.Reason.IN_ZOOKEEPER, 0, Long.MAX_VALUE, 0)));
        // Nobody changed what was imported.
        List<Change> made = Import.of(cluster).map(imported -> journal.changes().stream()
            .filter(change -> !imported.has(change.at())).toList()).orElse(journal.changes());
        Map<Branch, List<Unreplayable>> unreplayable = new HashMap<>(Map.of(main, result.unreplayable()));
        Map<Branch, Journal> journals = new HashMap<>();
        Map<Branch, Journal> forks = new LinkedHashMap<>();
        for (Branch other : cluster.branches().subList(1, cluster.branches().size())) {
            long fork = other.forkOffset().orElseThrow();
            Journal own = new Journal(fork);
            unreplayable.put(other, walk(analysis, other, List.of(own), checkpoints, progress).unreplayable());
            journals.put(other, own);
            if (!other.held().isEmpty() && !other.apart()) {
                forks.put(other, own);
            }
            if (other.provenHeldEnd() > fork) {
                holes.add(new Coverage.Hole(Coverage.Reason.OTHER_QUORUM, fork, other.held().endOffset(),
                    other.held().endOffset() - fork));
            }
        }
        List<Episode> quorum = QuorumHealth.of(cluster, health, journal.changes(), forks, analysis.textLogs()).stream()
            // Several copies can leave the main branch at the same record.
            .distinct()
            .filter(episode -> episode.type() != Episode.Type.SPLIT || analysis.lineage().behindConflict(cluster).isEmpty())
            .filter(episode -> analysis.lineage().breaks().stream().noneMatch(event -> isPartOf(event, episode))).toList();
        List<Incident> incidents = Incidents.of(cluster, health, quorum, made, result.last(), analysis.absences())
            .stream().map(incident -> withLostChanges(incident, forks.values())).toList();
        return new Walked(Optional.of(result.end()), result.last(), result.coverage().with(holes), health, journal,
            incidents, List.copyOf(checkpoints), unreplayable, Optional.empty(), acls, journals);
    }

    private static Incident withLostChanges(Incident incident, Collection<Journal> forks) {
        return incident.type() != Incident.Type.LOST_CHANGES ? incident
            : forks.stream().filter(fork -> fork.times().indexOf(incident.from()) == 0).findFirst()
                .map(fork -> incident.withLost(fork.first())).orElse(incident);
    }

    /** @param checkpoints those that were compared on other branches; it gets those of this one */
    private static ClusterWalk.Result walk(Analysis analysis, Branch branch, List<Observer> observers,
        List<CheckpointCheck.Result> checkpoints, IntConsumer progress) throws IOException {
        Set<CheckpointFacts> compared = Collections.newSetFromMap(new IdentityHashMap<>());
        checkpoints.forEach(result -> compared.add(result.withLog().checkpoint()));
        progress.accept(0);
        try (StateFold fold = analysis.replay(branch, true)) {
            if (Runtime.getRuntime().availableProcessors() > 1) {
                fold.useSecondThread();
            }
            fold.reportTo(progress, Long.MAX_VALUE);
            ClusterWalk.Result result = ClusterWalk.along(analysis.cluster(), branch, fold, observers, checkpoint ->
                !compared.contains(checkpoint) && !isOfOtherSide(checkpoint, branch, analysis.cluster()));
            checkpoints.addAll(result.checkpoints());
            return result;
        }
    }

    /** If two sides of a split use the same epoch, the name of a checkpoint fits both. */
    private static boolean isOfOtherSide(CheckpointFacts checkpoint, Branch branch, CaptureHistory cluster) {
        return cluster.conflict() && cluster.copy(checkpoint.copy()).stream()
            .flatMapToLong(copy -> copy.held().forkWithinEpoch(branch.held()).stream())
            .anyMatch(fork -> fork < checkpoint.id().endOffset());
    }

    /**
     * A restored log is silent from the backup on, although the quorum worked then, and all its controllers start again. The
     * changes that it undid look like a tail that was never committed.
     */
    private static boolean isPartOf(Break event, Episode episode) {
        if (episode.type() == Episode.Type.LOST_CHANGES) {
            Origin first = episode.from();
            return event.isCertain() && event.undid(first.offset(), first.timestamp()) && first.offset() < event.reached();
        }
        boolean isRestore = event.kind() == Break.Kind.RESTORE && !event.fork().orElseThrow().byRecovery();
        if (!isRestore && event.kind() != Break.Kind.INTERLUDE) {
            return false;
        }
        long ended = episode.ended().orElse(episode.began()).time();
        boolean endsWithIt = ended >= event.time() && ended - Absences.SLACK_MS <= event.during().last();
        return endsWithIt && (episode.type() == Episode.Type.CONTROLLER_RESTART
            || episode.type() == Episode.Type.NO_QUORUM_LEADER && episode.began().time() < event.during().last());
    }
}
