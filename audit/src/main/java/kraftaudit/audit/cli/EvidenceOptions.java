package kraftaudit.audit.cli;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.output.casefile.PeriodAccount;
import kraftaudit.audit.output.casefile.PeriodTables;
import kraftaudit.audit.output.casefile.Stretch;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.compliance.Age;
import kraftaudit.audit.verdict.table.AskedPeriod;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** What a scheduled audit demands of the copies, so that it cannot pass for lack of evidence. */
final class EvidenceOptions {

    @Option(names = "--strict",
        description = "also exit 1 if no part of the period was examined, the copies have a gap in it, or the check of the "
            + "voters or the cluster id is undecided")
    private boolean strict;

    @Option(names = "--max-age", paramLabel = "DURATION", converter = AgeConverter.class,
        description = "also exit 1 if the newest metadata record, or that of half the voters, is older than this, such as 26h, "
            + "by this machine's clock")
    private Optional<Duration> maxAge = Optional.empty();

    static final class AgeConverter implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String value) {
            String expected = "expected a duration such as 90m, 26h or 7d, got '" + value + "'";
            try {
                if (Moment.parse("-" + value.strip()) instanceof Moment.Before before) {
                    return Duration.between(before.time(Instant.EPOCH), Instant.EPOCH);
                }
            } catch (IllegalArgumentException noDuration) {
                throw new TypeConversionException(expected);
            }
            throw new TypeConversionException(expected);
        }
    }

    boolean isGiven() {
        return strict || maxAge.isPresent();
    }

    /** A sentence for each demand that the copies do not meet. */
    List<String> unmet(PeriodTables periods, AuditReport report, ComplianceRequest request, Instant now) throws IOException {
        List<String> unmet = new ArrayList<>();
        for (int i = 0; i < report.clusters().size(); i++) {
            ClusterReport cluster = report.clusters().get(i);
            String name = Words.cluster(cluster.cluster());
            if (strict) {
                doubts(periods.accounts().get(i), cluster, request)
                    .forEach(doubt -> unmet.add(name + " fails --strict: " + doubt));
            }
            maxAge.flatMap(age -> Age.objection(cluster.analysis(), age, now))
                .ifPresent(why -> unmet.add(name + " fails --max-age: " + why));
        }
        return unmet;
    }

    /** A sentence for each cluster that meets --max-age with only some of its voters. */
    List<String> warnings(AuditReport report, Instant now) {
        return report.clusters().stream().flatMap(cluster -> maxAge
            .filter(age -> Age.objection(cluster.analysis(), age, now).isEmpty())
            .flatMap(age -> Age.oldVoters(cluster.analysis(), age, now))
            .map(old -> Words.cluster(cluster.cluster()) + " meets --max-age, but " + old).stream()).toList();
    }

    private static List<String> doubts(PeriodAccount account, ClusterReport cluster, ComplianceRequest request)
        throws IOException {
        if (account.lastHeld().isEmpty()) {
            return List.of("no record of the period was examined");
        }
        List<String> doubts = new ArrayList<>();
        account.stretches().stream().filter(stretch -> stretch.extent() == Stretch.Extent.GAP).forEach(gap -> doubts.add(
            "no copy holds " + Period.ofOffsets(gap.fromOffset().orElseThrow(), gap.untilOffset().orElseThrow()).text()));
        List<QuorumRow> rows = QuorumTable.of(cluster).within(AskedPeriod.of(request, cluster.cluster())).coverage().rows();
        rows.stream().filter(row -> row.result() == QuorumRow.Result.UNDECIDED).findFirst().ifPresent(row -> doubts.add(
            "the check of the " + (row.clusterIdResult() == ClusterIdCheck.Result.UNDECIDED ? "cluster id" : "voters")
                + " is undecided at high watermark " + row.first().orElseThrow()));
        return doubts;
    }
}
