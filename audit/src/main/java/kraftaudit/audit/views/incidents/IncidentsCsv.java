package kraftaudit.audit.views.incidents;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.watermark.LogEnds;
import kraftaudit.replay.quorum.watermark.Stall;

/** Incidents and routine as a table, worst first, and then the faults that left no record. */
public final class IncidentsCsv {
    public static final List<String> HEADER = List.of("cluster_id", "rank", "kind", "planned", "from", "until", "from_offset",
        "until_offset", "status", "brokers", "partitions_offline", "partitions_below_min_isr", "unclean_leaders", "summary",
        "last_leaders_returned", "ended_by", "causes", "began", "unrecorded_nodes");

    private IncidentsCsv() {
    }

    public static String render(List<ChosenIncidents> clusters, CsvForm form) throws IOException {
        Cells cells = new Cells(form, HEADER);
        for (ChosenIncidents cluster : clusters) {
            for (IncidentsDocument.IncidentEntry row : IncidentsDocument.entries(cluster)) {
                cells.text(cluster.clusterId()).number(row.rank()).text(row.kind().name()).text(Boolean.toString(row.planned()))
                    .text(row.from()).text(row.until()).number(row.fromOffset()).number(row.untilOffset())
                    .text(row.status().name()).text(ids(row.brokers()))
                    .number(row.partitionsOffline()).number(row.partitionsBelowMinIsr()).number(row.uncleanLeaders())
                    .text(row.summary()).number(row.lastLeadersReturned()).text(row.endedBy())
                    .text(row.causes().stream().map(cause -> cause.summary().replace(';', ',') + " (" + cause.file() + ":"
                        + cause.line() + ")").collect(Collectors.joining(";"))).text(row.began()).empty(1).end();
            }
            addUnrecorded(cells, cluster);
            addBreaks(cells, cluster);
            addStalls(cells, cluster);
        }
        return cells.toString();
    }

    /** A program that reads incidents finds in each column what it finds there for them. */
    private static void addUnrecorded(Cells cells, ChosenIncidents cluster) throws IOException {
        Map<Long, Long> offsets = offsets(cluster);
        int rank = cluster.incidents().size();
        for (Unrecorded fault : cluster.unrecorded()) {
            long end = fault.during().hasEnd() ? fault.during().last() : -1;
            cells.text(cluster.clusterId()).number(++rank).text("UNRECORDED").text("false").time(fault.time()).time(end)
                .number(offsets.get(fault.time())).number(end < 0 ? OptionalLong.empty() : OptionalLong.of(offsets.get(end)))
                .text(Status.UNPROVEN.name()).text(ids(fault.nodes().stream().filter(cluster.brokers()::contains).toList()))
                .number(0).number(0).number(0).text(fault.clause()).number(0).empty(2).time(fault.time())
                .text(ids(fault.nodes())).end();
        }
    }

    private static void addBreaks(Cells cells, ChosenIncidents cluster) {
        int rank = cluster.incidents().size() + cluster.unrecorded().size();
        for (Break event : cluster.breaks().keySet()) {
            long offset = event.fork().map(Break.Fork::offset).orElse(0L);
            boolean isOver = event.during().hasEnd();
            cells.text(cluster.clusterId()).number(++rank).text(event.cause().name()).text("false").time(event.time())
                .time(isOver ? event.during().last() : -1).number(offset)
                .number(isOver ? OptionalLong.of(offset) : OptionalLong.empty())
                .text((event.isCertain() ? Status.PROVEN : Status.UNPROVEN).name()).empty(1).number(0).number(0).number(0)
                .text(BreakWords.clause(event)).number(0).empty(2).time(event.time()).text(ids(event.nodes())).end();
        }
    }

    private static void addStalls(Cells cells, ChosenIncidents cluster) throws IOException {
        int rank = cluster.incidents().size() + cluster.unrecorded().size() + cluster.breaks().size();
        for (Stall stall : cluster.stalls()) {
            long began = stall.record().timestamp();
            Branch main = cluster.cluster().main().orElseThrow();
            OptionalLong untilOffset = stall.isOngoing() ? OptionalLong.empty()
                : OptionalLong.of(new LogEnds(cluster.cluster(), main).at(stall.until() - 1));
            cells.text(cluster.clusterId()).number(++rank).text(FaultFilter.Own.STALLED_VOTER_CHANGE.name()).text("false")
                .time(began).time(stall.isOngoing() ? -1 : stall.until()).number(stall.record().offset()).number(untilOffset)
                .text((stall.isFinal() ? Status.PROVEN : Status.UNPROVEN).name()).empty(1).number(0).number(0).number(0)
                .text(StallWords.outage(stall)).number(0).empty(2).time(began).empty(1).end();
        }
    }

    /** The offset that the log had reached at each time of the unrecorded faults; its end for a time that is unknown. */
    private static Map<Long, Long> offsets(ChosenIncidents cluster) throws IOException {
        Optional<Branch> main = cluster.cluster().main();
        long end = main.map(branch -> Math.max(0, branch.held().endOffset())).orElse(0L);
        Map<Long, Long> offsets = new HashMap<>(Map.of(-1L, end));
        long[] times = cluster.unrecorded().stream().flatMapToLong(fault -> LongStream.of(fault.time(), fault.during().last()))
            .filter(time -> time >= 0).sorted().distinct().toArray();
        Optional<LogClock> clock = main.map(branch -> new LogClock(cluster.cluster(), branch));
        long reached = 0;
        for (long time : times) {
            reached = clock.isPresent() ? clock.get().firstAfter(time, reached).orElse(end) : end;
            offsets.put(time, reached);
        }
        return offsets;
    }

    private static String ids(List<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(";"));
    }
}
