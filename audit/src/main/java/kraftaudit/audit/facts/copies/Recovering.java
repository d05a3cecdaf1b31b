package kraftaudit.audit.facts.copies;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.Tip;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.traces.VoterDisks;
import kraftaudit.replay.lineage.Break;

/** Ranks copies by what recovering from them would lose. */
public final class Recovering {
    private final CaptureHistory history;
    private final Branch main;
    private final long provenEnd;
    /** The epoch of the last proven record, if the name of a checkpoint tells it. */
    private final OptionalInt provenEpoch;
    private final Optional<VoterSpan> lastProven;
    private final List<Voter> everAppended;
    private final Collection<EpochRange> rivals;

    private Recovering(CaptureHistory history, Branch main) {
        this.history = history;
        this.main = main;
        this.provenEnd = history.provenEnd();
        this.provenEpoch = history.copies().stream().flatMap(copy -> copy.checkpoints().stream())
            .filter(checkpoint -> !history.conflict() && checkpoint.id().endOffset() == provenEnd)
            .mapToInt(checkpoint -> checkpoint.id().epoch()).max();
        this.lastProven = votersAt(provenEnd).or(() -> votersAt(main.provenEnd()));
        List<Voter> ever = new ArrayList<>(everAppended(history));
        main.spans().stream().filter(s -> s.source() == VoterSource.STATIC).map(main::asConfigured)
            .flatMap(s -> s.voters().stream()).forEach(set -> ever.addAll(set.voters()));
        this.everAppended = List.copyOf(ever);
        this.rivals = rivals();
    }

    private Optional<VoterSpan> votersAt(long end) {
        return end == 0 ? Optional.empty() : main.spans().stream().filter(s -> s.from() <= end && end <= s.to())
            .map(main::asConfigured).filter(s -> s.source() != VoterSource.UNKNOWN && s.voters().isPresent()).findFirst();
    }

    /** Every voter of every voters record in the capture; a static quorum has none. */
    public static List<Voter> everAppended(CaptureHistory history) {
        List<Voter> voters = new ArrayList<>();
        for (Branch branch : history.branches()) {
            branch.state().voters().steps().forEach(step -> step.value().map(VoterSet::voters).ifPresent(voters::addAll));
        }
        return voters;
    }

    /** Which copy is safest to recover from, if no checkpoint has a wrong state. */
    public static Recovery recovery(CaptureHistory history) {
        return recovery(history, Set.of(), List.of(), Optional.empty());
    }

    /**
     * The same, with the restores that only text logs, earlier copies or the folders of topics show.
     *
     * @param wrong names of copies with a checkpoint whose state is not that of the log; an equal copy is preferred
     */
    public static Recovery recovery(Analysis analysis, Set<String> wrong) {
        List<Recovery.Undone> undone = new ArrayList<>();
        Generations.lostTails(analysis).forEach((tail, restore) ->
            undone.add(new Recovery.Undone(tail.copies(), tail.forkOffset().orElse(0), restore.reached())));
        for (Break event : Generations.breaksOf(analysis)) {
            boolean isRestore = event.kind() == Break.Kind.RESTORE || event.kind() == Break.Kind.RESTORE_OR_WIPE;
            // If current copies are on both sides, the ranking itself shows what each of them lacks.
            boolean isGone = event.basis() == Break.Basis.EARLIER_COPIES
                || event.basis() == Break.Basis.TEXT_LOG && Generations.lostTail(event, analysis.cluster()).isEmpty();
            if (isRestore && isGone && event.lostCommits()) {
                undone.add(new Recovery.Undone(List.of(), event.undoneFrom(), event.reached()));
            }
        }
        return recovery(analysis.cluster(), wrong, undone, SplitSides.of(analysis).insteadOfMain());
    }

    private static Recovery recovery(CaptureHistory history, Set<String> wrong, List<Recovery.Undone> undone,
            Optional<PreferredSide> side) {
        return history.main().map(main -> new Recovering(history, main).ranking(wrong, undone, side))
            .orElse(new Recovery(List.of(), Optional.empty(), List.of(), Optional.empty(), List.of(), List.of(), 0,
            Optional.empty(), true, List.of(), List.of(), Optional.empty()));
    }

