package kraftaudit.audit.verdict.compliance;

import java.util.List;

/**
 * What to do about a result that is not a PASS.
 *
 * @param options words for the command line that carry the step out. They replace a given option of the same name
 */
public record NextStep(String text, List<String> options) {
    public NextStep {
        options = List.copyOf(options);
    }

    static NextStep of(String text, String... options) {
        return new NextStep(text, List.of(options));
    }
}
