package kraftaudit.audit.cli;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.print.Product;

/**
 * The answer for settings alone, as JSON.
 *
 * @param answer {@code REFUSED}, {@code IMPAIRED}, {@code UNKNOWN} or {@code NO_OBSTACLE}
 */
record SettingsDocument(int schemaVersion, Product tool, String answer, String summary, List<Node> nodes,
    List<Finding> findings, List<Integer> votersNotGiven, List<String> aboutFiles) {
    /** @param release the only one that it was checked for */
    record Node(String source, OptionalInt nodeId, Optional<String> release, List<Obstacle> refusals,
        List<String> notExamined, List<String> assumedUnset) {
    }

    record Obstacle(String key, String message) {
    }

    record Finding(String rule, Severity severity, String message, String fix) {
    }
}
