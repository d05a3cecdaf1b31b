package kraftaudit.audit.answers;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Finding;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.lineage.Generations;
import kraftaudit.replay.CaptureHistory;

/**
 * Everything that {@code describe} prints about one cluster.
 *
 * @param answers one for each branch described
 * @param strains assumptions that this capture weakens
 * @param stopped what {@code --stopped} would decide
 * @param ofTime  whether a time was asked for, so that the high watermarks are upper bounds
 */
public record Described(CaptureHistory cluster, List<Description> answers, List<Strain> strains,
    Optional<StoppedAnswer> stopped, boolean ofTime) {
    public Described {
        answers = List.copyOf(answers);
        strains = List.copyOf(strains);
    }

    public Described(CaptureHistory cluster, List<Description> answers, List<Strain> strains, Optional<StoppedAnswer> stopped) {
        this(cluster, answers, strains, stopped, false);
    }

    /** Every cluster, now or at a high watermark; clusters that do not go as far have no answers. */
    public static List<Described> of(List<ClusterReport> reports, OptionalLong at) {
        return reports.stream().map(report -> {
            CaptureHistory cluster = report.cluster();
            List<Finding> findings = report.findings();
            return new Described(cluster,
                at.isPresent() ? Describe.at(cluster, at.getAsLong()) : Describe.present(report.analysis()),
                Strain.of(cluster, findings), StoppedAnswer.of(cluster));
        }).toList();
    }

    /**
     * These answers for a time, at which there may have been no leader, or one that did not know its high watermark yet.
     *
     * @param time          milliseconds since 1970
     * @param highWatermark is not used, because it follows from the time
     * @throws IOException if a file can no longer be read
     */
    public Described atTime(long time, long highWatermark) throws IOException {
        return new Described(cluster, Describe.atTime(cluster, time), strains, stopped, true);
    }

    /** The same, without an answer for a time whose records a restore has undone. */
    public Described atTime(long time, Analysis generation) throws IOException {
        List<Description> then = Generations.isUndone(generation, time) ? List.of(Describe.undone(cluster))
            : Describe.atTime(cluster, time);
        return new Described(cluster, then, strains, stopped, true);
    }
}
