package kraftaudit.audit.views.timeline;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.controllers.Leadership;

/**
 * A bar on the lane of the leader.
 *
 * @param isSplit whether it wrote records after the quorum had split
 * @param isCalm  whether nothing was wrong with the cluster then, so that a time without a leader was only an election
 */
public record LeaderFigure(Leadership period, boolean isLast, boolean isSplit, boolean isCalm) implements Figure {
    @Override
    public Kind kind() {
        return Kind.LEADER;
    }

    @Override
    public Symbol symbol() {
        if (period.stalled()) {
            return isCalm ? Symbol.ROUTINE : Symbol.DOWN;
        }
        if (isSplit) {
            return Symbol.SPLIT;
        }
        return period.leader().isPresent() ? Symbol.PLAIN : Symbol.UNKNOWN;
    }

    @Override
    public List<String> captions() {
        if (period.leader().isPresent()) {
            String id = Integer.toString(period.leader().getAsInt());
            String split = isSplit ? " (split)" : "";
            return List.of("controller " + id + split, id + split, id);
        }
        if (!period.stalled()) {
            return List.of("unknown");
        }
        String duration = isLast ? "" : " for " + Times.lasted(period.until() - period.from());
        return List.of("no working leader" + duration, "no leader" + duration, "no leader", "none");
    }

    @Override
    public String title() {
        return "Leader: " + (period.stalled() ? "none" : captions().get(0));
    }

    @Override
    public List<Figure.Field> fields() {
        List<Figure.Field> fields = new ArrayList<>(Figure.Field.period(period.from(), period.until(), isLast));
        if (period.leader().isPresent()) {
            fields.add(new Figure.Field("Epoch", Integer.toString(period.epoch())));
        }
        return fields;
    }
}
