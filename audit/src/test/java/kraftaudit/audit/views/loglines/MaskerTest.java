package kraftaudit.audit.views.loglines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import kraftaudit.reader.text.EntryReader;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.replay.textlog.catalogue.HiddenValues;
import kraftaudit.replay.textlog.catalogue.Secret;
import kraftaudit.replay.textlog.catalogue.SettingSecrets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MaskerTest {
    private static final String SECRET = "Zq7x";
    private final Masker masker = masker("");

    private static Masker masker(String settings) {
        KnownWords words = KnownWords.ofKafka();
        words.add("acme.orders CustomerOrderEventsProcessedDailyV2 VG5lEsC52nx4_pX68Ms5pQ /data1/orders0");
        return new Masker(words, new HiddenValues(SettingSecrets.assignedIn(settings).stream().map(text -> new Secret(text, true))
            .toList(), List.of()));
    }

    private String masked(String line) {
        return masker.masked(List.of(line)).get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "ssl.key.password = Zq7x with spaces, and Zq7x", "PlainLoginModule required username=\"a\" password=\"x\\\"Zq7x\";",
        "required user_admin=\"Zq7x\";", "sasl.jaas.config=a.Module required pin=Zq7x;", "{\"clientSecret\": \"Zq7x\"}",
        "{\\\"password\\\":\\\"Zq7x\\\"}", "KAFKA_SSL_KEYSTORE_PASSWORD=Zq7x", "-Dplugin.api.key=Zq7x", "--password Zq7x",
        "ConfigRecord(name='ssl.keystore.password', value='Zq7x')", "configs Map(pin -> Zq7x)", "the password was Zq7x",
        "Invalid value Zq7x for configuration sasl.jaas.config: no login module",
        "Value not specified for key 'Zq7x' in JAAS config", "GET https://svc:Zq7x@idp.example.com/keys",
        "Authorization: Basic c3ZjOlZq7x", "sent Bearer abcd.Zq7x.efgh", "got eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.Zq7x",
        "SCRAM-SHA-256=[salt=Zq7x,stored_key=Zq7x,server_key=Zq7x]", "-----BEGIN PRIVATE KEY----- Zq7x",
        "cloning with ghp_aaaabbbbccccddddZq7x", "posting as xoxb-aaaabbbb-ccccddddZq7x", "sent hvs.aaaabbbbccccddddZq7x",
        "  user_svc$prod=\"Zq7x\"", "  user_é+1=\"Zq7x\";", "apiKey=Zq7x, apiVersion=1", "apiKey=18, password=Zq7x",
        "basic.auth.user.info=a:Zq7x", "ssl.keystore.key = Zq7x", "ACCESS_KEY: Zq7x", "private-key=Zq7x",
        "validation of configProps {log.dirs=/x, pin=Zq7x} failed", "with properties {a b=Zq7x}", "plugin.pin = Zq7x",
        "new configuration : retention.ms -> 5,pin -> Zq7x", "GET https://idp.example.com/keys?a=Zq7x",
        "Invalid value Zq7x for configuration plugin: too short", "CreatableTopicConfig(name='pin', value='Zq7x')",
        "password: Zq7x", "Login failed, password: Zq7x", "password is Zq7x", "ssl.keystore.password: Zq7x", "secret: Zq7x",
        "sasl.jaas.config: a.Module required pin=Zq7x;", "token: Zq7x", "api_key: Zq7x", "client_secret: Zq7x", "password:Zq7x",
        "X-Vault-Token: Zq7x", "Config(user: bob, password: Zq7x)", "{'password': 'Zq7x'}", "{'password': 'a' Zq7x'}",
        "java.lang.RuntimeException: password: Zq7x", "Map(password -> Zq7x)", "password => Zq7x", "password   = Zq7x",
        "password\t=\tZq7x", "PASSWORD WAS Zq7x", "with password 'Zq7x'", "--TOKEN Zq7x", "name=password, value=Zq7x",
        "{\"name\": \"a.password\", \"value\": \"Zq7x\"}", "password=Some(Zq7x)", "user_bob=Zq7x", "user_bob='Zq7x'",
        "\"password\" = Zq7x", "{\"password\": [\"Zq7x\"]}", "{\"password\":\"a\\\", Zq7x\"}", "password: two words Zq7x",
        "see https://a/b and c&password=Zq7x", "jdbc:sqlserver://db:1433;password={a Zq7x}", "jdbc:x://db;password=a Zq7x;b=c",
        "https://a/b?password=\"Zq7x\"", "{\"acme.unseal\": \"Zq7x\"}", "salt: Zq7x", "acme.unseal: Zq7x",
        "Loaded acme.unseal: Zq7x",
        "The configuration 'acme.x' = 'Zq7x' was supplied", "https:\\/\\/u:Zq7x@h", "jdbc:oracle:thin:scott/Zq7x@db",
        "<password>Zq7x</password>", "Cookie: sid=Zq7x", "Settings {\"pin\":\"Zq7x\"}", "bob:Zq7x@db.example:5432 refused",
        "Using password Zq7xZq7x for user bob", "{acme.a: b, log.dirs: /x, pin: Zq7x}",
        "signed with wJalrXUtnFEMI/K7MDENG/bPxRfiCYZq7xAMPLEKEY"})
    void aCredentialIsMasked(String line) {
        String masked = masked(line);
        assertFalse(masked.contains(SECRET), masked);
        assertTrue(masked.contains(Masker.MASK), masked);
    }

    @ParameterizedTest
    @ValueSource(strings = {"listener password: %s", "group 'secret': %s", "user_bob=\"%s\"", "{\"password\":\"%s\"}",
        "Connect to jdbc:sqlserver://db:1433;user=a;password=%s", "jdbc:mysql://db/x?password=%s&ssl=true", "\tplugin.x = %s",
        "configProps {log.dirs=/x, code=%s}", "Loaded 'acme.x': %s", "Map(ssl.key.password -> %s)", "-Dacme.x=%s",
        "AlterableConfig(name='pin', configOperation=0, value='%s')", "saltedPassword=[%s]", "\tnum.io.threads = 8 %s"})
    void aSettingLosesAValueOfKnownWords(String form) {
        for (String secret : List.of("welcome", "correct, welcome", "1} welcome", "a=welcome")) {
            String masked = masked(form.formatted(secret));
            assertFalse(masked.contains("welcome"), masked);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\tssl.key.password = null", "\tsasl.jaas.config = [hidden]",
        "\tdelegation.token.expiry.time.ms = 864",
        "\tpassword.encoder.iterations = 4096", "Basic authentication failed", "listeners = PLAINTEXT://127.0.0.1:9092",
        "Latest set of voters is ReplicaKey(id=4, directoryId=VG5lEsC52nx4_pX68Ms5pQ) at offset 29",
        "RequestHeader(apiKey=FETCH, apiVersion=18, clientId=raft-client-4) principal=User:CN=kafka-4",
        "Truncating partition user_orders-0 with TruncationState(offset=5)", "Principal = User:password is Denied",
        "\tlisteners = TOKEN://a:1,PASSWORD://b:2", "listener.security.protocol.map=TOKEN:SSL", "voters 1@A://a:1,2@A://b:2",
        "configProps {ssl.keystore.location=/a/b.p12, ssl.keystore.type=PKCS12}", "for partitions {my.token-0=5}",
        "Error for topic user_orders: it does not exist", "Deleting topic acme.orders: 3 partitions", "topic password is deleted",
        "Fetch of user_orders-0: failed", "Listener PASSWORD is unused",
        "voters 1@token:9093", "Cannot reach kafka-1.example.com: Connection refused", "{user_orders-0=NONE, user_a=[0, 1]}",
        "{user_orders=5, user_events=VG5lEsC52nx4_pX68Ms5pQ}", "user_orders: 3 partitions",
        "java.net.UnknownHostException: kafka-1.example.com: Name or service not known",
        "supportedFeatures={kraft.version: 0-1, metadata.version: 7-25}", "Could not read /x/meta.properties: 5",
        "voters 1@a.example:9093,2@b.example:9093", "{\"log.dirs\": \"/x\", \"password\": null}", "password is not set",
        "Created topic CustomerOrderEventsProcessedDailyV2",
        "ApiVersion(apiKey=18, minVersion=0)", "{\"requestApiKey\":18,\"requestApiVersion\":4}",
        "Rolled new log segment /var/lib/kafka/data/orders0/00000000000000000042.log",
        "\tat org.apache.kafka.common.security.plain.internals.PlainSaslServer.evaluateResponse(PlainSaslServer.java:108)"})
    void anOrdinaryLineStays(String line) {
        assertEquals(line, masked(line));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssl.keystore.password=Zq7x", "      KAFKA_SSL_KEY_PASSWORD: 'Zq7x'", "export API_TOKEN=Zq7x # old",
        "sasl.jaas.config=a.Module required username=\"a\" \\\n  password=\"Zq7x\";", "  user_bob=\"Zq7x\";",
        "- name: KAFKA_SSL_KEY_PASSWORD\n  value: Zq7x\n"})
    void aSecretOfTheSettingsIsMaskedWhereverItStands(String settings) {
        assertEquals(List.of("For input string: \"(hidden)\""),
            masker(settings.replace(SECRET, "4711")).masked(List.of("For input string: \"4711\"")));
    }

    @Test
    void aShortSecretIsNotMaskedInsideAName() {
        assertEquals(List.of("(hidden). (acme.Orders) /acme/1"),
            masker("ssl.key.password=acme").masked(List.of("acme. (acme.Orders) /acme/1")));
    }

    @Test
    void aValueIsMaskedOverSeveralLinesUntilTheStackTrace() {
        assertEquals(List.of("configProps {code=(hidden)", Masker.MASK, "java.io.IOException: it failed"),
            masker.masked(List.of("configProps {code={", "1234}} failed", "java.io.IOException: it failed")));
    }

    @Test
    void theWindowShowsTheOtherLinesOfAnEntry() {
        List<String> lines = List.of("Config values: ", "\tnode.id = 1", " (kafka.server.KafkaConfig)", "  some other text");

        assertEquals(lines, masker.masked(lines));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "'", "Invalid value ", "://", "user_", "--", "eyJ", "\\\"",
        "\"a.b\":\"c\",", ":", "password ", "<token>", "a.b=", "config {", "name='", ", a.b=c", "a:1 ", "a.b.CError: "})
    void theLongestLineTakesLittleTime(String piece) {
        String line = piece.repeat(EntryReader.LONGEST_LINE / piece.length());
        assertTimeoutPreemptively(Duration.ofSeconds(5), () -> masked(line));
        assertTimeoutPreemptively(Duration.ofSeconds(5), () -> masker.logger(line));
    }
}
