package kraftaudit.replay.nodes;

import java.util.List;

/** A kind of cause, and the nodes at which it lies. There are none if it lies with the cluster as a whole, or is unknown. */
public record Blame(CauseKind kind, List<Integer> nodes) {
    public static final Blame NONE = new Blame(CauseKind.NOT_SHOWN, List.of());

    public Blame {
        nodes = nodes.stream().filter(node -> node >= 0).distinct().sorted().toList();
    }

    /** The first kind that is shown, with all the nodes that have it. If none is shown, all the nodes that are named. */
    public static Blame first(List<Blame> all) {
        CauseKind kind = all.stream().map(Blame::kind).filter(CauseKind::isShown).findFirst().orElse(CauseKind.NOT_SHOWN);
        return new Blame(kind, all.stream().filter(blame -> blame.kind == kind).flatMap(blame -> blame.nodes.stream()).toList());
    }

    /** What lies behind some absences. A shutdown is the cause only if nothing else went wrong. */
    public static Blame of(List<Absence> absences) {
        List<Absence> unwanted = absences.stream().filter(absence -> absence.cause() != CauseKind.STOPPED).toList();
        return first((unwanted.isEmpty() ? absences : unwanted).stream()
            .map(absence -> new Blame(absence.cause(), List.of(absence.node()))).toList());
    }
}
