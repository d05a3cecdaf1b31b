package kraftaudit.reader.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KnownWordsTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=3)", "BROKER Broker broker",
        "2026-09-21T14:13:20.000+0000", "24M->5M(256M) 3.120ms", "00000000000000000042-0000000003.checkpoint", "Is it null?",
        "keystore password was incorrect", "No space left on device", "Unrecognized VM option", "redacted-7 (left out)"})
    void theWordsOfKafkaTheJdkAndTheSystemAreKnown(String text) {
        assertTrue(KnownWords.areKafkas(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"for horse.|for X.", "id=8f2c-1234-ab, epoch=3|id=X, epoch=3", "admin123|X",
        "/var/zqmadeup/meta.properties|/var/X/meta.properties", "bRoKeR|X", "a#b!c|X", "123456789012345678901|X",
        "broker\u00fc 1|X 1", "user:Zq1@localhost:9092|user:X@localhost:9092"})
    void aPieceWithAnUnknownWordIsHiddenWhole(String text, String shown) {
        assertEquals(shown, KnownWords.ofKafka().hideOthers(text, piece -> "X"));
    }

    @Test
    void namesAreOnlyKnownWhereTheyWereAdded() {
        KnownWords words = KnownWords.ofKafka();
        IntStream.range(0, 100_000).forEach(number -> words.add("acme#topic" + number + "-0"));

        assertTrue(IntStream.range(0, 100_000).allMatch(number -> words.cover("Created topic" + number + " of ACME")));
        assertFalse(words.cover("topic100000"));
        assertFalse(KnownWords.areKafkas("acme") || KnownWords.ofKafka().cover("acme"));
    }
}
