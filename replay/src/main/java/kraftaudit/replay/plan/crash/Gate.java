package kraftaudit.replay.plan.crash;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies a plan to a cluster, and says what it would lose. No plan is printed that has not passed here. */
public final class Gate {
    private Gate() {
    }

    /** Why a plan must not be followed. */
    public enum Flaw {
        /** Followed to its end, it leaves records neither in their topic nor saved, in some order of starts. */
        LOSES,
        /** At some point, its own elections or cuts take records out of a topic unasked. Saving them is no excuse. */
        WORSE_THAN_PLAIN_START,
        /** If it is interrupted and the nodes then start by themselves, more is lost than without it. */
        UNSAFE_HALFWAY,
        /** At some point, a majority of the controllers can go on without the batch that another one has. */
        SPLITS_QUORUM,
        /** It starts a quorum that can drop the records on which this check relies. */
        UNSETTLED,
        /** It starts a node that is blocked. */
        STAYS_BLOCKED
    }

    public record Objection(Flaw flaw, List<Loss> losses) {
    }

    /**
     * Empty if the plan is safe. It is not blamed for what the nodes that are running lose without it.
     *
     * @param stages in their order. The steps of one stage are on different nodes or folders, and can be done in any order
     */
    public static Optional<Objection> check(ClusterAtEnd cluster, List<List<Step>> stages) {
        Progress progress = new Progress(cluster);
        Map<String, List<Loss>> inevitable = byPartition(progress.losses(progress::isStarted));
        boolean changes = stages.stream().flatMap(List::stream).anyMatch(step -> !(step instanceof Step.Start));
        Map<String, List<Loss>> withoutPlan = changes ? byPartition(progress.losses(any -> true)) : Map.of();
        boolean startsAny = false;
        for (List<Step> stage : stages) {
            // The operator can pause after any start, so whatever protects the messages has to be in place before it.
            List<Loss> early = startsAny && !stage.isEmpty() ? beyond(progress.losses(progress::isStarted), inevitable)
                : List.of();
            if (!early.isEmpty()) {
                return Optional.of(new Objection(Flaw.LOSES, early));
            }
            Optional<Objection> halfway = apply(stage, progress, withoutPlan);
            if (halfway.isPresent()) {
                return halfway;
            }
            startsAny |= stage.stream().anyMatch(Step.Start.class::isInstance);
        }
        boolean installs = stages.stream().flatMap(List::stream).anyMatch(Step.Install.class::isInstance);
        if (startsAny && !installs && cluster.isUnsettled() && progress.hasQuorum(progress::isStarted)) {
            return Optional.of(new Objection(Flaw.UNSETTLED, List.of()));
        }
        List<Loss> losses = startsAny ? beyond(progress.losses(progress::isStarted), inevitable) : List.of();
        return losses.isEmpty() ? Optional.empty() : Optional.of(new Objection(Flaw.LOSES, losses));
    }

    /** Stops after each step, and lets every node start that can. */
    private static Optional<Objection> apply(List<Step> stage, Progress progress, Map<String, List<Loss>> withoutPlan) {
        if (releasesTooEarly(stage)) {
            return Optional.of(new Objection(Flaw.SPLITS_QUORUM, List.of()));
        }
        IntPredicate canStart = node -> !progress.isBlocked(node);
        // In the worst order, the brokers' folders change while the controllers can still start.
        for (Step step : stage.stream().filter(one -> !(one instanceof Step.Edit))
            .sorted(Comparator.comparing(one -> !(one instanceof Step.Cut))).toList()) {
            progress.apply(step);
            if (step instanceof Step.Start && progress.isBlocked(step.node())) {
                return Optional.of(new Objection(Flaw.STAYS_BLOCKED, List.of()));
            } else if (progress.canSplit() || step instanceof Step.Start && progress.isOvertaken(step.node())) {
                return Optional.of(new Objection(Flaw.SPLITS_QUORUM, List.of()));
            }
            if (progress.hasQuorum(canStart)) {
                RepairBatch batch = progress.batch();
                if (touched(step, progress).anyMatch(partition -> progress.isWorseThanPlainStart(partition, batch, canStart))) {
                    return Optional.of(new Objection(Flaw.WORSE_THAN_PLAIN_START, List.of()));
                }
                List<Loss> worse = beyond(touched(step, progress)
                    .flatMap(partition -> progress.losses(partition, batch, canStart).stream()).toList(), withoutPlan);
                if (!worse.isEmpty()) {
                    return Optional.of(new Objection(Flaw.UNSAFE_HALFWAY, worse));
                }
            }
        }
        return Optional.empty();
    }

    /** In some order, one controller can then start with the batch before the others are blocked. */
    private static boolean releasesTooEarly(List<Step> stage) {
        return stage.stream().anyMatch(Step.Block.class::isInstance) && stage.stream().anyMatch(Step.Release.class::isInstance);
    }

    /** The partitions that a step can put into a worse position. */
    private static Stream<ClusterAtEnd.Partition> touched(Step step, Progress progress) {
        return switch (step) {
            case Step.Release _, Step.Install _ -> progress.partitions().stream();
            case Step.Cut cut -> Stream.of(progress.partition(cut.partition()));
            case Step.Serve serve -> Stream.ofNullable(progress.partition(serve.partition()));
            case Step.Block _, Step.Save _, Step.Edit _, Step.TakeOut _, Step.RestoreEpochs _, Step.Start _ -> Stream.empty();
        };
    }

    private static Map<String, List<Loss>> byPartition(List<Loss> losses) {
        return losses.stream().collect(Collectors.groupingBy(Loss::partition));
    }

    /** The losses that are not among some others. */
    private static List<Loss> beyond(List<Loss> losses, Map<String, List<Loss>> others) {
        return losses.stream().flatMap(loss -> {
            List<Loss> known = others.getOrDefault(loss.partition(), List.of());
            if (loss.isDoubt()) {
                return known.contains(loss) ? Stream.empty() : Stream.of(loss);
            }
            Loss rest = loss.without(known.stream().map(Loss::records).reduce(Offsets.NONE, Offsets::plus));
            return rest.isEmpty() ? Stream.empty() : Stream.of(rest);
        }).toList();
    }
}
