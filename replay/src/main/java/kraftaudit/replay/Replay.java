package kraftaudit.replay;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.branch.BranchFinder;
import kraftaudit.replay.branch.BranchRecords;
import kraftaudit.replay.branch.Clusters;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.branch.Variants;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.Checkpoints;
import kraftaudit.replay.copy.ControlRecordStateMachine;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.LogEvents;
import kraftaudit.replay.copy.LogReading;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.traces.LoggedProgress;
import kraftaudit.replay.copy.traces.Resignation;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.copy.traces.StrayElection;
import kraftaudit.replay.proof.Proof;

/** Turns scans into histories. This is the door of the module. */
public final class Replay {
    private Replay() {
    }

    /**
     * Replays the copies, grouped by cluster. Copies belong together if their logs agree on the first batch that they have in
     * common. Copies without a common offset belong together if they have the same cluster id.
     *
     * @return one history for each cluster, in the order of its first copy
     */
    public static List<CaptureHistory> replay(List<DirectoryScan> scans, Profile profile, ReplayOptions options) {
        List<Clusters.Group> groups = Clusters.of(scans);
        List<DirectoryScan> allLogs = groups.stream().flatMap(group -> group.logs().stream()).toList();
        return histories(groups, logs -> Clusters.names(logs, allLogs), profile, options, List.of());
    }

    /**
     * Replays some of the copies without the rest. They keep their names.
     *
     * @param known proofs about these copies that needed the rest
     */
    public static List<CaptureHistory> regroup(List<CopyHistory> copies, List<CaptureHistory.OtherDirectory> others,
        Profile profile, ReplayOptions options, List<Proof> known) {
        Map<DirectoryScan, CopyId> names = new IdentityHashMap<>();
        copies.forEach(copy -> names.put(copy.scan(), copy.id()));
        others.forEach(other -> names.put(other.scan(), other.id()));
        List<DirectoryScan> scans = names.keySet().stream().sorted(Comparator.comparing(scan -> scan.directory().label()))
            .toList();
        return histories(Clusters.of(scans), logs -> logs.stream().map(names::get).toList(), profile, options, known);
    }

    private static List<CaptureHistory> histories(List<Clusters.Group> groups, Function<List<DirectoryScan>, List<CopyId>> naming,
        Profile profile, ReplayOptions options, List<Proof> known) {
        List<CaptureHistory> histories = new ArrayList<>();
        for (Clusters.Group group : groups) {
            List<DirectoryScan> logs = group.logs().stream().sorted(Clusters.byNode()).toList();
            List<DirectoryScan> others = group.others().stream().sorted(Clusters.byNode()).toList();
            List<CopyId> names = naming.apply(logs);
            List<CopyHistory> copies = new ArrayList<>();
            List<String> tied = new ArrayList<>();
            Set<DirectoryScan> tiedById = Set.copyOf(group.tiedByIdOnly());
            List<Integer> differing = StrayElection.firstOfEachStart(logs);
            for (int i = 0; i < logs.size(); i++) {
                copies.add(copy(names.get(i), logs.get(i), firstElection(logs.get(i), differing, logs, names), profile.apiKey()));
                if (tiedById.contains(logs.get(i))) {
                    tied.add(names.get(i).name());
                }
            }
            List<CaptureHistory.OtherDirectory> rest = new ArrayList<>();
            List<CopyId> otherNames = Clusters.names(others, others);
            for (int i = 0; i < others.size(); i++) {
                rest.add(new CaptureHistory.OtherDirectory(otherNames.get(i), others.get(i)));
            }
            List<CopyHistory> compared = Variants.marked(copies);
            histories.add(BranchBuilder.history(Clusters.clusterIds(group), compared, rest, tied, options,
                BranchFinder.of(compared, profile.apiKey()), known));
        }
        return histories;
    }

