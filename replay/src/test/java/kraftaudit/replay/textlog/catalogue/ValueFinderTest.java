package kraftaudit.replay.textlog.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ValueFinderTest {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789ABCD";

    /** The text is only looked at in steps, so every alignment counts. */
    @Test
    void aValueOfAnyLengthIsFoundAtAnyPosition() {
        List<String> values = IntStream.rangeClosed(3, LETTERS.length()).mapToObj(end -> LETTERS.substring(0, end)).toList();
        ValueFinder all = new ValueFinder(values);
        for (String value : values) {
            ValueFinder alone = new ValueFinder(List.of(value));
            ValueFinder amongAlike = new ValueFinder(Stream.of('a', 'X', 'Y', 'Z').map(first -> value.replace('a', first))
                    .toList());
            for (int position = 0; position < 40; position++) {
                String before = " ".repeat(position);
                assertEquals(before + "*", alone.replaceAll(before + value, found -> "*"));
                assertEquals(before + "*", amongAlike.replaceAll(before + value, found -> "*"));
                assertEquals(before + "* *", all.replaceAll(before + value + " " + value, found -> "*"));
            }
        }
    }
}