    private Recovery ranking(Set<String> wrong, List<Recovery.Undone> undone, Optional<PreferredSide> side) {
        Predicate<CopyHistory> bad = copy -> wrong.contains(copy.id().name()) || copy.checkpoints().stream()
            .filter(checkpoint -> checkpoint.file().kind() == FileKind.CHECKPOINT).reduce((first, last) -> last)
            .filter(newest -> !newest.usable()).isPresent();
        List<CopyHistory> byTip = new ArrayList<>(history.copies());
        byTip.sort(Comparator.comparing(Tip::of).reversed().thenComparing(this::role).thenComparing(bad::test)
            .thenComparing(copy -> !history.series().isCurrent(copy.id().name())).thenComparing(copy -> copy.id().name()));
        List<CopyHistory> current = byTip.stream().filter(copy -> history.series().isCurrent(copy.id().name())).toList();
        Optional<CopyHistory> ofSide = side.flatMap(one -> byTip.stream()
            .filter(copy -> one.branch().holders().contains(copy.id().name()) && missingStart(copy).isEmpty()).findFirst());
        // An earlier capture is the better source only if the disks have lost something since.
        Optional<CopyHistory> best = ofSide.or(() -> recommended(current).filter(this::holdsProven))
            .or(() -> recommended(byTip));
        List<Recovery.Ranked> ranking = byTip.stream().map(copy -> ranked(copy, best)).toList();
        List<String> equals = best.isEmpty() ? List.of() : current.stream()
            .filter(copy -> copy != best.get() && Tip.of(copy).equals(Tip.of(best.get()))
            && role(copy) == role(best.get()) && holdsProven(copy) && !bad.test(copy))
            .map(copy -> copy.id().name()).toList();
        List<Voter> voters = lastProven.flatMap(VoterSpan::voters).map(VoterSet::voters).orElse(List.of());
        return new Recovery(ranking, best.map(copy -> copy.id().name()), equals, lastProven,
            voters.stream().filter(v -> !Copies.of(history, v).isEmpty()).toList(),
            voters.stream().filter(v -> Copies.of(history, v).isEmpty()).toList(), provenEnd, rest(current),
            everAppended.isEmpty(), history.copies().stream().filter(bad).map(copy -> copy.id().name()).toList(), undone,
            ofSide.flatMap(_ -> side));
    }

    /**
     * The first copy in the ranking that holds every proven record, or simply the first one if none does. Copies of a majority of
     * the voters hold everything that was committed, so in that case a voter's copy comes before a longer one of a broker.
     */
    private Optional<CopyHistory> recommended(List<CopyHistory> byTip) {
        List<CopyHistory> filled = byTip.stream().filter(copy -> Tip.of(copy).endOffset() > 0).toList();
        List<CopyHistory> complete = filled.stream().filter(this::holdsProven).toList();
        Optional<CopyHistory> voter = complete.stream().filter(copy -> majorityHere() && role(copy) != Recovery.Role.OBSERVER)
            .filter(CopyDates::isDisk).findFirst();
        return voter.or(() -> complete.stream().findFirst()).or(() -> filled.stream().findFirst());
    }

    private boolean majorityHere() {
        return lastProven.flatMap(VoterSpan::voters)
            .map(set -> set.voters().stream().filter(this::hasDisk).map(Voter::id)
            .distinct().count() >= set.majority()).orElse(false);
    }

    private boolean hasDisk(Voter voter) {
        return Copies.of(history, voter).stream().anyMatch(CopyDates::isDisk);
    }

    private Recovery.Role role(CopyHistory copy) {
        if (everAppended.isEmpty()) {
            return Recovery.Role.UNKNOWN;
        }
        boolean proven = lastProven.flatMap(VoterSpan::voters).map(set -> isOneOf(copy, set.voters())).orElse(false);
        return proven ? Recovery.Role.VOTER : isOneOf(copy, everAppended) ? Recovery.Role.OTHER_VOTER : Recovery.Role.OBSERVER;
    }

    private static boolean isOneOf(CopyHistory copy, List<Voter> voters) {
        return voters.stream().anyMatch(voter -> VoterDisks.isOf(voter, copy.id()));
    }

    // ---- what a copy lacks ----

