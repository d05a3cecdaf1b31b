package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;

/**
 * A tail that a static quorum dropped while its list of voters changed. The old and the new list can have majorities without a
 * common node, so the next election alone does not show that the tail was never committed. It does if every such majority of the
 * old list needs a voter that had already left.
 */
final class StaticTail {
    private final Analysis analysis;
    private final CaptureHistory cluster;
    private final Branch main;
    private final Branch tail;
    private final long fork;
    private final List<CopyHistory> holders;

    StaticTail(Analysis analysis, Branch tail) {
        this.analysis = analysis;
        this.tail = tail;
        cluster = analysis.cluster();
        main = cluster.main().orElseThrow();
        fork = tail.forkOffset().orElseThrow();
        holders = cluster.named(tail.holders()).toList();
    }

    /** Whether it was never committed, and no node that had it can commit it now. */
    boolean wasNeverCommitted() {
        Optional<Event.LeaderChange> next = main.state().elections()
            .filter(election -> election.at().offset() == fork).findFirst();
        boolean isStatic = tail.state().voters().at(tail.held().endOffset() - 1).value().isEmpty();
        if (next.isEmpty() || !isStatic || cluster.conflict() || !wasReplaced() || mayBeForgotten()) {
            return false;
        }
        Optional<List<Integer>> successors = electedWith(cluster.staticLists(main), next.get().at().epoch());
        return successors.isPresent() && tail.held().ranges().stream().filter(range -> range.endOffset() > fork)
            .map(EpochRange::epoch).map(epoch -> electedWith(cluster.staticLists(tail), epoch))
            .allMatch(voters -> voters.isPresent() && !canCommitApart(voters.get(), successors.get()));
    }

    private boolean wasReplaced() {
        return OtherHistories.extentOf(tail, cluster).last() != Long.MAX_VALUE;
    }

    private boolean mayBeForgotten() {
        return holders.stream()
            .anyMatch(holder -> !EmptiedVoters.behind(holder, main.held(), main.state(), cluster.copies()).isEmpty());
    }

    private static Optional<List<Integer>> electedWith(Map<Integer, StaticList> lists, int epoch) {
        return Optional.ofNullable(lists.get(epoch))
            .filter(list -> list.basis() == StaticList.Basis.ELECTION || list.basis() == StaticList.Basis.LEADER)
            .map(StaticList::ids);
    }

    /** Whether a majority can have had the tail, while a majority of the next list elected a leader without it. */
    private boolean canCommitApart(List<Integer> voters, List<Integer> successors) {
        List<Integer> possible = voters.stream().filter(id -> !hadLeft(id)).toList();
        int majority = voters.size() / 2 + 1;
        return possible.size() >= majority && Ids.union(possible, successors).size() >= majority + successors.size() / 2 + 1;
    }

    /** Whether a voter's log ends before the tail, and was seen like that after the tail or after the voter's last shutdown. */
    private boolean hadLeft(int voter) {
        List<CopyHistory> own = cluster.series().of(voter);
        long written = holders.stream().flatMapToLong(holder -> CopyDates.lastWritten(holder).stream()).max().orElseThrow();
        long unchangedSince = Math.min(written, lastShutdown(voter));
        return own.stream().allMatch(this::endsBeforeTail) && own.stream().flatMap(copy -> CopyDates.of(copy).noted().stream())
            .anyMatch(noted -> noted.toEpochMilli() > unchangedSince);
    }

    /** {@code Long.MAX_VALUE} unless the node's text logs end with one. */
    private long lastShutdown(int node) {
        return analysis.textLogs().ofNode(node).stream().mapToLong(log -> log.current().flatMap(KafkaProcess::ending)
            .filter(ending -> ending.kind() == Ending.Kind.STOPPED).map(ending -> ending.at().utc().orElse(Long.MAX_VALUE))
            .orElse(Long.MAX_VALUE)).max().orElse(Long.MAX_VALUE);
    }

    private boolean endsBeforeTail(CopyHistory copy) {
        return !copy.held().isEmpty() && copy.held().endOffset() < fork && main.copies().contains(copy.id().name());
    }
}
