package kraftaudit.audit.views.timeline;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Witnessed;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.lanes.TimelineBuilder;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.directory.Reader;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.branch.ReplayOptions;

/** Timelines of the captures under samples/. */
public final class SampleTimelines {
    private SampleTimelines() {
    }

    public static Timeline of(String sample, String... copies) {
        return TimelineBuilder.ofLog(report(sample, copies).clusters().get(0));
    }

    /** A timeline without findings, because the words of the rules may change. */
    static Timeline withoutFindings(String sample) {
        return TimelineBuilder.ofLog(report(sample).clusters().get(0).analysis().quorum(), List.of());
    }

    static AuditReport report(String sample, String... copies) {
        Path folder = Path.of("..", "samples", sample);
        List<Path> paths = copies.length == 0 ? List.of(folder) : List.of(copies).stream().map(folder::resolve).toList();
        try {
            Profile profile = Profiles.builtIn().get(0);
            Capture capture = CaptureFinder.find(paths);
            List<CaptureHistory> clusters = Replay.replay(Reader.read(capture, Schemas.builtIn(), profile, 2, Optional.empty(),
                Optional.empty()), profile,
                ReplayOptions.NONE);
            return Rules.check(new CaptureInput(capture, clusters, profile, Schemas.builtIn(), new Witnessed(List.of(), List.of(),
                List.of())));
        } catch (NothingFound nothing) {
            throw new AssertionError(nothing);
        }
    }
}
