package kraftaudit.audit.compliance;

import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.Registrations;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.controllers.Rollback;
import kraftaudit.audit.controllers.SuccessiveLogs;
import kraftaudit.audit.history.Histories;
import kraftaudit.audit.members.DuplicateControllers;
import kraftaudit.audit.members.Members;
import kraftaudit.audit.quorum.Extent;
import kraftaudit.audit.quorum.Extents;
import kraftaudit.audit.quorum.Split;
import kraftaudit.audit.words.Names;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.members.Concern;
import kraftaudit.replay.nodes.Absence;
import kraftaudit.replay.nodes.Interval;
import kraftaudit.replay.nodes.NodeHistory;
import kraftaudit.replay.order.CopyDates;

/** The signs of a second history: a split, a log that may be one, a log that was wiped, and two machines with one node id. */
final class OtherHistories {
    private static final NextStep AUDIT = RuleControls.AUDIT;

    private final Analysis analysis;
    private final CaptureHistory cluster;
    private final SuccessiveLogs logs;

    OtherHistories(Analysis analysis) {
        this.analysis = analysis;
        cluster = analysis.cluster();
        logs = SuccessiveLogs.of(analysis);
    }

    List<Ruling> all() {
        if (cluster.main().isEmpty()) {
            return List.of();
        }
        Stream<Ruling> splits = Split.all(cluster).stream().filter(split -> !isWipe(split)).map(this::split);
        UncopiedLogs uncopied = new UncopiedLogs(analysis);
        return Stream.of(splits, secondLog(), rivals(), uncopied.wipes(), duplicates(), uncopied.ofOtherLists(),
            StaticJumps.of(analysis), Rollback.all(analysis).stream().map(OtherHistories::rollback))
            .flatMap(Function.identity()).toList();
    }

    /** The lost records were written during what this log shows as one long high watermark. */
    private static Ruling rollback(Rollback rollback) {
        Instant after = Instant.ofEpochMilli(Extents.startOfSecond(rollback.time())).plusSeconds(1);
        return Judgement.fail(rollback.sentence(), NextStep.of("Find out which changes were lost, and repeat them. To check the "
            + "time after that, begin with --since " + after + ".")).shownBy(rollback.evidence())
            .during(Extent.of(rollback.offset(), rollback.offset()));
    }

    /** A branch has ended once each of its nodes was copied again with the main history. */
    static Extent extentOf(Branch other, CaptureHistory cluster) {
        List<String> onMain = cluster.main().orElseThrow().copies();
        long fork = other.forkOffset().orElseThrow();
        long end = other.holders().stream().flatMap(name -> cluster.copy(name).stream())
            .mapToLong(holder -> FileExtents.laterCopies(holder, cluster).filter(later -> onMain.contains(later.id().name()))
                // Without dates, the copies are sorted by their epochs, and a restore turns those back.
                .filter(later -> CopyDates.lastWritten(later).orElse(-1) >= CopyDates.lastWritten(holder).orElse(-1))
                .mapToLong(later -> later.held().endOffset()).filter(last -> last > fork).findFirst().orElse(Long.MAX_VALUE))
            .max().orElse(Long.MAX_VALUE);
        return Extent.of(fork == 0 ? Long.MIN_VALUE : fork, end);
    }

    private Ruling split(Split split) {
        NextStep step = split.isBetweenCaptures(cluster) ? NextStep.of("If the controllers were restored from a backup, check "
            + "the copies from before and after that separately.") : AUDIT;
        String where = split.other().branch().apart() ? ", and the copies do not show where they parted."
            : " from offset " + Names.number(split.offset()) + " on.";
        return Judgement.fail(split.sentence() + " Both sides committed different records" + where, step)
            .during(extentOf(split.other().branch(), cluster));
    }

    private boolean isWipe(Split split) {
        Set<String> other = Set.copyOf(split.other().branch().copies());
        Set<String> main = Set.copyOf(split.main().branch().copies());
        return logs.all().size() > 1 && logs.all().stream().noneMatch(log -> log.hasAnyOf(main) && log.hasAnyOf(other));
    }

    /** Conflicting records or a repeated election rule out a wrong clock. */
    Stream<Ruling> secondLog() {
        return logs.restart().stream().map(restart -> {
            String again = restart.summary();
            boolean isCertain = Split.all(cluster).stream().anyMatch(this::isWipe) || new UncopiedLogs(analysis).isAnyLogged();
            Judgement judgement = isCertain ? Judgement.fail(again + ", so it was wiped.", separately())
                : Judgement.incomplete(again + ". It was wiped, unless a clock was set back.", separately());
            return judgement.shownBy(restart.evidence()).during(Extent.ALWAYS);
        });
    }

