package kraftaudit.audit.facts.trouble;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.print.English;

/** What to say about some trouble. The headline and each detail are clauses in lower case, without a full stop. */
public record Tale(String headline, List<String> details) {
    static Tale of(String headline, String... details) {
        return new Tale(headline, List.of(details));
    }

    Tale then(Optional<String> detail) {
        return new Tale(headline, Stream.concat(details.stream(), detail.stream()).toList());
    }

    Tale thenIf(boolean wanted, String detail) {
        return then(wanted ? Optional.of(detail) : Optional.empty());
    }

    /** The headline as a sentence. */
    public String summary() {
        return English.sentences(List.of(headline)) + ".";
    }

    /** The details as sentences; empty if there are none. */
    public Optional<String> rest() {
        return details.isEmpty() ? Optional.empty() : Optional.of(English.sentences(details) + ".");
    }

    /** All of it as sentences. */
    public String sentences() {
        return summary() + rest().map(rest -> " " + rest).orElse("");
    }

    /** All of it as one text, which begins in lower case and lacks its last full stop. */
    public String clause() {
        return details.isEmpty() ? headline : headline + ". " + English.sentences(details);
    }
}
