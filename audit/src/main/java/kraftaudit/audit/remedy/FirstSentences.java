package kraftaudit.audit.remedy;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Shortens an explanation for the first screen. */
public final class FirstSentences {
    public static final int ON_FIRST_SCREEN = 3;
    /** A sentence can begin with the name of a setting or a tool. */
    private static final Pattern BETWEEN = Pattern.compile("(?<=[^.]\\.) ");

    private FirstSentences() {
    }

    /** The first sentences of some paragraphs, still as paragraphs. */
    public static List<String> of(int count, List<String> paragraphs) {
        List<String> kept = new ArrayList<>();
        int left = count;
        for (int i = 0; i < paragraphs.size() && left > 0; i++) {
            List<String> sentences = BETWEEN.splitAsStream(paragraphs.get(i)).limit(left).toList();
            kept.add(String.join(" ", sentences));
            left -= sentences.size();
        }
        return kept;
    }
}
