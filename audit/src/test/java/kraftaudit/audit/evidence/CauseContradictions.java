package kraftaudit.audit.evidence;

import static kraftaudit.audit.evidence.Contradictions.is;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Finds the causes that a reduced capture names, although the whole capture has no room for them. A diagnosis names only its
 * first cause, so the ends of the processes in the whole text logs count as well.
 */
final class CauseContradictions {
    /** The causes that agree with the end of a process, by the kind of that end. A shutdown that never finished was cut short. */
    private static final Map<String, List<String>> CAUSES_OF_END = Map.of("STOPPED", List.of("STOPPED"),
        "SHUTDOWN_UNFINISHED", List.of("STOPPED", "KILLED"), "VANISHED", List.of("KILLED"));

    private final Set<Cause> named;
    private final Set<Cause> known;
    private final Set<Integer> halted;
    private final boolean hadOtherLog;
    private final boolean isCut;
    private final boolean isRestored;

    private record Cause(String kind, int node) {
    }

    /** @param logs the JSON of {@code logs} for the whole capture */
    CauseContradictions(TypedAnswers whole, JsonNode logs, Reduction reduction) {
        named = faultsIn(whole).flatMap(CauseContradictions::causesOf).collect(Collectors.toSet());
        Stream<Cause> ofEnds = logs.path("nodes").valueStream().flatMap(node -> node.path("events").valueStream()
            .flatMap(event -> CAUSES_OF_END.getOrDefault(event.path("ending").asString(), List.of()).stream())
            .map(kind -> new Cause(kind, node.path("node").asInt())));
        known = Stream.concat(named.stream(), ofEnds).collect(Collectors.toSet());
        // A log that was cut just before a fatal error is the same, byte for byte, as that of a process that was killed then.
        halted = logs.path("trouble").valueStream().filter(trouble -> reduction == Reduction.END && is(trouble, "kind", "DOWN"))
            .map(trouble -> trouble.path("node").asInt()).collect(Collectors.toSet());
        hadOtherLog = whole.hadOtherLog(logs);
        // So is one that was cut at the time of a backup that was restored, or before a second process failed to start.
        isCut = reduction == Reduction.END;
        isRestored = whole.ofIncidents("breaks").anyMatch(event -> is(event, "kind", "RESTORE"));
    }

    List<String> in(TypedAnswers part) {
        return faultsIn(part).flatMap(fault -> causesOf(fault).filter(cause -> !known.contains(cause) && !fits(cause, fault)))
            .distinct().map(cause -> cause + ", but " + named).toList();
    }

    private boolean fits(Cause cause, JsonNode fault) {
        return switch (cause.kind()) {
            // A node can have such a fault beside any other, and its files show it directly.
            case "SETTING", "ADMIN_ACTION" -> true;
            // So do an empty disk and a cloned one, unless the claim rests on a text log.
            case "DISK_REPLACED", "DISK_RESTORED" -> hadOtherLog && cause.kind().equals("DISK_REPLACED")
                || !fault.toString().contains(".log:");
            // A power loss is a kill that also lost data, and it is only known for a group of machines.
            case "KILLED" -> known.contains(new Cause("POWER_LOSS", cause.node())) || halted.contains(cause.node())
                || isCut && (isRestored || named.contains(new Cause("ADMIN_ACTION", cause.node())));
            // A full disk is one of the errors of a disk.
            case "DISK_ERROR" -> named.contains(new Cause("DISK_FULL", cause.node()));
            case "POWER_LOSS" -> known.contains(new Cause("KILLED", cause.node())) || isNamed(cause.kind());
            // Both ends of a slow link are a wider answer than one of them.
            case "SLOW_NETWORK" -> named.stream().filter(other -> other.kind().equals(cause.kind()))
                .anyMatch(other -> causesOf(fault).anyMatch(other::equals));
            default -> false;
        };
    }

    private boolean isNamed(String kind) {
        return named.stream().anyMatch(cause -> cause.kind().equals(kind));
    }

    private static Stream<JsonNode> faultsIn(TypedAnswers answers) {
        return Stream.concat(answers.audit().path("diagnoses").valueStream(), answers.ofIncidents("unrecorded"))
            .filter(fault -> !is(fault, "causeKind", "NOT_SHOWN"));
    }

    private static Stream<Cause> causesOf(JsonNode fault) {
        return fault.path("causeNodes").valueStream().map(node -> new Cause(fault.path("causeKind").asString(), node.asInt()));
    }
}
