package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;

/**
 * Prints a sentence once, however many nodes it is for. This comes after the planner and the gate, and leaves alone every action
 * that runs a task or starts a node, so a rewording cannot change what a plan does.
 */
final class Repeats {
    private Repeats() {
    }

    /** @param settings the lines for server.properties that belong to the sentence */
    private record Sentence(Type type, String text, List<String> settings) {
        static Sentence of(Action action) {
            return new Sentence(action.type(), action.text(), action.type().hasSettings() ? action.commands() : List.of());
        }
    }

    static List<Action> folded(List<Action> plan) {
        Map<Object, Action> steps = new LinkedHashMap<>();
        for (Action action : plan) {
            if (!action.isOnlyWords() || action.isOfRoute()) {
                steps.put(steps.size(), action);
                continue;
            }
            List<Integer> unsaid = new ArrayList<>(action.nodes());
            // What is checked on a node before the start need not be followed up afterwards.
            Action check = steps.get(new Sentence(Type.CHECK, action.text(), List.of()));
            if (action.type() == Type.FOLLOW_UP && check != null) {
                unsaid.removeAll(check.nodes());
            }
            if (action.nodes().isEmpty() || !unsaid.isEmpty()) {
                Action fullest = fullest(action, plan);
                steps.merge(Sentence.of(fullest), action.on(unsaid).saying(fullest.text()), Action::and);
            }
        }
        return List.copyOf(steps.values());
    }

    /** A step for the whole cluster may say the same and add to it. */
    private static Action fullest(Action action, List<Action> plan) {
        return plan.stream().filter(other -> other.type() == action.type() && other.nodes().isEmpty())
            .filter(other -> other.commands().equals(action.commands()) && other.text().startsWith(action.text() + " "))
            .findFirst().orElse(action);
    }
}
