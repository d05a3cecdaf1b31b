package kraftaudit.reader.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    /** Among the settings that Kafka defines, exactly those of type PASSWORD are masked. */
    @Test
    void masksWhatKafkaTakesForPasswords() {
        Set<String> passwords = new TreeSet<>();
        Set<String> masked = new TreeSet<>();
        for (ConfigDef definitions : new ConfigDef[] {BrokerSecurityConfigs.CONFIG_DEF, LogConfig.configDefCopy()}) {
            for (ConfigDef.ConfigKey key : definitions.configKeys().values()) {
                if (key.type == ConfigDef.Type.PASSWORD) {
                    passwords.add(key.name);
                }
                if (Secrets.isSecretSetting(key.name)) {
                    masked.add(key.name);
                }
            }
        }
        assertEquals(passwords, masked);
        assertTrue(masked.size() >= 9, masked::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"listener.name.internal.ssl.keystore.key", "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config",
        "delegation.token.secret.key", "delegation.token.master.key", "password.encoder.secret", "confluent.license.api_key",
        "rsm.config.s3.Secret-Access-Key", "azure.storage.account.key", "my.token", "proxy.pass",
        "schema.registry.basic.auth.user.info", "rsm.config.azure.connection.string", "confluent.license", "my.otlp.headers",
        "listener.name.x.my.ssl.keystore.type", ""})
    void masksPasswordsAndWhatKafkaDoesNotDefine(String name) {
        assertTrue(Secrets.isSecretSetting(name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"retention.ms", "delegation.token.max.lifetime.ms", "sasl.oauthbearer.token.endpoint.url",
        "ssl.keystore.location",
        "ssl.keystore.type", "compression.type", "leader.replication.throttled.rate", "message.format.version",
        "listener.name.internal.ssl.keystore.type", "listener.name.x.plain.connections.max.reauth.ms", "match"})
    void showsTheRest(String name) {
        assertFalse(Secrets.isSecretSetting(name));
    }
}
