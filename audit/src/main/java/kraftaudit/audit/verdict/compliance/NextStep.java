package kraftaudit.audit.verdict.compliance;

import java.util.List;

/**
 * What to do about a result that is not a PASS.
 *
 * @param options words for the command line that carry the step out. They replace a given option of the same name
 * @param ways    what else the text asks for, so that the window can offer it
 */
public record NextStep(String text, List<String> options, List<Way> ways) {
    public NextStep {
        options = List.copyOf(options);
        ways = List.copyOf(ways);
    }

    public enum Way { CHANGE_FILES, CHOOSE_PERIOD, BEGIN_AFTER_BREAK, FOLLOW_PLAN, GIVE_LOG_ZONE, DROP_STATIC_VOTERS,
            EXPORT_AUDIT, ADD_JARS }

    /** Most steps ask for more files, or for newer ones. */
    static NextStep of(String text, String... options) {
        return new NextStep(text, List.of(options), List.of(Way.CHANGE_FILES));
    }

    /** The same step, if it asks for something else than files. */
    NextStep by(Way... others) {
        return new NextStep(text, options, List.of(others));
    }
}
