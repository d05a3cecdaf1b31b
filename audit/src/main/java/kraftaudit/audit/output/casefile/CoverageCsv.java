package kraftaudit.audit.output.casefile;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Rows;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Table.Within;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.audit.views.changes.ChangeRow;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;

/** coverage.csv and gaps.csv of a case folder. */
final class CoverageCsv {
    private static final Table<InForce> IN_FORCE = Table.<InForce>empty()
        .with("voters", InForce::voters, "Each set of committed voters in the period.")
        .with("metadata_versions", InForce::levels, "Each level of metadata.version in the period.")
        .with("cluster_id_record_due", InForce::isRecordDue, "Whether one of those levels requires a cluster id record.")
        .with("recorded_cluster_id", InForce::clusterIds, "The cluster id that is recorded in the log.");
    static final Table<Within<PeriodAccount, Stretch>> COVERAGE = Table.<Within<PeriodAccount, Stretch>>empty()
        .with("cluster_id", line -> Words.clusterId(line.parent().analysis().cluster()))
        .with("covered", line -> line.row().extent() == Stretch.Extent.COVERED, "Whether the copies hold every record of this "
            + "period and show the state. True for the time before a new cluster wrote its first record.")
        .with("from", line -> Times.iso(line.row().from()))
        .with("until", line -> Times.iso(line.row().until()))
        .with("from_offset", line -> line.row().fromOffset())
        .with("until_offset", line -> line.row().untilOffset())
        .with("coverage", line -> line.row().extent(), "COVERED; PARTIAL if no checkpoint shows the state, a record cannot be "
            + "read or the quorum split; GAP if no copy has these offsets; BEFORE_LOG or AFTER_LOG outside the copied log; "
            + "or NO_LOG.")
        .with("unproven_records", line -> line.row().isHeld() ? line.row().unproven() : "",
            "How many records at the end of the period are not known to be final.")
        .with("net_changes", line -> line.row().net().map(List::size), "For a gap, how many things differ before and after "
            + "it.")
        .with("note", line -> PeriodWords.note(line.row()), "What is missing, and why.")
        .withOptional(IN_FORCE, line -> Optional.of(line.row()).filter(Stretch::isHeld)
                .map(held -> inForce(line.parent(), held)));
    static final Table<Within<Stretch, ChangeRow>> GAPS = Table.<Within<Stretch, ChangeRow>>empty()
        .with("cluster_id", line -> line.row().clusterId())
        .with("from", line -> Times.iso(line.parent().from()), "When the gap began.")
        .with("until", line -> Times.iso(line.parent().until()), "When the gap ended.")
        .with("from_offset", line -> line.parent().fromOffset(), "The first offset of the gap.")
        .with("until_offset", line -> line.parent().untilOffset(), "The first offset after the gap.")
        .with("kind", line -> line.row().kind())
        .with("name", line -> line.row().name())
        .with("action", line -> line.row().action())
        .with("attribute", line -> line.row().attribute())
        .with("before", line -> line.row().before(), "The value before the gap.")
        .with("after", line -> line.row().after(), "The value after the gap.");

    private CoverageCsv() {
    }

    /** What the rules about voters and KIP-1262 looked at in a stretch. Their outcomes are for all of the log. */
    private record InForce(List<String> voters, List<Integer> levels, Optional<Boolean> isRecordDue, List<String> clusterIds) {
    }

    static String coverage(List<PeriodAccount> accounts, CsvForm form) {
        return COVERAGE.csv(form, accounts.stream().flatMap(account -> Within.each(account, account.stretches())));
    }

    static void gaps(List<PeriodAccount> accounts, CsvForm form, Consumer<String> out) {
        Rows<Within<Stretch, ChangeRow>> rows = Rows.csv(out, form, GAPS);
        for (PeriodAccount account : accounts) {
            CaptureHistory cluster = account.analysis().cluster();
            for (Stretch gap : account.stretches()) {
                rows.addAll(gap.net().orElse(List.of()).stream()
                    .flatMap(change -> ChangeRow.of(cluster, new LoggedChange(change, cluster)))
                            .map(row -> new Within<>(gap, row)));
            }
        }
        rows.flush();
    }

    private static InForce inForce(PeriodAccount account, Stretch stretch) {
        Branch main = account.analysis().cluster().main().orElseThrow();
        long from = stretch.fromOffset().orElseThrow();
        long to = stretch.untilOffset().orElseThrow();
        List<Integer> levels = values(main.state().metadataVersion(), from, to);
        ClusterIdRequirement requirement = ClusterIdRequirement.of(account.analysis().profile(), account.analysis().cluster());
        return new InForce(main.spans().stream().filter(span -> span.to() >= Math.max(1, from) && span.from() <= to)
                .filter(span -> span.status().orElse(Status.PROVEN) == Status.PROVEN).flatMap(span -> span.voters().stream())
                .map(Words::ids).distinct().toList(), levels,
            levels.stream().max(Integer::compare).flatMap(requirement::isRequiredAt), values(main.state().clusterId(), from, to));
    }

    private static <T> List<T> values(Steps<T> steps, long from, long to) {
        return Stream.concat(Stream.of(steps.at(from)),
                steps.steps().stream().filter(step -> step.offset() > from && step.offset() < to))
            .flatMap(step -> step.value().stream()).distinct().toList();
    }
}
