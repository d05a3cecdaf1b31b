package kraftaudit.gui;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import kraftaudit.audit.answers.LogSpan;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.Session;
import kraftaudit.replay.quorum.describe.Describe;

/** Finds the cluster and the generation that a saved view is about. */
final class SavedChoice {
    private SavedChoice() {
    }

    /** An older view does not name its generation. It is about one that has all its notes, and the most of its time. */
    static int of(Session saved, Loading.Loaded loaded) {
        List<Explorer> choices = loaded.choices();
        int stored = Math.min(saved.cluster(), choices.size() - 1);
        Comparator<Integer> byFit = Comparator
            .<Integer, Boolean>comparing(i -> Generations.key(choices.get(i).analysis()).equals(saved.generation()))
            .thenComparing(i -> hasNotes(choices.get(i), saved)).thenComparingDouble(i -> sharedTime(choices.get(i), saved))
            .thenComparing(i -> i == stored);
        return loaded.earlier().isEmpty() ? stored : IntStream.range(0, choices.size()).boxed()
            .filter(i -> choices.get(i).analysis().lineage() == choices.get(stored).analysis().lineage()).max(byFit)
            .orElseThrow();
    }

    private static boolean hasNotes(Explorer choice, Session saved) {
        return saved.notes().stream().map(Session.Note::at).noneMatch(at -> at instanceof SelectedMoment.HighWatermark reached
            && reached.generation().isEmpty() && reached.value() > Describe.highest(choice.report().cluster()));
    }

    private static double sharedTime(Explorer choice, Session saved) {
        return LogSpan.of(choice.report().cluster()).filter(any -> saved.axis() == Axis.TIME).map(span -> Math.min(saved.to(),
            span.end().toEpochMilli()) - Math.max(saved.from(), span.start().toEpochMilli())).orElse(0.0);
    }
}
