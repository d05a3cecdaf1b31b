package kraftaudit.audit.views.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.controllers.ControllerState;
import kraftaudit.audit.rules.controllers.Outage;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.textlog.LogLine;

/**
 * A bar on a controller's lane.
 *
 * @param isCalm whether nothing was wrong with the cluster then
 */
public record StateFigure(ControllerState state, boolean isLast, boolean isCalm) implements Figure {
    @Override
    public Kind kind() {
        return Kind.CONTROLLER_STATE;
    }

    @Override
    public Symbol symbol() {
        if (isRoutineStop()) {
            return Symbol.ROUTINE;
        }
        if (state.outage().isPresent()) {
            return switch (state.outage().get().type()) {
                case DOWN, UNREACHABLE -> Symbol.DOWN;
                case WENT_DOWN -> Symbol.WENT_DOWN;
                case NOT_FOLLOWING -> Symbol.DEGRADED;
                case RESTARTED -> Symbol.RESTARTED;
                case UNKNOWN -> Symbol.UNKNOWN;
            };
        }
        return switch (state.role()) {
            case LEADER -> Symbol.LEADER;
            case VOTER -> Symbol.VOTER;
            case OBSERVER -> Symbol.OBSERVER;
            case UNKNOWN -> Symbol.UNKNOWN;
        };
    }

    @Override
    public List<String> captions() {
        if (symbol().isDatedByItsEnd()) {
            String time = Times.second(state.outage().orElseThrow().until(), state.from());
            String event = names().get(1);
            return List.of(event + " by " + time, event);
        }
        return names();
    }

    /** A shutdown is no fault if the controller came back without any trouble, or if it was no voter and stayed off. */
    private boolean isRoutineStop() {
        boolean isHarmless = isLast ? state.role() == ControllerState.Role.OBSERVER : isCalm;
        return isHarmless && state.is(Outage.Type.DOWN) && state.outage().orElseThrow().cause() == CauseKind.STOPPED;
    }

    private List<String> names() {
        String role = state.role() == ControllerState.Role.UNKNOWN ? "role unknown" : words(state.role());
        if (state.outage().isEmpty()) {
            return List.of(role);
        }
        Outage outage = state.outage().get();
        boolean namesCause = outage.cause() == CauseKind.FROZEN || outage.cause() == CauseKind.CUT_OFF;
        String condition = switch (outage.type()) {
            case DOWN -> isRoutineStop() ? "stopped" : "down";
            case UNREACHABLE -> namesCause ? words(outage.cause()) : "unreachable";
            case WENT_DOWN -> "went down";
            case NOT_FOLLOWING -> "not following";
            case RESTARTED -> "restarted";
            case UNKNOWN -> "may be down";
        };
        return List.of(condition + " (" + role + ")", condition);
    }

    @Override
    public String title() {
        return "Controller " + state.node() + ": " + names().get(0);
    }

    @Override
    public List<Figure.Field> fields() {
        List<Figure.Field> fields = new ArrayList<>();
        if (state.is(Outage.Type.WENT_DOWN)) {
            Outage outage = state.outage().orElseThrow();
            fields.add(new Figure.Field("Last seen", Times.second(outage.from())));
            fields.add(new Figure.Field("Down by", Times.second(outage.until())));
        } else if (state.is(Outage.Type.RESTARTED)) {
            fields.add(new Figure.Field("Back by", Times.second(state.outage().orElseThrow().until())));
            fields.add(new Figure.Field("Downtime", "unknown"));
        } else {
            fields.addAll(Figure.Field.period(state.from(), state.until(), isLast));
        }
        state.outage().map(Outage::cause).filter(CauseKind::isShown)
            .ifPresent(cause -> fields.add(new Figure.Field("Cause", words(cause))));
        return fields;
    }

    @Override
    public Optional<LogLine> line() {
        return state.outage().flatMap(Outage::line);
    }

    private static String words(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
