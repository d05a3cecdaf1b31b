package kraftaudit.audit.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kraftaudit.audit.quorum.CoverageSentences;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.nodes.Interval;

/** The nodes of a report, with the time that their copies cover. The copies of one disk share a row while they have no gap. */
final class CopiesHtml {
    private CopiesHtml() {
    }

    static void write(HtmlPage page, CaptureHistory cluster) {
        Map<List<String>, List<CopyHistory>> byDisk = cluster.copies().stream()
            .sorted(Comparator.comparingInt((CopyHistory copy) -> copy.id().nodeId().orElse(Integer.MAX_VALUE))
                .thenComparingLong(copy -> copy.held().startOffset()))
            .collect(Collectors.groupingBy(copy -> disk(copy.id()), LinkedHashMap::new, Collectors.toList()));
        List<List<String>> rows = new ArrayList<>(List.of(List.of("node", "directory id", "metadata log", "copies")));
        byDisk.forEach((disk, copies) -> withoutGap(copies)
            .forEach(joined -> rows.add(List.of(disk.get(0), disk.get(1), covered(joined), names(joined)))));
        page.table("changes", rows, List.of(), List.of());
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
            groups.get(groups.size() - 1).add(copy);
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
        String first = copies.get(0).id().name();
        return copies.size() == 1 ? first
            : copies.size() + " copies, from " + first + " to " + copies.get(copies.size() - 1).id().name();
    }
}
