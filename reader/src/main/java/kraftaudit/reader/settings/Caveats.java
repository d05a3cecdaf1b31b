package kraftaudit.reader.settings;

import java.util.List;
import java.util.Set;

/**
 * Where the settings of a container may differ from what was read.
 *
 * @param gaps           what was not read or not understood, as noun phrases
 * @param unset          the variables that the shell which runs Compose was taken not to set
 * @param assumed        the keys whose values rest on that, or on a start script that is not known
 * @param mayBeRewritten whether a script of its own can change any setting before Kafka reads it
 */
public record Caveats(List<String> gaps, List<String> unset, Set<String> assumed, boolean mayBeRewritten) {
    public static final Caveats NONE = new Caveats(List.of(), List.of(), Set.of(), false);

    /** Follows the name of a file in a gap. */
    public static final String NOT_GIVEN = ", which lies beside it and was not read (give it as a PATH)";

    /** Whether Compose would read a file that exists and was not given. */
    public boolean lacksFile() {
        return gaps.stream().anyMatch(gap -> gap.endsWith(NOT_GIVEN));
    }
}
