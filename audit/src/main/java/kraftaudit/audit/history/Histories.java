package kraftaudit.audit.history;

import java.util.List;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.replay.nodes.Absence;
import kraftaudit.replay.nodes.Blame;
import kraftaudit.replay.nodes.NodeHistory;
import kraftaudit.replay.nodes.Term;

/** The history of each node of a cluster, and the terms of its leaders. */
public final class Histories {
    private final Analysis analysis;
    private final List<Absence> absences;
    private final List<Term> terms;

    private Histories(Analysis analysis) {
        this.analysis = analysis;
        absences = analysis.incidents().stream().flatMap(incident -> incident.absences().stream()).toList();
        terms = analysis.cluster().main().map(main -> Term.of(analysis.cluster(), main)).orElse(List.of());
    }

    /** Worked out once for each analysis. */
    public static Histories of(Analysis analysis) {
        return analysis.derived(Histories.class, Histories::new);
    }

    public NodeHistory node(int id) {
        return NodeHistory.of(id, absences, analysis.replicas().states(), analysis.textLogs());
    }

    /** Those of the main branch. */
    public List<Term> terms() {
        return terms;
    }

    /** Why some nodes are down at the end. */
    public Blame blame(List<Integer> ids) {
        return Blame.first(ids.stream().map(id -> node(id).blame()).toList());
    }
}
