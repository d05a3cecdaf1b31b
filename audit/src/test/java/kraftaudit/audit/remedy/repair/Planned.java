package kraftaudit.audit.remedy.repair;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.written.Captures;

/** The diagnoses and the plan for some copies, as values. */
public record Planned(Triage triage) {
    /** Unpacks one of the captures in {@code src/test/repairs}, each of which has a file that tells the truth. */
    public static Path unpack(String name, Path folder) throws IOException {
        Captures.unpack(Path.of("src/test/repairs", name + ".tar.xz"), folder);
        return folder;
    }

    public static Planned of(Path copies) throws Exception {
        return of(copies, false);
    }

    public static Planned stopped(Path copies) throws Exception {
        return of(copies, true);
    }

    private static Planned of(Path copies, boolean stopped) throws Exception {
        Pipe.Settings usual = Pipe.Settings.defaults();
        ReplayOptions options = new ReplayOptions(stopped, Optional.empty(), List.of());
        try (KraftAudit audit = KraftAudit.read(List.of(copies),
            new Pipe.Settings(usual.profile(), usual.schemas(), options, usual.threads()))) {
            return new Planned(Inside.answers(audit).triage());
        }
    }

    public Diagnosis first() {
        return triage.diagnoses().get(0);
    }

    public List<Diagnosis> with(Urgency urgency) {
        return triage.diagnoses().stream().filter(diagnosis -> diagnosis.urgency() == urgency).toList();
    }

    public List<Type> types() {
        return triage.plan().stream().map(step -> Type.valueOf(step.action())).toList();
    }

    /** The nodes that the steps of one type name. */
    public List<Integer> nodes(Type type) {
        return triage.plan().stream().filter(step -> step.action().equals(type.name())).flatMap(step -> step.nodes().stream())
            .distinct().sorted().toList();
    }

    public <T extends Step> List<T> effects(Class<T> kind) {
        return triage.effects().values().stream().flatMap(List::stream).filter(kind::isInstance).map(kind::cast).toList();
    }

    /** What the controllers get. */
    public RepairBatch batch() {
        return effects(Step.Install.class).stream().map(Step.Install::batch).findFirst().orElse(RepairBatch.NONE);
    }
}
