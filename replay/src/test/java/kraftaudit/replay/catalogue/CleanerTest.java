package kraftaudit.replay.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CleanerTest {
    /** Messages of Kafka and the JDK that quote what they were given. SECRET stands for the value. */
    @ParameterizedTest
    @ValueSource(strings = {"Invalid value SECRET for configuration ssl.key.password: Expected value to be a string",
        "Invalid value one SECRET two for configuration listeners: bad", "Value not specified for key 'SECRET' in JAAS config",
        "Login module control flag is not available: password=\"SECRET\";", "Failed to parse name=admin,password=SECRET",
        "For input string: \"SECRET\"", "Invalid login module control flag 'SECRET' in JAAS config", "the password is SECRET",
        "Unexpected response {\"access_token\": \"SECRET\"}", "Illegal character in https://user:SECRET@example.org/token",
        "bad token: SECRET", "client.secret = SECRET was refused", "Unterminated 'SECRET",
        "Failed to parse SCRAM-SHA-256=[name=admin,password=SECRET]", "Invalid SCRAM credential: salt=SECRET,iterations=4096"})
    void valuesAreHidden(String message) {
        for (String secret : new String[] {"swordfish", "CANARY-7f3a", "admin.secret", "123456", "c2VjcmV0/c2VjcmV0=="}) {
            String cleaned = Cleaner.clean(message.replace("SECRET", secret));
            assertFalse(cleaned.contains(secret), cleaned);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"this controller only supports versions 1-19", "Received fatal alert: certificate_unknown",
        "Timed out waiting for connection while in state: CONNECTING", "leader OptionalInt[2] and epoch 7",
        "is not in the form of topic-partition or topic-partition.uniqueId-delete (if marked for deletion)",
        "Java heap space", "/var/lib/kafka/data/meta.properties (Permission denied)",
        "Connection to kafka-2:9093 (id: 2 rack: null) failed.", "Unable to apply PartitionChangeRecord at offset 4711",
        "No MetadataVersion with feature level 31. Valid feature levels are from 7 to 30.",
        "requirement failed: controller.listener.names must contain at least one value",
        "The size of the current ISR is insufficient for partition orders-3"})
    void proseStays(String message) {
        assertEquals(message, Cleaner.clean(message));
    }

    @Test
    void kafkasOwnWordsStayInQuotes() {
        assertEquals("just the broker role, not in voters=Set(0)",
            Cleaner.clean("just the 'broker' role, not in voters=Set(0)"));
        assertEquals("a KafkaServer or controller.KafkaServer entry in the JAAS configuration",
            Cleaner.clean("a 'KafkaServer' or 'controller.KafkaServer' entry in the JAAS configuration"));
        assertEquals("Invalid login (hidden)", Cleaner.clean("Invalid login 'broker'"));
    }
}
