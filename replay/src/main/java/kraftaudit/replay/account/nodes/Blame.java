package kraftaudit.replay.account.nodes;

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

    /** The same, but a shutdown is the cause only if nothing else went wrong. */
    public static Blame worst(List<Blame> all) {
        List<Blame> unwanted = all.stream().filter(blame -> blame.kind != CauseKind.STOPPED).toList();
        return first(unwanted.isEmpty() ? all : unwanted);
    }

    /** With the nodes of another, if that shows the same kind. */
    public Blame with(Blame other) {
        return kind.isShown() ? first(List.of(this, other)) : this;
    }

    /** What lies behind some absences. */
    public static Blame of(List<Absence> absences) {
        return worst(absences.stream().map(Absence::blame).toList());
    }
}
