package kraftaudit.audit.views.timeline;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.print.English;
import kraftaudit.replay.lineage.Break;

/**
 * The mark across all lanes for a restore, a wipe or a split.
 *
 * @param undone sentences on what it took back
 */
public record BreakFigure(Break event, List<String> undone) implements Figure {
    @Override
    public Kind kind() {
        return Kind.BREAK;
    }

    @Override
    public Symbol symbol() {
        return Symbol.FAILED;
    }

    /** Whether its bar covers a time that it took back. */
    public boolean undidTime() {
        return event.kind().isSuccession();
    }

    @Override
    public List<String> captions() {
        return List.of(BreakWords.label(event) + ": " + BreakWords.change(event), BreakWords.label(event));
    }

    @Override
    public String title() {
        return English.sentences(List.of(BreakWords.clause(event)));
    }

    @Override
    public List<Figure.Field> fields() {
        Stream<Figure.Field> lost = undone.isEmpty() ? Stream.empty()
            : Stream.of(new Figure.Field("Lost", String.join(" ", undone)));
        return Stream.concat(lost, Stream.of(new Figure.Field("Evidence", BreakWords.evidence(event)))).toList();
    }
}
