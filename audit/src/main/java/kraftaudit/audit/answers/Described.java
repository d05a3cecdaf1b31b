package kraftaudit.audit.answers;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.replay.CaptureHistory;

/**
 * Everything that {@code describe} prints about one cluster.
 *
 * @param answers one for each branch described
 * @param strains assumptions that this capture weakens
 * @param stopped what {@code --stopped} would decide
 * @param ofTime  whether a time was asked for, so that the high watermarks are upper bounds
 * @param report  what the rules found, together with the text logs and the lineage of the cluster
 * @param time    the time that was asked for, in milliseconds since 1970
 */
public record Described(CaptureHistory cluster, List<Description> answers, List<Strain> strains,
    Optional<StoppedAnswer> stopped, boolean ofTime, ClusterReport report, OptionalLong time) {
    public Described {
        answers = List.copyOf(answers);
        strains = List.copyOf(strains);
    }

    /** From the metadata log alone. */
    public Described(CaptureHistory cluster, List<Description> answers, List<Strain> strains, Optional<StoppedAnswer> stopped,
        boolean ofTime) {
        this(cluster, answers, strains, stopped, ofTime, withoutFindings(cluster), OptionalLong.empty());
    }

    public Described(CaptureHistory cluster, List<Description> answers, List<Strain> strains, Optional<StoppedAnswer> stopped) {
        this(cluster, answers, strains, stopped, false);
    }

    /** Every cluster, now or at a high watermark; clusters that do not go as far have no answers. */
    public static List<Described> of(List<ClusterReport> reports, OptionalLong at) {
        return reports.stream().map(report -> new Described(report.cluster(),
            at.isPresent() ? Describe.at(report, at.getAsLong()) : Describe.present(report),
            Strain.of(report.cluster(), report.findings()), StoppedAnswer.of(report.cluster()), false, report,
            OptionalLong.empty())).toList();
    }

    /**
     * These answers for a time, at which there may have been no leader, or one that did not know its high watermark yet.
     *
     * @param time          milliseconds since 1970
     * @param highWatermark is not used, because it follows from the time
     * @throws IOException if a file can no longer be read
     */
    public Described atTime(long time, long highWatermark) throws IOException {
        return atTime(time, report);
    }

    /** The same, without an answer for a time whose records a restore has undone. */
    public Described atTime(long time, Analysis generation) throws IOException {
        return atTime(time, generation == report.analysis() ? report : withoutFindings(generation));
    }

    private Described atTime(long time, ClusterReport of) throws IOException {
        return new Described(cluster, Describe.atTime(of, time), strains, stopped, true, of, OptionalLong.of(time));
    }

    /** For the released methods that are given no report. */
    static ClusterReport withoutFindings(CaptureHistory cluster) {
        return new ClusterReport(cluster, List.of(), List.of(), PartitionLeaders.UNKNOWN);
    }

    static ClusterReport withoutFindings(Analysis analysis) {
        record Bare(ClusterReport report) {
        }
        return analysis.derivedForPeriod(Bare.class,
            self -> new Bare(new ClusterReport(self.cluster(), List.of(), List.of(), PartitionLeaders.UNKNOWN, self))).report();
    }
}
