package kraftaudit.audit.print;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Columns and fields that were renamed within version 1 of their format. Each is also written under its deprecated name. */
public final class OldNames {
    private static final Renamed COPY = new Renamed("copy", "replica");
    private static final Renamed COPIES = new Renamed("copies", "replicas");

    /** A JSON object goes by the record that it is written from, and a CSV table by its first two columns. */
    private static final Map<String, Renamed> TABLE = Map.ofEntries(
        Map.entry("cluster_id,rule_id", COPY),
        Map.entry("cluster_id,copy", COPY),
        Map.entry("cluster_id,high_watermark_from", COPIES),
        Map.entry("ChangeDocuments$StrainDocument", COPY),
        Map.entry("CompareDocuments$CreatedDocument", COPY),
        Map.entry("CompareDocuments$NotableDocument", COPY),
        Map.entry("DescribeDocuments$AnswerDocument", new Renamed("nodes", "replicas")),
        Map.entry("Documents$BranchDocument", COPIES),
        Map.entry("Documents$ClusterIdDocument", COPY),
        Map.entry("Documents$EvidenceDocument", COPY),
        Map.entry("Documents$FindingDocument", COPY),
        Map.entry("Sarif", COPY),
        Map.entry("TimelineDocuments$ItemDocument", COPY),
        Map.entry("TimelineDocuments$LaneDocument", COPY));

    private OldNames() {
    }

    /** Today's name, and the deprecated one. */
    public record Renamed(String name, String old) {
    }

    /** The renamed field of the JSON objects that a class writes. */
    public static Optional<Renamed> field(Class<?> document) {
        return Optional.ofNullable(TABLE.get(document.getName().substring(document.getName().lastIndexOf('.') + 1)));
    }

    /** The renamed column of a table. Its old name comes last, unless the header has it before newer columns. */
    public static Optional<Renamed> column(List<String> header) {
        return Optional.ofNullable(header.size() < 2 ? null : TABLE.get(header.get(0) + "," + header.get(1)))
            .filter(renamed -> header.contains(renamed.name()));
    }
}
