package kraftaudit.audit.views.changes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.replicas.Import;
import kraftaudit.audit.facts.replicas.Migration;
import kraftaudit.audit.facts.words.MigrationWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Kind;

/** Parts of the log that are in no copy: what changed there is known only from checkpoints, or not at all. */
public final class MissingLog {
    private static final int SHOWN = 3;

    /** People give the beginning and the end of the log in whole seconds. */
    private static final long SECOND = 1000;

    private MissingLog() {
    }

    /** Sentences about the offsets {@code [from, to)}; none if the log is whole. */
    public static List<String> sentences(CaptureHistory cluster, long from, long to) {
        List<String> sentences = new ArrayList<>();
        for (Branch main : cluster.main().stream().toList()) {
            long start = main.held().startOffset();
            Import.of(cluster).filter(imported -> imported.last() >= from && imported.first() < to)
                .ifPresent(imported -> sentences.add(MigrationWords.of(imported)));
            if (main.held().isEmpty()) {
                sentences.add("No copy holds a record of the log; this is what checkpoints say.");
            } else if (from < start) {
                sentences.add("The log begins at offset " + start + "; "
                    + (firstCheckpoint(cluster, main, main.held().gaps().stream().mapToLong(EpochRange::baseOffset).min()
                    .orElse(main.held().endOffset()))
                    ? "what was set before it is known from a checkpoint, unless it changed before that checkpoint."
                    : "what was set before it is unknown."));
            }
            List<EpochRange> gaps = main.held().gaps().stream().filter(gap -> gap.baseOffset() < to && gap.endOffset() > from)
                .toList();
            gaps.stream().limit(SHOWN).forEach(gap -> sentences.add((gap.endOffset() - gap.baseOffset() == 1
                ? "Offset " + gap.baseOffset() + " is" : "Offsets " + gap.baseOffset() + " to " + (gap.endOffset() - 1) + " are")
                + " in no copy: what changed there shows only in a later checkpoint, if there is one."));
            if (gaps.size() > SHOWN) {
                sentences.add((gaps.size() - SHOWN) + " more such gaps follow.");
            }
        }
        return sentences;
    }

    /** A sentence about a state that a gap in the log makes uncertain; empty if nothing does. */
    public static Optional<String> doubted(ClusterState state) {
        if (Migration.isStillInZooKeeper(state)) {
            return Optional.of(MigrationWords.STILL_IN_ZOOKEEPER);
        }
        return state.doubtedBelow() == 0 ? unnamed(state)
            : Optional.of("No checkpoint shows the state after that, so what was set before offset " + state.doubtedBelow()
            + " may have changed since, and more may exist than is shown.");
    }

    private static Optional<String> unnamed(ClusterState state) {
        List<String> things = Stream.of(Kind.TOPIC, Kind.ACL).filter(kind -> state.unnamed(kind) > 0)
            .map(kind -> English.count(state.unnamed(kind), kind == Kind.ACL ? "ACL" : "topic")).toList();
        return things.isEmpty() ? Optional.empty() : Optional.of("The lists are incomplete: of " + English.and(things)
            + " no copy has more than the id.");
    }

    /** A sentence about a cluster that split, followed by what is shown of it; empty for every other cluster. */
    public static Optional<String> split(CaptureHistory cluster, String shown) {
        return cluster.conflict() ? Optional.of("Two quorums committed different records: " + shown) : Optional.empty();
    }

    /**
     * Sentences about a period that the log does not cover, so that silence is not taken for an answer.
     *
     * @param from milliseconds since 1970, empty if no time was given
     * @param to   exclusive
     */
    public static List<String> outside(CaptureHistory cluster, OptionalLong from, OptionalLong to) {
        List<String> sentences = new ArrayList<>();
        for (Branch main : cluster.main().stream().toList()) {
            LogClock clock = new LogClock(cluster, main);
            long begins = clock.start().orElse(0);
            long ends = clock.end().orElse(Long.MAX_VALUE);
            if (to.isPresent() && from.orElse(0) >= to.getAsLong()) {
                sentences.add("This period ends before it begins.");
            } else if (to.isPresent() && to.getAsLong() <= begins - Math.floorMod(begins, SECOND)) {
                sentences.add("The log begins at " + Times.second(begins) + ", which is later.");
                sentences.add(Period.covered(cluster));
            } else if (to.orElse(0) - SECOND > ends && to.getAsLong() < Long.MAX_VALUE || from.orElse(0) > ends) {
                sentences.add("The log ends at " + Times.second(ends) + ": what happened later is not in these copies.");
                sentences.add(Period.covered(cluster));
            }
        }
        return sentences;
    }

    /** Says so if the log covers only the later part of a period. */
    public static List<String> beginsWithin(CaptureHistory cluster, OptionalLong from, OptionalLong to) {
        OptionalLong begins = cluster.main().map(main -> new LogClock(cluster, main).start()).orElse(OptionalLong.empty());
        if (begins.isEmpty() || from.isEmpty() || from.getAsLong() + SECOND > begins.getAsLong()
            || to.orElse(Long.MAX_VALUE) <= begins.getAsLong()) {
            return List.of();
        }
        return List.of("The log begins at " + Times.second(begins.getAsLong()) + ": the period before that is not in these "
            + "copies.");
    }

    private static boolean firstCheckpoint(CaptureHistory cluster, Branch main, long to) {
        return cluster.named(main.copies()).flatMap(copy -> copy.checkpoints().stream())
            .anyMatch((CheckpointFacts facts) -> facts.usable() && facts.id().endOffset() <= to
            && facts.id().endOffset() >= main.held().startOffset());
    }
}