    private NextStep separately() {
        List<SuccessiveLogs.Log> all = logs.all();
        if (all.size() < 2 || !LogOfPeriod.hasEnded(all.get(all.size() - 2), all.get(all.size() - 1))) {
            return NextStep.of("Copy " + notCopiedAgain(all) + " again, with server.log, to see which log is in use now. Leave "
                + "out the copies of nodes that no longer exist.");
        }
        return NextStep.of("Find out why the log began again. Check the first log with --until "
            + Instant.ofEpochMilli(Extents.startOfSecond(all.get(0).last())) + ", and the newest with --since "
            + Instant.ofEpochMilli(Extents.startOfSecond(all.get(all.size() - 1).first())) + ".");
    }

    private static String notCopiedAgain(List<SuccessiveLogs.Log> all) {
        List<Integer> nodes = all.stream().flatMap(log -> log.nodes().stream())
            .filter(node -> !all.get(all.size() - 1).nodes().contains(node)).flatMapToInt(OptionalInt::stream).distinct().sorted()
            .boxed().toList();
        return nodes.isEmpty() ? "every node" : Names.nodes("node", nodes);
    }

    private Stream<Ruling> rivals() {
        return cluster.branches().stream().skip(1).filter(this::mayHaveCommitted).map(rival -> Judgement.incomplete("The log of "
            + Names.some(rival.holders().stream()) + " has records that the others lack, and the copies do not show whether they "
            + "were committed.", AUDIT).during(extentOfRival(rival)));
    }

    /** Records that are only possibly committed cast no doubt on the time after all their holders were shut down. */
    private Extent extentOfRival(Branch rival) {
        Extent extent = extentOf(rival, cluster);
        long stopped = rival.holders().stream().flatMap(name -> cluster.copy(name).stream())
            .map(copy -> Histories.of(analysis).node(copy.id().nodeId().orElse(-1)))
            .mapToLong(node -> node.isLeftStopped() ? shutdown(node) : Long.MAX_VALUE).max().orElse(Long.MAX_VALUE);
        return new Extent(extent.first(), extent.last(), new Interval(Long.MIN_VALUE, stopped));
    }

    private static long shutdown(NodeHistory node) {
        return node.last().flatMap(Absence::ending).orElseThrow().at().utc().orElse(Long.MAX_VALUE);
    }

    /** Records that the committed log excludes are lost, unless a second quorum or an emptied voter may have committed them. */
    private boolean mayHaveCommitted(Branch other) {
        Branch main = cluster.main().orElseThrow();
        long last = other.held().endOffset() - 1;
        return other.held().lastEpoch().stream()
            .anyMatch(epoch -> main.excludes(last, epoch) && cluster.status(last, epoch) != Status.LOST);
    }

    private Stream<Ruling> duplicates() {
        Stream<Ruling> registered = DuplicateControllers.episodes(analysis).stream().map(episode -> duplicate(episode.node())
            .shownBy("its registration keeps changing its address from offset " + Names.number(episode.first()) + " on")
            .during(Extent.of(episode.first(), episode.isOngoing() ? Long.MAX_VALUE : episode.last() + 1)));
        boolean hasNodeTwice = analysis.copiesOfNodes().size() > analysis.nodes().size() || !analysis.neighbours().isEmpty();
        List<Integer> copied = hasNodeTwice ? Members.of(analysis).concerned(Concern.Type.TWIN) : List.of();
        return Stream.concat(copied.stream().map(node -> duplicate(node)
            .shownBy("the copies " + Names.some(cluster.series().of(node).stream().map(copy -> copy.id().name())))
            .during(Extent.from(secondAddress(node)))), registered);
    }

    private long secondAddress(int node) {
        List<Registrations.Registration> own = Registrations.of(analysis).all().stream()
            .filter(one -> one.controller() && one.node() == node).toList();
        return own.stream().filter(one -> own.get(0).logged() && !one.endpoints().equals(own.get(0).endpoints()))
            .mapToLong(Registrations.Registration::from).findFirst().orElse(Long.MIN_VALUE);
    }

    private static Judgement duplicate(int node) {
        return Judgement.fail("Two machines have acted as controller " + node + ".", AUDIT);
    }
}
