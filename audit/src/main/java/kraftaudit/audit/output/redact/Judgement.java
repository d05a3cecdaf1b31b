package kraftaudit.audit.output.redact;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.original.OriginalResult;

/**
 * What the commands report about a capture. It refers to no file and no history, so that the memory is free for the next audit.
 *
 * @param results    those of {@code audit}
 * @param severities by the name of each other command, those that its {@code --fail-on} sees
 * @param verdicts   those of {@code check}
 */
public record Judgement(List<OriginalResult> results, Map<String, List<Severity>> severities, List<Compliance> verdicts) {
    static final Judgement NOTHING = new Judgement(List.of(), Map.of(), List.of());

    public interface Judge {
        Judgement of(CaptureInput capture) throws IOException;
    }

    boolean isAllClear() {
        return results.isEmpty() && severities.values().stream().allMatch(List::isEmpty)
            && verdicts.stream().allMatch(one -> one.verdict() == Compliance.Result.PASS);
    }
}
