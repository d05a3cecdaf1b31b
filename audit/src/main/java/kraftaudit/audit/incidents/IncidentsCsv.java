package kraftaudit.audit.incidents;

import java.util.List;
import java.util.stream.Collectors;
import kraftaudit.audit.report.Cells;

/** Incidents and routine as a table, worst first, and then the faults that left no record. */
public final class IncidentsCsv {
    public static final List<String> HEADER = List.of("cluster_id", "rank", "kind", "planned", "from", "until", "from_offset",
        "until_offset", "status", "brokers", "partitions_offline", "partitions_below_min_isr", "unclean_leaders", "summary",
        "last_leaders_returned", "ended_by", "causes", "began");

    private IncidentsCsv() {
    }

    public static String render(List<ChosenIncidents> clusters, boolean raw) {
        Cells cells = new Cells(raw, HEADER);
        for (ChosenIncidents cluster : clusters) {
            for (IncidentsDocument.IncidentEntry row : IncidentsDocument.entries(cluster)) {
                cells.text(cluster.clusterId()).number(row.rank()).text(row.kind().name()).text(Boolean.toString(row.planned()))
                    .text(row.from()).text(row.until()).number(row.fromOffset()).number(row.untilOffset())
                    .text(row.status().name())
                    .text(row.brokers().stream().map(String::valueOf).collect(Collectors.joining(";")))
                    .number(row.partitionsOffline()).number(row.partitionsBelowMinIsr()).number(row.uncleanLeaders())
                    .text(row.summary()).number(row.lastLeadersReturned()).text(row.endedBy())
                    .text(row.causes().stream().map(cause -> cause.summary().replace(';', ',') + " (" + cause.file() + ":"
                        + cause.line() + ")").collect(Collectors.joining(";"))).text(row.began()).end();
            }
            int rank = cluster.incidents().size();
            for (Unrecorded fault : cluster.unrecorded()) {
                cells.text(cluster.clusterId()).number(++rank).text("UNRECORDED").text("false").time(fault.time())
                    .time(fault.during().hasEnd() ? fault.during().last() : -1).empty(3)
                    .text(fault.nodes().stream().map(String::valueOf).collect(Collectors.joining(";"))).number(0).number(0)
                    .number(0).text(fault.clause()).number(0).empty(2).time(fault.time()).end();
            }
        }
        return cells.toString();
    }
}
