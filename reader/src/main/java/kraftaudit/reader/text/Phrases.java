package kraftaudit.reader.text;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Searches a long text for any of several phrases. Java tries a pattern with alternatives at every character, which is much
 * slower than looking for the fixed text with which each alternative begins.
 */
public final class Phrases {
    private final Map<String, Pattern> restByBeginning;

    /** @param restByBeginning the fixed beginning of each phrase, and the regular expression that has to follow it */
    public Phrases(Map<String, String> restByBeginning) {
        this.restByBeginning = restByBeginning.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, phrase -> Pattern.compile(phrase.getValue())));
    }

    /** Whether a text has one of some fixed phrases. This is asked about many lines, where a stream would take longer. */
    static boolean hasAny(String text, List<String> phrases) {
        for (String phrase : phrases) {
            if (text.contains(phrase)) {
                return true;
            }
        }
        return false;
    }

    public boolean areIn(String text) {
        for (Map.Entry<String, Pattern> phrase : restByBeginning.entrySet()) {
            String beginning = phrase.getKey();
            for (int at = text.indexOf(beginning); at >= 0; at = text.indexOf(beginning, at + 1)) {
                Matcher rest = phrase.getValue().matcher(text).useTransparentBounds(true).useAnchoringBounds(false);
                if (rest.region(at + beginning.length(), text.length()).lookingAt()) {
                    return true;
                }
            }
        }
        return false;
    }
}
