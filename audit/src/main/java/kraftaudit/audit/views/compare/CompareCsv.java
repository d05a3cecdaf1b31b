package kraftaudit.audit.views.compare;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.RecordAt;

/**
 * {@code compare} as CSV: one table, whose column {@code kind} says what a row is about. {@code COPY}: a copy in the recovery
 * ranking, best first. {@code PAIR}: two copies. {@code COUNT} and {@code RECORD}: what a branch holds after the fork. {@code
 * CLASH}: topics that two branches created under one name. {@code CLAIM}: a node id that several copies claim. {@code HISTORY}:
 * unrelated histories under one cluster id.
 */
public final class CompareCsv {
    public static final Table<Row> TABLE = new Table<>(Stream.of(Cell.values()).map(cell ->
        new Table.Column<Row>(cell.name().toLowerCase(Locale.ROOT), row -> row.cells.getOrDefault(cell, ""), "")).toList(),
                false);

    private final List<Row> rows = new ArrayList<>();

    private CompareCsv() {
    }

    /** The columns. Each kind of row fills only a few. */
    private enum Cell {
        CLUSTER_ID, KIND, COPY, OTHER_COPY, RELATION, OFFSET_FROM, OFFSET_TO, EPOCH, OTHER_EPOCH, LEADER_ID, OTHER_LEADER_ID,
        TIMESTAMP, OTHER_TIMESTAMP, FILE, POSITION, LENGTH, TYPE, COUNT, RANK, STATUS, LACKS_PROVEN, LACKS_UNPROVEN, DETAIL
    }

    public static final class Row {
        private final Map<Cell, Object> cells = new EnumMap<>(Cell.class);

        private Row set(Cell cell, Object value) {
            cells.put(cell, value);
            return this;
        }

        private Row ends(long offset, int lastEpoch) {
            return set(Cell.OFFSET_TO, offset).set(Cell.EPOCH, lastEpoch < 0 ? "" : lastEpoch);
        }

        private Row place(Place place) {
            return set(Cell.FILE, place.file()).set(Cell.POSITION, place.position()).set(Cell.LENGTH, place.length());
        }

        private void record(RecordAt at, String type, String detail) {
            set(Cell.OFFSET_FROM, at.offset()).set(Cell.OFFSET_TO, at.offset() + 1).set(Cell.EPOCH, at.epoch())
                .set(Cell.TIMESTAMP, Times.iso(at.timestamp())).place(at.place()).set(Cell.TYPE, type).set(Cell.DETAIL, detail);
        }
    }

    public static String render(List<Comparison> clusters, List<Comparison.Unrelated> unrelated, CsvForm form) {
        CompareCsv csv = new CompareCsv();
        clusters.forEach(csv::cluster);
        unrelated.forEach(shared -> shared.histories().forEach(told ->
            csv.add(shared.clusterId(), "HISTORY", String.join(";", told.folders()), "")
                .set(Cell.OFFSET_FROM, 0).ends(told.endOffset(), told.lastEpoch())
                .set(Cell.DETAIL, "voters " + String.join(";", told.voters().stream().map(String::valueOf).toList()))));
        return TABLE.csv(form, csv.rows.stream());
    }

    private Row add(String clusterId, String kind, String copy, String relation) {
        Row row = new Row().set(Cell.CLUSTER_ID, clusterId).set(Cell.KIND, kind).set(Cell.COPY, copy).set(Cell.RELATION,
                relation);
        rows.add(row);
        return row;
    }

    private void cluster(Comparison comparison) {
        String id = Words.clusterId(comparison.cluster());
        int rank = 0;
        for (Recovery.Ranked copy : comparison.recovery().ranking()) {
            rank++;
            copy(id, rank, copy, comparison);
        }
        comparison.pairs().forEach(pair -> pair(id, pair));
        comparison.branches().forEach(content -> branch(id, content));
        comparison.clashes().forEach(clash -> List.of(clash.one(), clash.other()).forEach(created ->
            add(id, "CLASH", created.copy(), created.branch().main() ? "MAIN" : "BRANCH")
                .record(created.at(), clash.name(), created.topicId())));
        comparison.claimed().forEach(twice -> twice.claims().forEach(claim -> add(id, "CLAIM", claim.copy(), "")
            .set(Cell.TYPE, "node " + twice.nodeId()).set(Cell.STATUS, claim.votes() ? "VOTER" : "")
            .set(Cell.DETAIL, claim.directoryId())));
    }

    private void copy(String id, int rank, Recovery.Ranked copy, Comparison comparison) {
        add(id, "COPY", copy.copy(), copy.role().name()).ends(copy.endOffset(), copy.lastEpoch())
            .set(Cell.TYPE, standing(copy, comparison))
            .set(Cell.RANK, rank).set(Cell.LACKS_PROVEN, copy.lacksProven()).set(Cell.LACKS_UNPROVEN, copy.lacksUnproven())
            .set(Cell.DETAIL, copy.deadFrom().isPresent() ? "leaves the main branch at " + copy.deadFrom().getAsLong() : "");
    }

    private static String standing(Recovery.Ranked copy, Comparison comparison) {
        if (comparison.instead().isPresent()) {
            return comparison.hasNoDefault() ? "no default" : "given up";
        }
        if (comparison.recovery().recommended().equals(Optional.of(copy.copy()))) {
            return "recommended";
        }
        if (comparison.recovery().equals().contains(copy.copy())) {
            return "as good";
        }
        return copy.longerButOlder() ? "longer but older" : "";
    }

    private void pair(String id, PairOfCopies pair) {
        boolean prefix = pair.relation() == PairOfCopies.Relation.ONE_IS_PREFIX
            || pair.relation() == PairOfCopies.Relation.OTHER_IS_PREFIX;
        Row row = add(id, "PAIR", pair.one(), pair.relation().name()).set(Cell.OTHER_COPY, pair.other())
            .set(Cell.OFFSET_FROM, pair.commonFrom()).set(Cell.OFFSET_TO, pair.commonEnd()).set(Cell.COUNT, prefix ? pair.ahead()
                    : "")
            .set(Cell.DETAIL, pair.unequal().map(u -> "different bytes in offsets " + u.from() + " to " + (u.to() - 1)));
        pair.divergence().ifPresent(parted -> {
            PairOfCopies.Side one = parted.one();
            PairOfCopies.Side other = parted.other();
            row.set(Cell.EPOCH, one.epoch()).set(Cell.OTHER_EPOCH, other.epoch())
                .set(Cell.LEADER_ID, one.leader()).set(Cell.OTHER_LEADER_ID, other.leader())
                .set(Cell.TIMESTAMP, Times.iso(one.timestamp())).set(Cell.OTHER_TIMESTAMP, Times.iso(other.timestamp()));
            one.place().ifPresent(row::place);
        });
    }

    private void branch(String id, BranchContent content) {
        String copies = String.join(";", content.branch().copies().stream().sorted().toList());
        String relation = content.branch().main() ? "MAIN" : "BRANCH";
        content.counts().forEach((type, count) -> add(id, "COUNT", copies, relation).set(Cell.OFFSET_FROM, content.from())
            .ends(content.to(), content.lastEpoch()).set(Cell.TYPE, type).set(Cell.COUNT, count)
                    .set(Cell.STATUS, content.status()));
        content.notable().forEach(record ->
            add(id, "RECORD", record.copy(), relation).record(record.at(), record.type(), record.payload()));
    }
}
