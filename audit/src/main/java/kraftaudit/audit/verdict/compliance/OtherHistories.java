package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.WipedMetadata;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.members.DuplicateControllers;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.NodeHistory;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.textlog.Ending;

/** The signs of a second history that lasts: a split, a log that may be one, stray partitions, and one node id twice. */
final class OtherHistories {
    private static final NextStep AUDIT = RuleControls.AUDIT;

    private final Analysis analysis;
    private final CaptureHistory cluster;

    OtherHistories(Analysis analysis) {
        this.analysis = analysis;
        cluster = analysis.cluster();
    }

    List<Ruling> all() {
        if (cluster.main().isEmpty()) {
            return List.of();
        }
        return Stream.of(Split.all(cluster).stream().map(this::split), rivals(), strays(), duplicates(), StaticJumps.of(analysis))
            .flatMap(Function.identity()).toList();
    }

    /** A wipe is not repaired while brokers still have the partitions of the earlier log. */
    private Stream<Ruling> strays() {
        boolean beginsAtZero = cluster.main().orElseThrow().held().epochAt(0).isPresent();
        List<Integer> brokers = beginsAtZero ? WipedMetadata.brokersShowing(analysis) : List.of();
        return brokers.stream().map(broker -> Judgement.fail(WipedMetadata.wasRestored(analysis, broker)
                ? "The metadata log went back, and lost topics that a broker still has."
                : "The cluster had an earlier metadata log, which was wiped.", AUDIT)
            .shownBy("broker " + broker + " has partitions of topics that this log never had").during(Extent.ALWAYS));
    }

    /** A branch has ended once each of its nodes was copied again with the main history. */
    static Extent extentOf(Branch other, CaptureHistory cluster) {
        List<String> onMain = cluster.main().orElseThrow().copies();
        long fork = other.forkOffset().orElseThrow();
        long end = cluster.named(other.holders())
            .mapToLong(holder -> FileExtents.laterCopies(holder, cluster).filter(later -> onMain.contains(later.id().name()))
                .mapToLong(later -> later.held().endOffset()).filter(last -> last > fork).findFirst().orElse(Long.MAX_VALUE))
            .max().orElse(Long.MAX_VALUE);
        return Extent.of(fork == 0 ? Long.MIN_VALUE : fork, end);
    }

    private Ruling split(Split split) {
        Optional<Break> succession = Split.succession(analysis);
        if (succession.isPresent()) {
            return Judgement.fail("The log from before " + BreakWords.name(succession.get()) + " is still on "
                + Names.nodes("node", succession.get().holders()) + ".", AUDIT).during(extentOf(split.other().branch(), cluster));
        }
        String where = split.other().branch().apart() ? ", and the copies do not show where they parted."
            : " from offset " + Names.number(split.offset()) + " on.";
        return Judgement.fail(split.sentence() + " Both sides committed different records" + where, AUDIT)
            .during(extentOf(split.other().branch(), cluster));
    }

    private Stream<Ruling> rivals() {
        return cluster.branches().stream().skip(1).filter(this::mayHaveCommitted).map(rival -> Judgement.incomplete("The log of "
            + Names.some(rival.holders().stream()) + " has records that the others lack, and the copies do not show whether they "
            + "were committed.", AUDIT).during(extentOfRival(rival)));
    }

    /** Records that are only possibly committed cast no doubt on the time after all their holders were shut down. */
    private Extent extentOfRival(Branch rival) {
        Extent extent = extentOf(rival, cluster);
        long stopped = cluster.named(rival.holders())
            .mapToLong(copy -> lastShutdown(copy.id().nodeId().orElse(-1)).map(ending -> ending.at().utc().orElse(Long.MAX_VALUE))
                .orElse(Long.MAX_VALUE)).max().orElse(Long.MAX_VALUE);
        return new Extent(extent.first(), extent.last(), new Interval(Long.MIN_VALUE, stopped));
    }

    /** The history of a retired node has no end, so its text log has to show it. */
    private Optional<Ending> lastShutdown(int id) {
        if (analysis.absences().isRetired(id)) {
            return analysis.textLogs().lastEndings(id).filter(ending -> ending.kind() == Ending.Kind.STOPPED).findFirst();
        }
        NodeHistory node = Histories.of(analysis).node(id);
        return node.isLeftStopped() ? node.last().flatMap(Absence::ending) : Optional.empty();
    }

    /** Records that the committed log excludes are lost, unless a second quorum or an emptied voter may have committed them. */
    private boolean mayHaveCommitted(Branch other) {
        Branch main = cluster.main().orElseThrow();
        long last = other.held().endOffset() - 1;
        return other.held().lastEpoch().stream()
            .anyMatch(epoch -> main.excludes(last, epoch) && cluster.status(last, epoch) != Status.LOST)
            && !new StaticTail(analysis, other).wasNeverCommitted();
    }

    private Stream<Ruling> duplicates() {
        Stream<Ruling> registered = DuplicateControllers.episodes(analysis).stream().map(episode -> duplicate(episode.node())
            .shownBy("its registration keeps changing its address from offset " + Names.number(episode.first()) + " on")
            .during(Extent.of(episode.first(), episode.isOngoing() ? Long.MAX_VALUE : episode.last() + 1)));
        boolean hasNodeTwice = analysis.copiesOfNodes().size() > analysis.nodes().size() || !analysis.neighbours().isEmpty();
        List<Integer> copied = hasNodeTwice ? Members.of(analysis).concerned(Concern.Type.TWIN) : List.of();
        return Stream.concat(copied.stream().map(node -> duplicate(node)
            .shownBy("the copies " + English.and(cluster.series().of(node).stream().map(copy -> copy.id().name()).toList()))
            .during(Extent.from(secondAddress(node)))), registered);
    }

    private long secondAddress(int node) {
        List<Registrations.Registration> own = Registrations.of(analysis.quorum()).all().stream()
            .filter(one -> one.controller() && one.node() == node).toList();
        return own.stream().filter(one -> own.get(0).logged() && !one.endpoints().equals(own.get(0).endpoints()))
            .mapToLong(Registrations.Registration::from).findFirst().orElse(Long.MIN_VALUE);
    }

    private static Judgement duplicate(int node) {
        return Judgement.fail("Two machines have acted as controller " + node + ".", AUDIT);
    }
}
