package kraftaudit.audit.verdict.compliance;

import java.util.List;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.CommandLineAdvice;
import kraftaudit.audit.facts.Passage;

/**
 * What to do about a result that is not a PASS.
 *
 * @param options words for the command line that carry the step out. They replace a given option of the same name
 * @param ways    what its plain sentences ask for, so that the window can offer it
 */
public record NextStep(Passage advice, List<String> options, List<Way> ways) {
    public NextStep {
        options = List.copyOf(options);
        ways = List.copyOf(ways);
    }

    public enum Way { CHANGE_FILES, CHOOSE_PERIOD, FOLLOW_PLAN, ADD_JARS }

    /** Most steps ask for more files, or for newer ones. */
    static NextStep of(Passage advice) {
        return new NextStep(advice, advice.sentences().stream().flatMap(CommandLineAdvice::options).toList(),
            List.of(Way.CHANGE_FILES));
    }

    static NextStep of(String text) {
        return of(Passage.of(text));
    }

    static NextStep of(Advice advice) {
        return of(Passage.of(advice));
    }

    static NextStep of(String text, Advice then) {
        return of(Passage.of(text).then(then));
    }

    /** The same step, if it asks for something else than files. */
    NextStep by(Way... others) {
        return new NextStep(advice, options, List.of(others));
    }

    /** In the words of the command line. */
    public String text() {
        return advice.text();
    }
}
