package kraftaudit.audit.faults;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.branch.ReplayOptions;

/**
 * What the commands make of one capture.
 *
 * @param diagnoses empty without a metadata log, like the lists of {@code audit} and {@code incidents}
 */
public record Heard(List<Diagnosis> diagnoses, List<PlanStep> plan, Map<Command, List<Told>> told) {
    private static final Pipe.Settings SETTINGS = new Pipe.Settings(Profiles.builtIn().get(0), Schemas.builtIn(),
        ReplayOptions.NONE, 1);

    /** The commands that tell what happened. */
    public enum Command {
        AUDIT, INCIDENTS, LOGS
    }

    public static Heard of(Path folder) throws NothingFound {
        Capture files = CaptureFinder.findWithTextLogs(List.of(CaptureFinder.Given.inPlace(folder)));
        CaptureInput capture = CaptureLoader.load(files, SETTINGS, CaptureLoader.Progress.NONE);
        Map<Command, List<Told>> told = new EnumMap<>(Command.class);
        List<Diagnosis> diagnoses = List.of();
        List<PlanStep> plan = List.of();
        if (!capture.analyses().isEmpty()) {
            Triage triage = Answers.of(Rules.check(capture)).triage();
            diagnoses = triage.diagnoses();
            plan = triage.plan();
            told.put(Command.AUDIT, diagnoses.stream().map(Told::of).toList());
            told.put(Command.INCIDENTS, Told.byIncidents(capture.analyses().get(0)));
        }
        if (!capture.textLogs().nodes().isEmpty()) {
            told.put(Command.LOGS, Told.byLogs(capture));
        }
        return new Heard(diagnoses, plan, told);
    }
}
