package kraftaudit.audit.answers;

import java.util.Optional;
import kraftaudit.audit.Triage;

/**
 * What people want to know first.
 *
 * @param headline         the summary of the first diagnosis, or that no problem was found; then what could not be read
 * @param warning          what to say first if the files do not tell a running cluster from a crashed one
 * @param isAllClear       whether the metadata log was examined in full, and nothing calls for a diagnosis
 * @param isOfRedactedCopy whether the files are a copy that {@code redact} wrote
 */
public record Answers(String headline, Optional<String> warning, Triage triage, boolean isAllClear, boolean isOfRedactedCopy) {
}
