package kraftaudit.reader.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingValuesTest {
    @Test
    void ofKafkasKeysExactlyThoseOfTypePasswordAreSecret() {
        Set<String> passwords = new TreeSet<>();
        Set<String> masked = new TreeSet<>();
        for (ConfigDef definitions : new ConfigDef[] {BrokerSecurityConfigs.CONFIG_DEF, LogConfig.configDefCopy()}) {
            for (ConfigDef.ConfigKey key : definitions.configKeys().values()) {
                if (key.type == ConfigDef.Type.PASSWORD) {
                    passwords.add(key.name);
                }
                if (!SettingValues.isHarmless(key.name)) {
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
    void aPasswordOrAPluginsSettingShowsItsKeyAndNoValue(String key) {
        assertTrue(SettingValues.isKnownKey(key));
        assertFalse(SettingValues.isHarmless(key, "1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ZqMadeUp01x", "correct.horse.battery", "ssl.key.password=123456", "listener.name.a.zqmadeup"})
    void aKeyWithOtherWordsIsNotShown(String key) {
        assertFalse(SettingValues.isKnownKey(key));
    }

    @ParameterizedTest
    @ValueSource(strings = {"retention.ms=-1", "cleanup.policy=compact, delete", "min.cleanable.dirty.ratio=0.01",
        "sasl.oauthbearer.token.endpoint.url=https://idp.acme.example:8443/realms/acme/token", "compression.type=zstd",
        "ssl.keystore.location=/etc/acme/broker 1/k.p12", "listener.name.acme.ssl.keystore.type=PKCS12",
        "ssl.keystore.location=file:/etc/acme/broker 1/k.p12",
        "leader.replication.throttled.replicas=0:1,1:2", "follower.replication.throttled.replicas=*",
        "message.format.version=2.8-IV1", "listener.name.x.plain.connections.max.reauth.ms=5", "match=client_id=acme.*",
        "ssl.cipher.suites=TLS_AES_256_GCM_SHA384", "ssl.enabled.protocols=TLSv1.2,TLSv1.3", "broker.rack=euw1-az2",
        "metric.reporters=com.acme.Reporter", "unclean.leader.election.enable=TRUE", "share.auto.offset.reset=by_duration:PT1H",
        "ssl.keystore.location=zq7node.jks", "ssl.keystore.location=C:\\zq7x\\store", "ssl.keystore.location=acme/zqstore",
        "log.dirs=zqdata1,/mnt/zq7x", "metrics=org.apache.kafka.producer.,com.acme.", "authorizer.class.name=AcmeAuthorizer",
        "metric.reporters=io.zq7x.myTeam.S3Reporter, org.apache.kafka.common.metrics.JmxReporter", "config.providers=zqvault",
        "zookeeper.connect=zq1,zq2:2181/acme", "sasl.oauthbearer.expected.audience=acme-kafka",
        "inter.broker.listener.name=zQ7x"})
    void aValueOfItsKeysTypeIsShown(String setting) {
        assertTrue(isHarmless(setting));
    }

    @ParameterizedTest
    @ValueSource(strings = {"retention.ms=admin", "retention.ms=5 123456", "ssl.keystore.type=ZqMadeUp01x",
        "ssl.keystore.type=PKCS12 ssl.key.password=123456", "ssl.keystore.location=/etc/k.p12ssl.key.password=123456",
        "sasl.oauthbearer.token.endpoint.url=https://svc:admin@idp/token", "sasl.oauthbearer.jwks.endpoint.url=https://idp/a?b",
        "sasl.oauthbearer.token.endpoint.url=svc:admin@idp/token", "sasl.oauthbearer.token.endpoint.url=https://svc:admin/a",
        "sasl.oauthbearer.token.endpoint.url=ZqMadeUp01x", "cleanup.policy=deleteZqMadeUp01x",
        "ssl.keystore.location=Zq7madeUp", "ssl.keystore.location=zqmadeup", "ssl.keystore.location=Zq7m/adeUp",
        "log.dirs=Zq7madeUp", "ssl.truststore.location=/etc/kafka/ts.jks:Zq7madeUp", "ssl.keystore.location=C:\\a b\\k.p12:4711",
        "metric.reporters=Zq7.made.Up", "metric.reporters=com.acme.Reporter,zqmadeup", "metrics=Zq7madeUp", "metrics=zqmadeup",
        "authorizer.class.name=Zq7madeUp", "sasl.kerberos.service.name=zqmadeup", "ssl.principal.mapping.rules=zqmadeup",
        "config.providers=Zq7madeUp", "zookeeper.connect=Zq7madeUp", "sasl.oauthbearer.expected.audience=Zq7madeUp",
        "remote.log.metadata.manager.listener.name=Zq7madeUp"})
    void anyOtherValueIsNot(String setting) {
        assertFalse(isHarmless(setting));
    }

    @ParameterizedTest
    @CsvSource({"Zq7madeUp, INTERNAL, (not shown)", "Zq7madeUp, ZQ7MADEUP, Zq7madeUp", "INTERNL, INTERNAL, INTERNL"})
    void anOddNameOfAListenerStaysOnlyIfThereIsSuchAListener(String name, String listener, String kept) {
        String key = "inter.broker.listener.name";
        assertEquals(kept, SettingValues.kept(key, Map.of(key, name, "listeners", listener + "://:9092")));
    }

    private static boolean isHarmless(String setting) {
        String[] sides = setting.split("=", 2);
        return SettingValues.isHarmless(sides[0], sides[1]);
    }
}