    /** Replays the copies of one cluster with other options. Reuses everything that does not depend on them. */
    public static CaptureHistory again(CaptureHistory history, ReplayOptions options) {
        List<BranchRecords> parts = BranchFinder.inOrder(history.branches().stream().flatMap(branch -> branch.parts().stream()));
        CaptureHistory replayed = BranchBuilder.history(history.clusterIds(), history.copies(), history.others(),
            history.tiedByIdOnly(), options, parts, List.of());
        Optional<String> inUse = history.main().filter(main -> history.conflict())
            .flatMap(main -> main.copies().stream().findFirst())
            .filter(copy -> !replayed.conflict() || !replayed.main().orElseThrow().copies().contains(copy));
        return BranchBuilder.withLogged(inUse.map(copy -> withMain(replayed, copy)).orElse(replayed),
            LoggedByLeaders.in(history));
    }

    /**
     * Makes the branch of a copy the main one, if the proofs conflict. After a restore, the log in use can have lower epochs than
     * the one that it replaced. Each branch keeps only what its own copies prove.
     */
    public static CaptureHistory withMain(CaptureHistory history, String copy) {
        return BranchBuilder.withMain(history, copy);
    }

    /** The same history with the static voters that its leaders wrote to their text logs, by epoch. */
    @SuppressWarnings("exports")
    public static CaptureHistory withLoggedLists(CaptureHistory history, Map<Integer, StaticList> logged) {
        LoggedByLeaders known = LoggedByLeaders.in(history);
        return logged.isEmpty() ? history
            : BranchBuilder.withLogged(history, new LoggedByLeaders(logged, known.resignations(), known.progress()));
    }

    /** The same, and with what the nodes logged about each voters record. */
    @SuppressWarnings("exports")
    public static CaptureHistory withLoggedProgress(CaptureHistory history, Map<Cause, LoggedProgress> progress,
        List<Resignation> resignations) {
        return progress.isEmpty() && resignations.isEmpty() ? history
            : BranchBuilder.withLogged(history, new LoggedByLeaders(LoggedByLeaders.in(history).lists(), resignations, progress));
    }

    /** The election that replaces a {@link StrayElection} at the start of a log. */
    private static Optional<LogState.Sourced> firstElection(DirectoryScan log, List<Integer> candidates, List<DirectoryScan> logs,
        List<CopyId> names) {
        DirectoryScan best = log;
        Optional<LogState.Sourced> election = Optional.empty();
        boolean beginsAtZero = LogReading.held(log.segments()).startOffset() == 0;
        for (int i : candidates) {
            if (beginsAtZero && StrayElection.yields(best, logs.get(i))) {
                best = logs.get(i);
                election = Optional.of(new LogState.Sourced(best.segments().get(0).events().get(0), names.get(i).name()));
            }
        }
        return election;
    }

    private static CopyHistory copy(CopyId name, DirectoryScan scan, Optional<LogState.Sourced> election, int clusterIdKey) {
        HeldOffsets held = LogReading.held(scan.segments());
        List<Event> events = LogReading.events(scan.segments(), held);
        List<CheckpointFacts> checkpoints = Checkpoints.of(name.name(), scan);
        List<CheckpointFacts> bootstraps = Checkpoints.bootstraps(name.name(), scan);
        Optional<CheckpointFacts> bootstrap = bootstraps.stream().filter(b -> b.usable() && b.kraftVersion().orElse(0) > 0)
            .findFirst();
        List<LogState.Sourced> sourced = new ArrayList<>();
        events.forEach(event -> sourced.add(new LogState.Sourced(event, name.name())));
        if (election.isPresent() && held.epochAt(0).isPresent()) {
            events.set(0, election.get().event());
            sourced.set(0, election.get());
        }
        return new CopyHistory(name, scan, held, LogReading.epochs(scan.segments(), events, checkpoints),
            ControlRecordStateMachine.replay(held, new LogEvents(sourced), checkpoints, bootstrap, clusterIdKey), checkpoints,
                    bootstraps);
    }
}
