package kraftaudit.gui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnyCaseTest {
    @ParameterizedTest
    @CsvSource({"broker 1 FENCED,fenced,true", "fenced,Fenced,true", "ffenced,fenced,true", "fence,fenced,false",
        "fencing,fenced,false", "User:Änne,änne,true", "ΟΔΟΣ,ς,true", "ISR 1 → 2,→ 2,true", "'','',true", "'',a,false"})
    void findsAPartInAnyLetterCase(String text, String part, boolean found) {
        assertEquals(found, AnyCase.contains(text, part));
    }
}
