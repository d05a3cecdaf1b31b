package kraftaudit.reader.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PhrasesTest {
    @Test
    void findsWhatOnePatternWithTheSameAlternativesFinds() {
        Phrases phrases = new Phrases(Map.of("kafka.", "(?<!\\wkafka\\.)log\\b", "data:", "(?m)(?<=^data:) x", "aab", ""));
        Pattern plain = Pattern.compile("(?<!\\w)kafka\\.log\\b|(?m:^data:) x|aab");
        List<String> pieces = List.of("kafka.", "log", "data:", " x", "\n", "a", "b", " ");
        Random random = new Random(1);
        for (int i = 0; i < 5000; i++) {
            String text = random.ints(6, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
            assertEquals(plain.matcher(text).find(), phrases.areIn(text), text);
        }
    }
}
