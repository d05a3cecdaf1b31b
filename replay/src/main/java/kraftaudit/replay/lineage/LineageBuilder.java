package kraftaudit.replay.lineage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.lives.LoggedCommits;
import kraftaudit.replay.textlog.lives.LoggedLists;

/**
 * Gives each generation its part of the text logs, and joins what they show with what the copies show.
 *
 * @param copied what the copies with this cluster id show, in any of their histories. A text log does not report these again
 */
record LineageBuilder(List<Break> copied) {
    /** The nodes of a restore log their first lines this long before or after the first record. */
    private static final long SLACK_MS = 5000;

    Lineage of(CaptureHistory present, List<SortedCopies.Found> found, TextLogs logs) {
        List<Generation> generations = new ArrayList<>();
        List<Break> ofCopies = new ArrayList<>();
        TextLogs left = logs;
        for (SortedCopies.Found one : found) {
            Break event = confirmed(one, present, left);
            ofCopies.add(event);
            if (one.ended().isPresent() && event.kind().isSuccession()) {
                generations.add(generation(one.ended().get(), before(event, left), Optional.of(event), List.of()));
                left = after(event, left, present);
            } else if (one.ended().isPresent()) {
                generations.add(new Generation(one.ended().get(), TextLogs.NONE, Optional.of(event), List.of()));
            }
        }
        RestoredDisks.of(present, left).ifPresent(ofCopies::add);
        if (ofCopies.stream().allMatch(event -> event.basis() == Break.Basis.EARLIER_COPIES)) {
            unsorted(present).ifPresent(ofCopies::add);
        }
        List<Break> open = ofCopies.stream().filter(event -> event.basis() != Break.Basis.EARLIER_COPIES).toList();
        generations.add(generation(present, left, Optional.empty(), open));
        return new Lineage(generations);
    }

    /** Damage can keep the copies from being sorted. A conflict with earlier copies alone is still no ongoing split. */
    private static Optional<Break> unsorted(CaptureHistory history) {
        List<String> current = history.series().current().stream().filter(copy -> !copy.held().isEmpty())
            .map(copy -> copy.id().name()).toList();
        Optional<Branch> inUse = history.branches().stream().filter(branch -> branch.copies().containsAll(current)).findFirst();
        if (!history.conflict() || current.isEmpty() || inUse.isEmpty()) {
            return Optional.empty();
        }
        LogPlaces log = new LogPlaces(history);
        Interval during = Interval.at(log.start()).with(Interval.at(log.end()));
        return history.branches().stream().filter(other -> other != inUse.get()).findFirst()
            .map(other -> new Break(Break.Kind.RESTORE_OR_WIPE, Break.Doubt.NONE, Break.Basis.UNORDERED_COPIES, during,
                Optional.empty(), 0, List.of(), List.of(), List.of(other.copies().get(0), current.get(0))));
    }

    /** A repeated election rules out a wrong clock, and dates a break that lies between two copies. */
    private static Break confirmed(SortedCopies.Found one, CaptureHistory present, TextLogs logs) {
        Break event = one.event();
        return Stream.concat(Stream.of(present), one.ended().stream()).flatMap(history -> LoggedBreaks.of(history, logs).stream())
            .filter(logged -> logged.isCertain() && logged.kind().isSuccession() == event.kind().isSuccession()
                && areAtOneTime(event, logged)).findFirst().map(event::confirmedBy).orElse(event);
    }

    private static boolean areAtOneTime(Break event, Break logged) {
        return logged.time() >= event.during().first() - SLACK_MS && logged.time() - SLACK_MS <= event.during().last();
    }

    private Generation generation(CaptureHistory replayed, TextLogs logs, Optional<Break> endedBy, List<Break> open) {
        CaptureHistory listed = LoggedLists.areWanted(replayed) ? LoggedLists.addedTo(replayed, logs) : replayed;
        CaptureHistory history = LoggedCommits.addedTo(listed, logs);
        Stream<Break> logged = LoggedBreaks.of(history, logs).stream()
            .filter(one -> copied.stream().noneMatch(known -> one.time() < 0 || areAtOneTime(known, one)));
        return new Generation(history, logs, endedBy, Stream.concat(open.stream(), logged).toList());
    }

    private static TextLogs before(Break event, TextLogs logs) {
        return new TextLogs(logs.nodes().stream().map(node -> until(node, restart(node, event)))
            .filter(node -> !node.processes().isEmpty()).toList(), logs.files());
    }

    /** Without the processes that ran on the later log. */
    private static NodeLog until(NodeLog node, long end) {
        return new NodeLog(node.nodeId(), node.clusterId(), node.files(), node.zoneSource(), node.offsets(),
            node.processes().stream().filter(process -> process.first().millis() < end).toList(),
            node.events().stream().filter(event -> event.first().millis() < end).toList(),
            node.failedCalls().stream().filter(calls -> calls.first().millis() < end).toList(),
            node.delays().stream().filter(delay -> delay.time().millis() < end).toList(),
            without(node, Interval.since(end)).raftLines(), node.controllerLines(), node.coverage(), Optional.empty());
    }

    /** The lines about the common past stay. A node that the present log does not know leaves with all its lines. */
    private static TextLogs after(Break event, TextLogs logs, CaptureHistory present) {
        long kept = event.undoneTime().first();
        return new TextLogs(logs.nodes().stream().filter(node -> node.last().millis() > event.time() || isCopied(node, present))
            .map(node -> without(node, new Interval(kept + 1, restart(node, event) - 1))).toList(), logs.files());
    }

    private static boolean isCopied(NodeLog node, CaptureHistory history) {
        return node.nodeId().stream().noneMatch(id -> history.series().of(id).isEmpty());
    }

    /** When a node started on the later log: at its last start, unless that process still committed to the earlier one. */
    private static long restart(NodeLog node, Break event) {
        Long start = Regression.starts(node).floor(event.time());
        boolean committedSince = start == null || event.fork().isPresent() && node.raftLines().stream()
            .anyMatch(line -> line.message() instanceof RaftMessage.Committed && line.time().millis() >= start
                && line.time().millis() < event.time() - SLACK_MS);
        return committedSince ? event.time() : start;
    }

    private static NodeLog without(NodeLog node, Interval time) {
        List<NodeLog.RaftLine> lines = node.raftLines().stream().filter(line -> line.message() == RaftMessage.Break.GAP
            || line.message() instanceof RaftMessage.LastLine || !time.overlaps(Interval.at(line.time().millis()))).toList();
        return new NodeLog(node.nodeId(), node.clusterId(), node.files(), node.zoneSource(), node.offsets(), node.processes(),
            node.events(), node.failedCalls(), node.delays(), lines, node.controllerLines(), node.coverage(), node.continuedIn());
    }
}
