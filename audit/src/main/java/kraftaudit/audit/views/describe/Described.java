package kraftaudit.audit.views.describe;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Strain;
import kraftaudit.audit.verdict.answers.StoppedAnswer;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.quorum.describe.Describe;
import kraftaudit.replay.quorum.describe.Description;

/**
 * Everything that {@code describe} prints about one cluster.
 *
 * @param answers one for each branch described
 * @param strains assumptions that this capture weakens
 * @param stopped what {@code --stopped} would decide
 * @param analysis of the log that the answers are about
 * @param time    the time that was asked for, in milliseconds since 1970
 */
public record Described(CaptureHistory cluster, List<Description> answers, List<Strain> strains,
    Optional<StoppedAnswer> stopped, Analysis analysis, OptionalLong time) {
    public Described {
        answers = List.copyOf(answers);
        strains = List.copyOf(strains);
    }

    /** Every cluster, now or at a high watermark; clusters that do not go as far have no answers. */
    public static List<Described> of(List<ClusterReport> reports, OptionalLong at) {
        return reports.stream().map(report -> new Described(report.cluster(),
            at.isPresent() ? Describe.at(report.analysis().quorum(), at.getAsLong())
                : Describe.present(report.analysis().quorum()),
            Strain.of(report.cluster(), report.findings()), StoppedAnswer.of(report.cluster()), report.analysis(),
            OptionalLong.empty())).toList();
    }

    /** The same, without an answer for a time whose records a restore has undone. */
    public Described atTime(long time, Analysis generation) throws IOException {
        return new Described(cluster, Describe.atTime(generation.quorum(), time), strains, stopped, generation,
            OptionalLong.of(time));
    }

    /** Whether a time was asked for, so that the high watermarks are upper bounds. */
    public boolean ofTime() {
        return time.isPresent();
    }
}
