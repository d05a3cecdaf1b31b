package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignsTest {
    @ParameterizedTest
    @CsvSource({"SHOWN, RESTORE", "EXCLUDED, WIPE", "UNKNOWN, RESTORE_OR_WIPE"})
    void onlyTheSameMachinesOneAfterTheOtherAreASuccession(Signs.CommonPast past, Break.Kind succession) {
        assertEquals(succession, new Signs(false, true, false, past).kind());
        for (boolean either : List.of(true, false)) {
            assertEquals(Break.Kind.CLONE, new Signs(true, true, either, past).kind());
            assertEquals(Break.Kind.CLONE, new Signs(either, true, true, past).kind());
            assertEquals(Break.Kind.SPLIT, new Signs(true, false, either, past).kind());
            assertEquals(Break.Kind.SPLIT, new Signs(false, false, either, past).kind());
        }
    }
}
