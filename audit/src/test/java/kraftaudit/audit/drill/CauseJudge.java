package kraftaudit.audit.drill;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.drill.Truth.Injected;
import tools.jackson.databind.JsonNode;

/** Compares the diagnoses of one capture with what was injected. It knows nothing of the product but its JSON. */
record CauseJudge(Truth truth, List<Said> diagnoses) {
    private static final Set<String> LASTING = Set.of("ACT_NOW", "DOWN", "AT_RISK");
    private static final long TOLERANCE_MS = 3_000;

    /** One diagnosis. */
    record Said(String urgency, String kind, List<Integer> nodes, String summary, Optional<Instant> time) {
        static Said of(JsonNode diagnosis) {
            List<Integer> nodes = new ArrayList<>();
            diagnosis.get("causeNodes").forEach(node -> nodes.add(node.asInt()));
            return new Said(diagnosis.get("urgency").asString(), diagnosis.get("causeKind").asString(), nodes,
                diagnosis.get("summary").asString(), Optional.ofNullable(diagnosis.get("time").stringValue(null))
                .map(Instant::parse));
        }

        static Said ofTrouble(JsonNode trouble) {
            String urgency = switch (trouble.get("kind").asString()) {
                case "DOWN", "BLOCKED" -> "DOWN";
                case "ONGOING" -> "AT_RISK";
                case "TRUNCATED" -> "LOST";
                case "UNRECOGNIZED", "TAILS_CUT" -> "UNCERTAIN";
                default -> trouble.path("lasts").asBoolean() ? "AT_RISK" : "OVER";
            };
            List<Integer> nodes = new ArrayList<>();
            trouble.path("causeNodes").forEach(node -> nodes.add(node.asInt()));
            return new Said(urgency, trouble.path("causeKind").asString("NOT_SHOWN"), nodes, trouble.get("summary").asString(),
                Optional.empty());
        }

        boolean namesCause() {
            return !kind.equals("NOT_SHOWN");
        }
    }

    /** What became of the first diagnosis. */
    enum Mark { RIGHT, NOT_SHOWN, NO_DIAGNOSIS, WRONG }

    /** While a fault lasts, it has to lead. Afterwards, any of the faults may. */
    Mark mark() {
        if (diagnoses.isEmpty()) {
            return Mark.NO_DIAGNOSIS;
        }
        Said first = diagnoses.get(0);
        List<Injected> leading = truth.lasting().isEmpty() ? truth.faults() : truth.lasting();
        if (fitsFaults(first) && leading.stream()
            .anyMatch(fault -> fault.kind().equals(first.kind()) && first.nodes().containsAll(fault.nodes()))) {
            return Mark.RIGHT;
        }
        return first.namesCause() ? Mark.WRONG : Mark.NOT_SHOWN;
    }

    /** Whether that kind was injected, and at all the nodes that are blamed. */
    private boolean fitsFaults(Said said) {
        List<Injected> same = truth.faults().stream().filter(fault -> fault.kind().equals(said.kind())).toList();
        return same.stream().anyMatch(fault -> fault.nodes().isEmpty())
            || !same.isEmpty() && same.stream().flatMap(fault -> fault.nodes().stream()).toList().containsAll(said.nodes());
    }

    /** Whether the first diagnosis is right about a fault, but gives a time at which none of its kind struck. */
    boolean isMisdated() {
        if (mark() != Mark.RIGHT || diagnoses.get(0).time().isEmpty()) {
            return false;
        }
        Said first = diagnoses.get(0);
        long time = first.time().get().toEpochMilli();
        boolean mayBeLater = first.summary().contains("or before");
        return truth.faults().stream().filter(fault -> fault.kind().equals(first.kind()))
            .noneMatch(fault -> time >= fault.earliest() - TOLERANCE_MS && (mayBeLater || time <= fault.latest() + TOLERANCE_MS));
    }

    /** Trouble lasts, and no diagnosis says that any does. Doubt is not enough. */
    boolean isFalseAllClear() {
        return !truth.lasting().isEmpty() && diagnoses.stream().noneMatch(said -> LASTING.contains(said.urgency()));
    }

    /** Whether a fault lasts at a node for which the plan has no step. */
    boolean isNeglected(Set<Integer> inPlan) {
        return truth.lasting().stream().anyMatch(fault -> !inPlan.containsAll(fault.nodes()));
    }

    /** Before any fault, nothing may be reported but doubt. After the cure, nothing may be said to last. */
    boolean isFalseAlarm() {
        if (truth.faults().isEmpty()) {
            return diagnoses.stream().anyMatch(said -> !said.urgency().equals("UNCERTAIN"));
        }
        return truth.lasting().isEmpty() && diagnoses.stream().anyMatch(said -> LASTING.contains(said.urgency()));
    }

    /** The diagnoses that name a cause which did not happen at those nodes. */
    List<Said> contradictions() {
        return diagnoses.stream().filter(said -> said.namesCause() && !fitsFaults(said))
            .filter(said -> !(said.kind().equals("STOPPED") && truth.stopped().containsAll(said.nodes())))
            .filter(said -> !(said.kind().equals("KILLED") && said.nodes().stream().allMatch(this::wasKilled))).toList();
    }

    private boolean wasKilled(int node) {
        return truth.hung().contains(node) || truth.faults().stream()
            .anyMatch(fault -> List.of("KILLED", "POWER_LOSS").contains(fault.kind()) && fault.nodes().contains(node));
    }
}