    private Recovery.Ranked ranked(CopyHistory copy, Optional<CopyHistory> best) {
        Tip tip = Tip.of(copy);
        long held = heldEnd(copy);
        long lacksProven = Math.max(0, provenEnd - held);
        OptionalLong fork = copy.held().divergence(main.held());
        boolean older = best.isPresent() && best.get() != copy && tip.endOffset() > Tip.of(best.get()).endOffset()
            && tip.epoch() < Tip.of(best.get()).epoch();
        return new Recovery.Ranked(copy.id().name(), role(copy), tip.epoch(), tip.endOffset(), copy.held().firstBreak(),
            missingStart(copy), lacksProven > 0 ? OptionalLong.of(held) : OptionalLong.empty(), lacksProven, fork.isEmpty()
            && !main.copies().contains(copy.id().name()),
            Math.max(0, main.held().endOffset() - Math.max(held, provenEnd)) + lacksOfRivals(copy, tip), fork,
            fork.isPresent() ? Math.max(0, tip.endOffset() - fork.getAsLong()) : 0, older);
    }

    /** The undecided records of the other branches, by epoch. Nodes that were not copied may have committed them. */
    private Collection<EpochRange> rivals() {
        Map<Integer, EpochRange> byEpoch = new TreeMap<>();
        history.branches().stream().filter(branch -> !branch.isMain()).flatMap(branch -> branch.held().ranges().stream())
            .filter(range -> range.endOffset() > main.provenEnd()).forEach(range -> {
                long onMain = main.held().endOfEpoch(range.epoch(), range.endOffset() - 1);
                long from = Math.max(range.baseOffset(), Math.max(main.provenEnd(), onMain));
                if (from < range.endOffset() && history.status(from, range.epoch()) == Status.UNPROVEN) {
                    byEpoch.merge(range.epoch(), new EpochRange(from, range.endOffset(), range.epoch()),
                        BinaryOperator.maxBy(Comparator.comparingLong(EpochRange::endOffset)));
                }
            });
        return byEpoch.values();
    }

    private long lacksOfRivals(CopyHistory copy, Tip tip) {
        return rivals.stream().mapToLong(range -> range.endOffset() - Math.max(range.baseOffset(),
            copy.held().endOfEpoch(range.epoch(), Math.min(tip.endOffset(), range.endOffset()) - 1))).sum();
    }

    /** A checkpoint ahead of its log can show that the last proven record is another one than a copy has at that offset. */
    private long heldEnd(CopyHistory copy) {
        boolean other = provenEpoch.stream().anyMatch(epoch -> copy.held().epochAt(provenEnd - 1).orElse(epoch) != epoch)
            && copy.checkpoints().stream().noneMatch(own -> own.startable() && own.id().endOffset() >= provenEnd);
        return Math.min(Tip.endOn(copy, main.held()), other ? provenEnd - 1 : Long.MAX_VALUE);
    }

    private boolean holdsProven(CopyHistory copy) {
        return heldEnd(copy) >= provenEnd && missingStart(copy).isEmpty();
    }

    /** The first offset of the state that is missing: the log starts above it, and no usable checkpoint covers it. */
    private static OptionalLong missingStart(CopyHistory copy) {
        long start = copy.held().startOffset();
        boolean covered = copy.held().isEmpty() || start == 0
            || copy.checkpoints().stream().anyMatch(c -> c.startable() && c.id().endOffset() >= start);
        return covered ? OptionalLong.empty() : OptionalLong.of(copy.checkpointEnd());
    }

    // ---- what only observers hold ----

    private Optional<Recovery.Rest> rest(List<CopyHistory> byTip) {
        if (everAppended.isEmpty()) {
            return Optional.empty();
        }
        List<CopyHistory> voters = byTip.stream().filter(copy -> role(copy) != Recovery.Role.OBSERVER).toList();
        List<CopyHistory> observers = byTip.stream()
            .filter(copy -> role(copy) == Recovery.Role.OBSERVER && main.copies().contains(copy.id().name())).toList();
        long votersEnd = voters.stream().mapToLong(copy -> Tip.endOn(copy, main.held())).max().orElse(0);
        List<CopyHistory> ahead = observers.stream().filter(copy -> Tip.endOn(copy, main.held()) > votersEnd).toList();
        if (ahead.isEmpty() || voters.isEmpty()) {
            return Optional.empty();
        }
        long end = ahead.stream().mapToLong(copy -> Tip.endOn(copy, main.held())).max().getAsLong();
        int epoch = Tip.of(ahead.get(0)).epoch();
        return Optional.of(new Recovery.Rest(ahead.stream().map(copy -> copy.id().name()).toList(), votersEnd, end,
            epoch < 0 ? OptionalInt.empty() : OptionalInt.of(epoch), Math.min(end, Math.max(votersEnd, provenEnd))));
    }
}
