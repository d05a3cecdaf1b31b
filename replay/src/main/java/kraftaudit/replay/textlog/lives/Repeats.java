package kraftaudit.replay.textlog.lives;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Caches what is slow to find out about a text. Every process of a node tends to log the same exceptions and voters. */
final class Repeats<T> {
    private static final int MOST = 256;
    private static final int LONGEST = 4000;

    private final Map<String, T> byText = new HashMap<>();

    T get(String text, Function<String, T> find) {
        if (text.length() > LONGEST) {
            return find.apply(text);
        }
        if (byText.size() == MOST) {
            byText.clear();
        }
        return byText.computeIfAbsent(text, find);
    }
}
