package kraftaudit.audit.views.voters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.table.AskedFor;
import kraftaudit.audit.verdict.table.RangeColumns;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** {@code voters} as CSV: a row for each voter and span; an unknown or empty set is one row with empty voter columns. */
public final class VotersCsv {
    private static final Table<Cause> RECORD = Table.<Cause>empty()
        .with("voters_offset", Cause::offset, "The offset of the record with these voters.")
        .with("voters_epoch", Cause::epoch, "The term of the leader that wrote it.")
        .with("voters_timestamp", record -> Times.iso(record.timestamp()), "When it was written.");
    private static final Table<Voter> VOTER = Table.<Voter>empty()
        .with("voter_id", Voter::id, "The node id of one voter. Each voter has a row of its own.")
        .with("directory_id", voter -> Optional.of(voter.directoryId()).filter(id -> !id.isZero()),
            "The id of that voter's disk.")
        .with("endpoints", Voter::endpoints, "The addresses of that voter.");
    public static final Table<Row> TABLE = Table.<Row>empty()
        .with("cluster_id", row -> Words.clusterId(row.analysis().cluster()))
        .with("high_watermark_from", row -> row.span().map(span -> Words.highWatermark(span, span.from())))
        .with("high_watermark_to", row -> row.span().map(span -> Words.highWatermark(span, span.to())))
        .with("status", Row::status, "PROVEN if the records below these high watermarks are final; otherwise UNPROVEN or LOST. "
            + "It is UNPROVEN for a time at which the voters were changing. "
            + "A LOST row has only its voters_offset, and -1 for both high watermarks.")
        .with("proof", row -> row.span().map(VoterSpan::proofs),
            "The kinds of proof for the record with these voters, the strongest first.")
        .with("source", Row::source,
            "Where the voters are known from: VOTERS_RECORD, CHECKPOINT, STATIC for a setting, or UNKNOWN.")
        .withOptional(RECORD, Row::record)
        .with("kraft_version", row -> row.span().map(VoterSpan::kraftVersion),
            "0 if the voters are a setting, and 1 if they are recorded in the log.")
        .withOptional(VOTER, Row::voter)
        .with("copies", row -> row.span().map(span -> Words.inOrder(span.copies(), row.analysis().cluster())))
        .with("proven_to", Row::provenTo, "The last of these high watermarks that is proven to have been reached. Beyond it, "
            + "these were the voters if it was reached.")
        .with("outcome", row -> row.standing().word(), "The outcome as the text reports show it, as in quorum.csv, or LOST.")
        .with("generation", row -> row.span().map(span -> Generations.numberAt(row.analysis(), span.to())))
        .with("cluster_id_check", Row::check, "As in `quorum-history.csv`. If it changes within the row, this is its worst "
            + "result. With --at, it is the result at that high watermark.")
        .withOptional(RangeColumns.TABLE, Row::range);

    private VotersCsv() {
    }

    /** @param span empty for a time outside the copies */
    public record Row(Analysis analysis, Optional<VoterSpan> span, Optional<Voter> voter, OptionalLong provenTo,
            Standing standing,
        String check, Optional<RangeColumns> range) {
        Optional<Status> status() {
            return span.flatMap(VoterSpan::status).map(own -> standing == Standing.CHANGING ? Status.UNPROVEN : own);
        }

        VoterSource source() {
            return span.map(VoterSpan::source).orElse(VoterSource.UNKNOWN);
        }

        Optional<Cause> record() {
            boolean recorded = source() == VoterSource.VOTERS_RECORD || source() == VoterSource.CHECKPOINT;
            return span.flatMap(VoterSpan::record).filter(any -> recorded);
        }
    }

    /** What {@code --at} selects. A time outside the copies has one row that says so. */
    public static String asked(CaptureInput input, AskedFor asked, boolean raw) {
        List<Row> rows = new ArrayList<>();
        for (ClusterReport report : Rules.checkClusterIds(input)) {
            if (asked.isBeyondRows()) {
                rows.add(new Row(report.analysis(), Optional.empty(), Optional.empty(), OptionalLong.empty(),
                        Standing.NOT_EXAMINED, "", Optional.empty()));
            }
            rows.addAll(rows(report, span -> true, asked));
        }
        return TABLE.csv(CsvForm.of(raw, input.capture()), rows.stream());
    }

    public static String during(List<ClusterReport> clusters, List<Period> periods, CsvForm form) {
        return TABLE.csv(form, IntStream.range(0, clusters.size()).boxed().flatMap(i -> rows(clusters.get(i),
            span -> span.to() >= periods.get(i).from() && span.from() <= periods.get(i).to(), AskedFor.ALL).stream()));
    }

    private static List<Row> rows(ClusterReport report, Predicate<VoterSpan> wanted, AskedFor asked) {
        List<Row> rows = new ArrayList<>();
        for (Branch branch : report.cluster().branches()) {
            Watermarks watermarks = Watermarks.of(report.analysis().quorum(), branch);
            SpanChecks checks = new SpanChecks(report, branch);
            OptionalLong at = asked.on(branch);
            Optional<RangeColumns> range = asked.thenOn(branch).flatMap(answer -> RangeColumns.of(answer, asked.time()));
            for (VoterSpan span : watermarks.table().rows(at).stream().filter(wanted).toList()) {
                long highWatermark = at.orElse(span.from());
                boolean examined = span.voters().isPresent() || branch.held().epochAt(Math.max(0, highWatermark - 1)).isPresent();
                Standing standing = examined ? asked.standing(watermarks.evenIfLost(highWatermark).orElseThrow())
                    : Standing.NOT_EXAMINED;
                boolean isLost = span.isLost();
                String check = isLost ? "" : checks.between(highWatermark, at.orElse(span.to()));
                OptionalLong provenTo = watermarks.table().reachedTo(span);
                Table.orNone(span.voters().map(VoterSet::voters).orElse(List.of()))
                    .forEach(voter -> rows.add(new Row(report.analysis(), Optional.of(span), voter, provenTo, standing, check,
                            range)));
            }
        }
        return rows;
    }
}
