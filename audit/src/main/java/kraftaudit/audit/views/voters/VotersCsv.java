package kraftaudit.audit.views.voters;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.table.AskedFor;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** {@code voters} as CSV: a row for each voter and span; an unknown or empty set is one row with empty voter columns. */
public final class VotersCsv {
    public static final List<String> HEADER = List.of("cluster_id", "high_watermark_from", "high_watermark_to", "status", "proof",
        "source", "voters_offset", "voters_epoch", "voters_timestamp", "kraft_version", "voter_id", "directory_id", "endpoints",
        "copies", "replicas", "proven_to", "outcome", "generation", "cluster_id_check");

    private VotersCsv() {
    }

    /** The same, with a high watermark for each branch. */
    public static String render(CaptureInput input, Function<Branch, OptionalLong> at, boolean raw) {
        Cells cells = new Cells(CsvForm.of(raw, input.capture()), HEADER);
        Rules.checkClusterIds(input).forEach(report -> rows(cells, report, at, span -> true, AskedFor.ALL));
        return cells.toString();
    }

    /** The same for what {@code --at} selects. A time outside the copies has one row that says so. */
    public static String asked(CaptureInput input, AskedFor asked, boolean raw) {
        Cells cells = new Cells(CsvForm.of(raw, input.capture()), HEADER);
        for (ClusterReport report : Rules.checkClusterIds(input)) {
            if (asked.isBeyondRows()) {
                cells.text(Words.clusterId(report.cluster())).empty(4).text(VoterSource.UNKNOWN.name()).empty(10)
                    .text(Standing.NOT_EXAMINED.word()).empty(2).end();
            }
            rows(cells, report, asked::on, span -> true, asked);
        }
        return cells.toString();
    }

    public static String during(List<ClusterReport> clusters, List<Period> periods, CsvForm form) {
        Cells cells = new Cells(form, HEADER);
        for (int i = 0; i < clusters.size(); i++) {
            Period period = periods.get(i);
            rows(cells, clusters.get(i), branch -> OptionalLong.empty(),
                span -> span.to() >= period.from() && span.from() <= period.to(), AskedFor.ALL);
        }
        return cells.toString();
    }

    private static void rows(Cells cells, ClusterReport report, Function<Branch, OptionalLong> at,
        Predicate<VoterSpan> wanted, AskedFor asked) {
        CaptureHistory cluster = report.cluster();
        for (Branch branch : cluster.branches()) {
            Watermarks watermarks = Watermarks.of(report.analysis().quorum(), branch);
            SpanChecks checks = new SpanChecks(report, branch);
            for (VoterSpan span : watermarks.table().rows(at.apply(branch)).stream().filter(wanted).toList()) {
                long highWatermark = at.apply(branch).orElse(span.from());
                boolean examined = span.voters().isPresent() || branch.held().epochAt(Math.max(0, highWatermark - 1)).isPresent();
                Standing standing = examined ? asked.standing(watermarks.evenIfLost(highWatermark).orElseThrow())
                    : Standing.NOT_EXAMINED;
                boolean isLost = span.status().equals(Optional.of(Status.LOST));
                String check = isLost ? "" : checks.between(highWatermark, at.apply(branch).orElse(span.to()));
                rows(cells, report.analysis(), span, watermarks.table().reachedTo(span), standing.word(), check);
            }
        }
    }

    private static void rows(Cells cells, Analysis analysis, VoterSpan span, OptionalLong provenTo, String outcome,
        String check) {
        CaptureHistory cluster = analysis.cluster();
        int generation = Generations.numberAt(analysis, span.to());
        String copies = String.join(";", Words.inOrder(span.copies(), cluster));
        List<Voter> voters = span.voters().map(set -> set.voters()).orElse(List.of());
        if (voters.isEmpty()) {
            head(cells, Words.clusterId(cluster), span).empty(3).text(copies).text(copies).number(provenTo).text(outcome)
                .number(generation).text(check).end();
        }
        for (Voter voter : voters) {
            head(cells, Words.clusterId(cluster), span).number(voter.id())
                .text(voter.directoryId().isZero() ? "" : voter.directoryId().toString())
                .text(String.join(";", voter.endpoints().stream().map(Object::toString).toList()))
                .text(copies).text(copies).number(provenTo).text(outcome).number(generation).text(check).end();
        }
    }

    private static Cells head(Cells cells, String clusterId, VoterSpan span) {
        boolean recorded = span.source() == VoterSource.VOTERS_RECORD || span.source() == VoterSource.CHECKPOINT;
        Optional<Cause> record = span.record().filter(r -> recorded);
        cells.text(clusterId).number(Words.highWatermark(span, span.from())).number(Words.highWatermark(span, span.to()))
            .text(span.status().map(Enum::name))
            .text(String.join(";", span.proofs().stream().map(Enum::name).toList())).text(span.source().name());
        record.ifPresentOrElse(r -> cells.number(r.offset()).number(r.epoch()).time(r.timestamp()), () -> cells.empty(3));
        return cells.number(span.kraftVersion());
    }
}
