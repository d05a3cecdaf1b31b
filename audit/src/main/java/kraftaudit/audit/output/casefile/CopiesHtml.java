package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.LogState;

/** The nodes of a report, with the time that their copies cover. The copies of one disk share a row while they have no gap. */
final class CopiesHtml {
    private CopiesHtml() {
    }

    static void write(HtmlPage page, CaptureHistory cluster) {
        Map<List<String>, List<CopyHistory>> byDisk = cluster.copies().stream()
            .sorted(Comparator.comparingInt((CopyHistory copy) -> copy.id().nodeId().orElse(Integer.MAX_VALUE))
                .thenComparingLong(copy -> copy.held().startOffset()))
            .collect(Collectors.groupingBy(copy -> disk(copy.id()), LinkedHashMap::new, Collectors.toList()));
        List<List<String>> rows = new ArrayList<>(List.of(List.of("node", "host", "directory id", "metadata log", "copies")));
        byDisk.forEach((disk, copies) -> withoutGap(copies)
            .forEach(joined -> rows.add(List.of(disk.get(0), hosts(joined.getFirst().id(), cluster), disk.get(1), covered(joined),
                names(joined)))));
        page.table("changes", rows, List.of(), List.of());
    }

    /** The hosts that the log has for a node, in voters records and registrations. */
    private static String hosts(CopyId copy, CaptureHistory cluster) {
        int node = copy.nodeId().orElse(-1);
        List<String> hosts = cluster.main().stream().flatMap(main -> endpoints(main.state(), node)).map(Endpoint::host).distinct()
            .toList();
        return hosts.isEmpty() ? "unknown" : Names.some(hosts.stream());
    }

    private static Stream<Endpoint> endpoints(LogState log, int node) {
        Stream<Endpoint> asVoter = log.voters().values().flatMap(set -> set.voters().stream()).filter(voter -> voter.id() == node)
            .flatMap(voter -> voter.endpoints().stream());
        Stream<Endpoint> asController = log.events().only(Event.RegisterController.class)
            .filter(one -> one.controllerId() == node).flatMap(one -> one.endpoints().stream());
        Stream<Endpoint> asBroker = log.events().only(Event.RegisterBroker.class).filter(one -> one.brokerId() == node)
            .flatMap(one -> one.endpoints().stream());
        return Stream.of(asVoter, asController, asBroker).flatMap(some -> some);
    }

    private static List<String> disk(CopyId copy) {
        return List.of(copy.nodeId().isPresent() ? Integer.toString(copy.nodeId().getAsInt()) : "unknown",
            copy.directoryId().map(Object::toString).orElse(""));
    }

    private static List<List<CopyHistory>> withoutGap(List<CopyHistory> copies) {
        List<List<CopyHistory>> groups = new ArrayList<>();
        long end = -1;
        for (CopyHistory copy : copies) {
            if (copy.held().startOffset() > end) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(copy);
            end = Math.max(end, copy.held().endOffset());
        }
        return groups;
    }

    private static String covered(List<CopyHistory> copies) {
        boolean hasGap = copies.stream().anyMatch(copy -> !copy.held().gaps().isEmpty());
        return copies.stream().flatMap(copy -> copy.epochs().stream())
            .map(epoch -> new Interval(epoch.firstTimestamp(), epoch.lastTimestamp())).reduce(Interval::with)
            .map(time -> CoverageSentences.times(time.first(), time.last()) + (hasGap ? "; a copy has a gap" : ""))
            .orElse("no records");
    }

    private static String names(List<CopyHistory> copies) {
        String first = copies.getFirst().id().name();
        return copies.size() == 1 ? first
            : copies.size() + " copies, from " + first + " to " + copies.getLast().id().name();
    }
}
