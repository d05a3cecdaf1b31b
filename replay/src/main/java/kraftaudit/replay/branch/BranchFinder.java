package kraftaudit.replay.branch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.ControlRecordStateMachine;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.LogEvents;
import kraftaudit.replay.copy.LogState;

/** Sorts the copies of a cluster into branches, and joins the offsets that the copies of a branch hold. */
public final class BranchFinder {
    private static final Comparator<CopyHistory> LONGEST_FIRST = Comparator.<CopyHistory>comparingInt(r -> end(r).epoch())
        .thenComparingLong(r -> end(r).endOffset()).reversed()
        .thenComparing(r -> r.held().startOffset())
        .thenComparing(r -> r.id().name());

    private BranchFinder() {
    }

    /**
     * @param copies       copies of one cluster
     * @param clusterIdKey api key of the profile
     * @return one branch for every log end that no other copy continues; the one with the highest (last epoch, end offset) is
     *         first
     */
    public static List<BranchRecords> of(List<CopyHistory> copies, int clusterIdKey) {
        List<CopyHistory> longestFirst = new ArrayList<>(copies);
        List<CopyHistory> nothing = copies.stream().filter(r -> r.held().isEmpty() && r.checkpoints().isEmpty())
            .sorted(Comparator.comparing(r -> r.id().name())).toList();
        longestFirst.removeAll(nothing);
        longestFirst.sort(LONGEST_FIRST);
        List<List<CopyHistory>> groups = new ArrayList<>();
        List<HeldOffsets> held = new ArrayList<>();
        for (CopyHistory copy : longestFirst) {
            boolean placed = false;
            for (int i = 0; i < groups.size(); i++) {
                if (liesOn(copy, held.get(i), groups.get(i)) && !(placed && isBeforeCutTail(copy, groups.get(i).get(0)))) {
                    groups.get(i).add(copy);
                    held.set(i, join(held.get(i), copy.held()));
                    placed = true;
                }
            }
            if (!placed) {
                groups.add(new ArrayList<>(List.of(copy)));
                held.add(copy.held());
            }
        }
        List<CopyHistory> all = new ArrayList<>(longestFirst);
        all.addAll(nothing);
        List<BranchRecords> branches = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            branches.add(records(held.get(i), groups.get(i), all, clusterIdKey));
        }
        if (branches.isEmpty()) {
            formatted(nothing, clusterIdKey).ifPresent(branches::add);
        }
        return branches;
    }

    /** A collector keeps each truncated tail as a copy. With all earlier months on its branch, each would repeat their work. */
    private static boolean isBeforeCutTail(CopyHistory copy, CopyHistory longest) {
        return copy.held().endOffset() < longest.held().startOffset() && CollectedNotes.isExcerpt(longest.id().label());
    }

    /** The branches that were found for some copies, in their original order. */
    public static List<BranchRecords> inOrder(Stream<BranchRecords> branches) {
        return branches.sorted(Comparator.comparing(branch -> branch.on().get(0), LONGEST_FIRST)).toList();
    }

    /** The records of several stretches of one history, given newest first. */
    public static BranchRecords joined(List<BranchRecords> parts, List<CopyHistory> all) {
        return records(parts.stream().map(BranchRecords::held).reduce(BranchFinder::join).orElseThrow(),
            parts.stream().flatMap(part -> part.on().stream()).distinct().toList(), all, parts.get(0).clusterIdKey());
    }

    /** If no node was ever started, the voters from formatting are all that is known, provided that all copies agree on them. */
    private static Optional<BranchRecords> formatted(List<CopyHistory> copies, int clusterIdKey) {
        List<CheckpointFacts> zeros = copies.stream().flatMap(copy -> copy.bootstraps().stream())
            .filter(zero -> zero.usable() && zero.kraftVersion().orElse(0) > 0 && zero.voters().isPresent()).toList();
        if (zeros.stream().map(zero -> zero.voters().get()).distinct().count() != 1) {
            return Optional.empty();
        }
        HeldOffsets nothing = new HeldOffsets(List.of(), OptionalLong.empty());
        return Optional.of(new BranchRecords(nothing, copies,
            ControlRecordStateMachine.replay(nothing, new LogEvents(List.of()), List.of(), Optional.of(zeros.get(0)),
                    clusterIdKey), List.of(),
            Map.of(), clusterIdKey));
    }

    /**
     * Whether the whole log of a copy is certainly on a branch. An epoch has only one leader, so two logs with records of the
     * same epoch agree up to the point where the shorter one ends in that epoch. So the branch must reach the end of the copy
     * in the copy's last epoch. Agreement further down is not enough, because damage can hide where the copy left the branch.
     */
    private static boolean liesOn(CopyHistory copy, HeldOffsets held, List<CopyHistory> on) {
        CheckpointId end = end(copy);
        boolean reaches = held.endOfEpoch(end.epoch(), Long.MAX_VALUE - 1) >= end.endOffset() || hasCheckpointAt(end, on);
        return reaches && copy.held().divergence(held).isEmpty() && ordered(join(copy.held(), held));
    }

    private static boolean hasCheckpointAt(CheckpointId end, List<CopyHistory> copies) {
        for (CopyHistory copy : copies) {
            for (CheckpointFacts checkpoint : copy.checkpoints()) {
                if (checkpoint.id().epoch() == end.epoch() && checkpoint.id().endOffset() >= end.endOffset()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Where a copy's log ends, and in which epoch. Without records, those of its newest checkpoint. */
    private static CheckpointId end(CopyHistory copy) {
        return copy.held().isEmpty() ? copy.checkpoints().get(copy.checkpoints().size() - 1).id()
            : new CheckpointId(copy.held().endOffset(), copy.held().lastEpoch().getAsInt());
    }

    private static boolean ordered(HeldOffsets held) {
        int epoch = -1;
        for (EpochRange range : held.ranges()) {
            if (range.epoch() < epoch) {
                return false;
            }
            epoch = range.epoch();
        }
        return true;
    }

    /** The offsets that two logs hold together. They must not diverge. */
    static HeldOffsets join(HeldOffsets first, HeldOffsets second) {
        List<EpochRange> all = new ArrayList<>(first.ranges());
        all.addAll(second.ranges());
        all.sort(Comparator.comparingLong(EpochRange::baseOffset));
        List<EpochRange> joined = new ArrayList<>();
        long next = 0;
        for (EpochRange range : all) {
            long from = joined.isEmpty() ? range.baseOffset() : Math.max(next, range.baseOffset());
            if (from < range.endOffset()) {
                joined.add(new EpochRange(from, range.endOffset(), range.epoch()));
                next = range.endOffset();
            }
        }
        List<EpochRange> gaps = new HeldOffsets(joined, OptionalLong.empty()).gaps();
        Map<Long, Long> variants = new HashMap<>(first.variants());
        variants.putAll(second.variants());
        return new HeldOffsets(joined, gaps.stream().mapToLong(EpochRange::baseOffset).findFirst(), variants);
    }

    private static BranchRecords records(HeldOffsets held, List<CopyHistory> on, List<CopyHistory> all, int clusterIdKey) {
        LogEvents events = on.get(0).held().ranges().equals(held.ranges()) ? on.get(0).state().events() : merged(on);
        List<CheckpointFacts> checkpoints = on.stream().flatMap(r -> r.checkpoints().stream()).toList();
        return new BranchRecords(held, List.copyOf(on),
            ControlRecordStateMachine.replay(held, events, checkpoints, bootstrap(events, all), clusterIdKey),
            Contradictions.of(held, on, all), forks(held, all), clusterIdKey);
    }

    private static Map<String, Long> forks(HeldOffsets held, List<CopyHistory> all) {
        Map<String, Long> forks = new HashMap<>();
        for (CopyHistory copy : all) {
            OptionalLong withinEpoch = held.forkWithinEpoch(copy.held());
            OptionalLong fork = withinEpoch.isPresent() ? withinEpoch : forkBeforeCommonEpoch(held, copy.held());
            fork.ifPresent(offset -> forks.put(copy.id().name(), offset));
        }
        return forks;
    }

    /** Two logs that have parted can only reach the same epoch if two quorums each elected a leader for it. */
    private static OptionalLong forkBeforeCommonEpoch(HeldOffsets one, HeldOffsets other) {
        return one.divergence(other).stream().filter(fork -> one.ranges().stream().filter(range -> range.endOffset() > fork)
            .anyMatch(range -> other.endOfEpoch(range.epoch(), Long.MAX_VALUE - 1) > fork)).findFirst();
    }

    /** The events of several copies, each from the first one that holds it. */
    private static LogEvents merged(List<CopyHistory> on) {
        HeldOffsets covered = new HeldOffsets(List.of(), OptionalLong.empty());
        List<LogState.Sourced> events = new ArrayList<>();
        for (CopyHistory source : on) {
            for (LogState.Sourced sourced : source.state().events()) {
                Event event = sourced.event();
                if (covered.epochAt(event.at().offset()).isEmpty()) {
                    events.add(sourced);
                }
            }
            covered = join(covered, source.held());
        }
        events.sort(Comparator.comparingLong(s -> s.event().at().offset()));
        return new LogEvents(events);
    }

    /** The zero checkpoint that counted at the start: the first leader's, or that of any copy if it has a kraft.version. */
    private static Optional<CheckpointFacts> bootstrap(LogEvents events, List<CopyHistory> all) {
        OptionalInt leader = events.only(Event.LeaderChange.class).mapToInt(Event.LeaderChange::leaderId).findFirst();
        Map<Integer, CheckpointFacts> byRank = new TreeMap<>();
        for (CopyHistory copy : all) {
            for (CheckpointFacts facts : copy.bootstraps()) {
                if (facts.kraftVersion().orElse(0) > 0 && facts.usable()) {
                    boolean first = leader.isPresent() && copy.id().nodeId().equals(leader);
                    byRank.putIfAbsent(first ? 0 : 1, first ? facts : withoutVoters(facts));
                }
            }
        }
        return byRank.values().stream().findFirst();
    }

    /** Another node's zero checkpoint shows that the quorum was dynamic from the start, but not which voters it started with. */
    private static CheckpointFacts withoutVoters(CheckpointFacts facts) {
        return new CheckpointFacts(facts.copy(), facts.id(), facts.file(), facts.scan(), facts.usable(), facts.whyNot(),
            facts.timestamp(), facts.kraftVersion(), Optional.empty(), facts.features(), facts.clusterIds());
    }
}
