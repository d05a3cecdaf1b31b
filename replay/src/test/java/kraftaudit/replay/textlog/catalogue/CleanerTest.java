package kraftaudit.replay.textlog.catalogue;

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
        "Failed to parse SCRAM-SHA-256=[name=admin,password=SECRET]", "Invalid SCRAM credential: salt=SECRET,iterations=4096",
        "Unable to start acceptor for ListenerName(SSL) with 'SECRET'", "Unable to resolve host user:SECRET@db in hosts file",
        "Invalid value 'NotAfter: Tue Dec 29 21:24:24 SECRET' for configuration x"})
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
        "must only contain KRaft controller listeners when process.roles=controller", "if process.roles=broker,controller.",
        "Java heap space", "/var/lib/kafka/data/meta.properties (Permission denied)",
        "Connection to kafka-2:9093 (id: 2 rack: null) failed.", "Unable to apply PartitionChangeRecord at offset 4711",
        "No MetadataVersion with feature level 31. Valid feature levels are from 7 to 30.",
        "requirement failed: controller.listener.names must contain at least one value",
        "The size of the current ISR is insufficient for partition orders-3", "live replica(s) broker.id are : Set(5)",
        "Dynamic thread count update validation failed for num.io.threads=8, value should not be greater than double the "
            + "current value 2",
        "Configured node.id `4` doesn't match stored node.id `3' in meta.properties.", "NotAfter: Tue Dec 29 21:24:24 UTC 2026",
        "Unable to start acceptor for ListenerName(PLAINTEXT)", "0a1b2c3d4e5f: 0a1b2c3d4e5f: Name does not resolve",
        "Tried to apply FeatureLevelRecord FeatureLevelRecord(name='metadata.version', featureLevel=20), but this controller",
        "Unknown leader endpoints (Endpoints(endpoints={})) after request or response with leader (3) and the voters "
            + "VoterSet(voters={})",
        "CoordinatorWriteEvent(name=on-topics-deleted) timed out after 5000ms",
        "Unable to resolve host kafka-2.old.test in hosts file /etc/hosts",
        "Cannot invoke \"String.indexOf(String)\" because \"connectString\" is null"})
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
