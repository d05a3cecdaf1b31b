package kraftaudit.reader.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The fast paths for files that are no logs give the answers of the plain ones. */
class SniffingShortcutsTest {
    private final Random random = new Random(1);

    private String text(List<String> pieces) {
        return random.ints(random.nextInt(12), 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
    }

    @Test
    void aRunOfBase64IsFoundWhereAPatternFindsIt() {
        Pattern run = Pattern.compile("[A-Za-z0-9/_+-]{40}");
        int found = 0;
        for (int i = 0; i < 2000; i++) {
            String text = text(List.of("a", "Zz09/_+-Aa", "0123456789abcdefghi", " ", "="));
            int from = random.nextInt(text.length() / 4 + 1);
            Matcher plain = run.matcher(text);
            int expected = plain.find(from) ? plain.start() : -1;
            assertEquals(expected, Base64Log.nextRun(text, from), text);
            found += expected < 0 ? 0 : 1;
        }
        assertTrue(found > 50, "texts with a run: " + found);
    }

    @Test
    void aLineHasTimeAndLevelIfItsPartsDo() {
        int found = 0;
        for (int i = 0; i < 2000; i++) {
            String line = text(List.of("2026-12-01 02:13:07,120 ", "Info", "warning", "SEVERE", "emergency", "x", " ", "[", "."));
            boolean expected = Part.of(line).stream().map(Part::kind).toList()
                .containsAll(List.of(Part.Kind.TIME, Part.Kind.LEVEL));
            assertEquals(expected, Layout.hasTimeAndLevel(line), line);
            found += expected ? 1 : 0;
        }
        assertTrue(found > 50, "lines with both: " + found);
    }
}
