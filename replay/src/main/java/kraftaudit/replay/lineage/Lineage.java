package kraftaudit.replay.lineage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.cluster.TextLogs;

/**
 * The generations of one cluster, the breaks between them, and the present. Every command reads this, and none decides it again.
 *
 * @param generations the oldest first, and the present last
 * @param breaks      those of all generations, the oldest first
 */
public record Lineage(List<Generation> generations, List<Break> breaks) {
    public Lineage(List<Generation> generations) {
        this(generations, generations.stream().flatMap(one -> Stream.concat(one.breaks().stream(), one.endedBy().stream()))
            .sorted(Comparator.comparingLong(Break::time)).toList());
    }

    public Lineage {
        generations = List.copyOf(generations);
        for (int i = 0; i < generations.size(); i++) {
            if (generations.get(i).endedBy().isEmpty() != (i == generations.size() - 1)) {
                throw new IllegalArgumentException("every generation but the last must have ended");
            }
        }
    }

    /** A time for which one generation's copies are the evidence. */
    public record Part(Generation generation, Interval time) {
    }

    /** For a history whose copies were not sorted into generations. */
    public static Lineage of(CaptureHistory history, TextLogs logs) {
        return new Lineage(List.of(new Generation(history, logs, Optional.empty(), LoggedBreaks.of(history, logs))));
    }

    public Generation present() {
        return generations.getLast();
    }

    public List<Generation> earlier() {
        return generations.subList(0, generations.size() - 1);
    }

    /** The restore or wipe with which the copies of one generation begin. */
    public Optional<Break> beginningOf(CaptureHistory history) {
        return generations.stream().takeWhile(one -> one.history() != history).filter(one -> !one.isSideOfSplit())
            .flatMap(one -> one.endedBy().stream()).reduce((earlier, later) -> later);
    }

    /** The number of the generation that wrote at a time, from 1. It also counts those that only a text log shows. */
    public int numberAt(long time) {
        return 1 + (int) breaks().stream().filter(event -> event.kind().isSuccession() && event.time() <= time).count();
    }

    /** The break that leaves open which log the cluster uses now; empty if the present is certain. */
    public Optional<Break> doubt() {
        return breaks().stream().filter(this::hidesPresent).reduce((earlier, later) -> later);
    }

    private boolean hidesPresent(Break event) {
        CaptureHistory now = present().history();
        if (event.isUnfinished() && cannotComeBack(event, now)) {
            return false;
        }
        boolean hasEarlierLog = event.hasHolderIn(now);
        return switch (event.basis()) {
            case UNORDERED_COPIES -> true;
            case CURRENT_COPIES -> !event.isCertain() || event.kind().mayBeTwoClusters()
                || event.kind().isSuccession() && (hasEarlierLog || now.conflict());
            case EARLIER_COPIES -> !event.isCertain() || hasEarlierLog;
            case TEXT_LOG -> event.kind().isSuccession() && event.time() > new LogPlaces(now).end();
        };
    }

    /** Only a voter can bring the earlier log back, and only until the later log has a higher epoch. */
    private static boolean cannotComeBack(Break event, CaptureHistory now) {
        Branch main = now.main().orElseThrow();
        if (!main.copies().contains(event.sources().getLast()) || main.lastVoters().isEmpty()) {
            return false;
        }
        return event.holders().stream().filter(main.lastVoters().get()::hasId).flatMap(node -> now.series().of(node).stream())
            .allMatch(copy -> copy.held().lastEpoch().orElse(0) < main.held().lastEpoch().orElse(0));
    }

    /**
     * The break that explains the conflict in a history: a node has kept an earlier log, and no quorum has split.
     * The node's copy stays in the present, because the advice about its next start needs it.
     */
    public Optional<Break> behindConflict(CaptureHistory history) {
        long rivals = history.branches().stream()
            .filter(branch -> branch.provenEnd() > branch.forkOffset().orElse(Long.MAX_VALUE)).count();
        if (history != present().history() || !history.conflict() || rivals != 1) {
            return Optional.empty();
        }
        return breaks().stream().filter(event -> event.leavesEarlierLog() && event.hasHolderIn(history))
            .filter(event -> doubt().orElse(event).equals(event)).reduce((earlier, later) -> later);
    }

    /**
     * Divides all of time among the generations. The past that a restored log shares with the lost one goes to whichever has
     * more of its records.
     */
    public List<Part> parts() {
        List<Generation> chain = generations.stream().filter(one -> !one.isSideOfSplit()).toList();
        List<Part> parts = new ArrayList<>();
        long from = Long.MIN_VALUE;
        for (int i = 0; i < chain.size(); i++) {
            Generation generation = chain.get(i);
            Optional<Break.Fork> fork = generation.endedBy().flatMap(Break::fork);
            if (fork.isPresent() && fork.get().keptTime() >= from) {
                Generation best = withMostBelow(fork.get().offset(), chain.subList(i, chain.size()));
                if (best != generation) {
                    parts.add(new Part(best, new Interval(from, fork.get().keptTime())));
                    from = fork.get().keptTime() + 1;
                }
            }
            long until = Math.max(from, generation.endedBy().map(event -> event.time() - 1).orElse(Long.MAX_VALUE));
            parts.add(new Part(generation, new Interval(from, until)));
            from = until + 1;
        }
        return parts;
    }

    /** Among a generation and those of its successors that have kept its records below an offset. */
    private static Generation withMostBelow(long offset, List<Generation> successive) {
        long kept = successive.stream().map(one -> one.endedBy().flatMap(Break::fork))
            .takeWhile(fork -> fork.isPresent() && fork.get().offset() >= offset).count();
        return successive.stream().limit(kept + 1).max(Comparator.comparingLong(one -> one.history().main().orElseThrow().held()
            .ranges().stream().mapToLong(range -> Math.max(0, Math.min(offset, range.endOffset()) - range.baseOffset())).sum()))
            .orElseThrow();
    }

    /** The generation that wrote at a time. */
    public Generation at(long time) {
        return parts().stream().filter(part -> part.time().last() >= time).findFirst().orElseThrow().generation();
    }

    /** The same, but during an interlude the log that was given up afterwards. */
    public Generation inUseAt(long time) {
        return earlier().stream().filter(one -> one.endedBy().filter(event -> event.kind() == Break.Kind.INTERLUDE
            && event.during().first() <= time && time < event.during().last()).isPresent()).findFirst().orElseGet(() -> at(time));
    }
}
