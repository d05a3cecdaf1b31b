package kraftaudit.replay.lineage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.order.CopyOrder;

/**
 * The copies of a capture, sorted into generations:
 * <ol>
 * <li>Replay them together, to learn what each had committed.
 * <li>Sort the copies with one cluster id into {@link Side sides}. A healthy cluster has one, and is finished here.
 * <li>Compare each side with the next one that contradicts it.
 * <li>Replay a side that has ended by itself, so that no offset or epoch is compared across a break.
 * </ol>
 */
public final class SortedCopies {
    private final List<CaptureHistory> present = new ArrayList<>();
    /** By the name of one copy of the cluster's present history. */
    private final Map<String, List<Found>> breaks = new HashMap<>();
    private final Profile profile;
    private final ReplayOptions options;

    /** @param ended the replay of the earlier side, if that has ended */
    record Found(Break event, Optional<CaptureHistory> ended) {
    }

    public SortedCopies(List<DirectoryScan> scans, Profile profile, ReplayOptions options) {
        this.profile = profile;
        this.options = options;
        List<CaptureHistory> together = Replay.replay(scans, profile, options);
        present.addAll(together);
        together.stream().filter(history -> history.main().isPresent() && history.clusterIds().size() == 1)
            .collect(Collectors.groupingBy(CaptureHistory::clusterIds, LinkedHashMap::new, Collectors.toList())).values()
            .stream().filter(family -> !isOneLog(family)).forEach(this::sort);
    }

    private static boolean isOneLog(List<CaptureHistory> family) {
        List<Branch> branches = family.getFirst().branches();
        return family.size() == 1 && branches.size() == 1 && branches.getFirst().held().gaps().isEmpty();
    }

    /** The clusters without the generations that have ended. */
    public List<CaptureHistory> present() {
        return List.copyOf(present);
    }

    /** @param cluster one of {@link #present}, which may have gained directories since */
    public Lineage lineageOf(CaptureHistory cluster, TextLogs logs) {
        List<Found> own = foundIn(cluster).toList();
        Stream<Found> ofOtherSides = present.stream().filter(other -> other.clusterIds().equals(cluster.clusterIds()))
            .flatMap(this::foundIn);
        return new LineageBuilder(Stream.concat(own.stream(), ofOtherSides).map(Found::event).toList()).of(cluster, own, logs);
    }

    private Stream<Found> foundIn(CaptureHistory cluster) {
        return cluster.copies().stream().flatMap(copy -> breaks.getOrDefault(copy.id().name(), List.of()).stream());
    }

    private void sort(List<CaptureHistory> family) {
        List<Side> sides = Side.sort(CommittedLog.allOf(family));
        if (sides.size() < 2) {
            return;
        }
        List<CopyHistory> copies = family.stream().flatMap(history -> history.copies().stream()).toList();
        Map<CopyHistory, Integer> sideOf = new IdentityHashMap<>();
        sides.forEach(side -> side.logs().forEach(log -> sideOf.put(log.copy(), sides.indexOf(side))));
        CopyOrder order = new CopyOrder(copies, copy -> sideOf.getOrDefault(copy, 0), Set.of());
        for (int i = 1; i < sides.size() - 1; i++) {
            sides.get(i - 1).logs().stream().filter(log -> order.isCurrent(log.copy().id().name()))
                .forEach(sides.get(i)::inherit);
        }
        Set<CopyHistory> setAside = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Side> successors = new ArrayList<>(sides.subList(sides.size() - 1, sides.size()));
        List<Found> found = new ArrayList<>();
        Map<Side, TwoSides> replaced = new HashMap<>();
        for (int i = sides.size() - 2; i >= 0; i--) {
            Side side = sides.get(i);
            Optional<TwoSides> pair = successors.stream()
                .map(later -> new TwoSides(side, later, order, replaced.containsKey(later)))
                .filter(TwoSides::contradict).min(Comparator.comparingLong(two -> two.toBreak().time()));
            if (pair.isEmpty()) {
                continue;
            }
            Break event = pair.get().toBreak();
            Optional<CaptureHistory> ended = Optional.empty();
            if (event.basis() == Break.Basis.EARLIER_COPIES) {
                ended = Optional.of(replay(side, pair.get().ofEarlierLog()));
                Set<CopyId> own = ended.get().copies().stream().map(CopyHistory::id).collect(Collectors.toSet());
                copies.stream().filter(copy -> own.contains(copy.id())).forEach(setAside::add);
                pair.get().shared().stream().filter(log -> replaced.values().stream().allMatch(two -> two.keeps(log)))
                    .map(CommittedLog::copy).forEach(setAside::remove);
            }
            if (event.kind().isSuccession() && event.basis() != Break.Basis.UNORDERED_COPIES) {
                replaced.put(side, pair.get());
            }
            found.add(0, new Found(event, ended));
            if (event.kind().isSuccession() || ended.isEmpty()) {
                successors.add(0, side);
            }
        }
        List<CaptureHistory> left = setAside.isEmpty() ? family
            : replace(family, copies.stream().filter(copy -> !setAside.contains(copy)).toList());
        CaptureHistory inUse = inUse(left, found);
        breaks.put(inUse.copies().getFirst().id().name(), found);
        if (found.stream().map(Found::event).anyMatch(Break::leavesEarlierLog)) {
            String newest = sides.getLast().furthest().copy().id().name();
            present.replaceAll(history -> history == inUse ? Replay.withMain(history, newest) : history);
        }
    }

    /** The history that lists the breaks: the one that has replaced the others, or else the one with the most nodes. */
    private static CaptureHistory inUse(List<CaptureHistory> family, List<Found> found) {
        Optional<String> successor = found.stream().map(Found::event).reduce((earlier, later) -> later)
            .filter(last -> last.kind().isSuccession()).map(last -> last.sources().get(1));
        return family.stream().filter(history -> successor.flatMap(history::copy).isPresent()).findFirst()
            .orElseGet(() -> Collections.max(family, Comparator.comparingInt(history -> history.series().current().size())));
    }

    /** What the operator says about stopped nodes and the high watermark is about the present. */
    private CaptureHistory replay(Side side, List<CopyHistory> copies) {
        return Replay.regroup(copies, List.of(), profile,
            new ReplayOptions(false, Optional.empty(), options.staticVoters()), side.furthest().undone().stream().toList())
            .stream()
            .filter(history -> history.copy(side.furthest().copy().id().name()).isPresent()).findFirst().orElseThrow();
    }

    private List<CaptureHistory> replace(List<CaptureHistory> family, List<CopyHistory> copies) {
        List<CaptureHistory> left = Replay.regroup(copies, family.stream().flatMap(one -> one.others().stream()).toList(),
            profile, options, List.of());
        int place = present.indexOf(family.getFirst());
        present.removeAll(family);
        present.addAll(place, left);
        return left;
    }
}
