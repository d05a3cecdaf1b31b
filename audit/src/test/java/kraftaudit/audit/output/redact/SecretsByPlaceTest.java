package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.written.Batches;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.Slow;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A secret of ordinary words or digits stays neither in a copy nor in a report if its place shows what it is, and a word that is
 * public elsewhere stops no copy. The exceptions are those of Kafka 3.9 and 4.4.
 */
@Slow
class SecretsByPlaceTest {
    private static final List<String> SECRETS = List.of("admin-password-993", "48291377", "correct yellow window", "welcome");
    private static final String FATAL = "[2026-09-21 14:13:21,000] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\n";

    @TempDir
    private Path folder;
    private int nodes;
    private boolean hasRecords;

    /** @param thrown the exceptions of a failed start, separated by {@code <<} */
    private Path node(String settings, String thrown, byte[]... records) {
        hasRecords = records.length > 0;
        int id = ++nodes;
        String log = PlantedNode.line("[BrokerServer id=" + id + "] Starting broker") + (thrown.isEmpty() ? ""
            : FATAL + (thrown + "<<").replace("<<", "\n\tat kafka.Kafka.main(Kafka.scala)\nCaused by: ")
                .replaceAll("Caused by: $", ""));
        return new NodeDirectory().identity("MkU3OEVBNTcwNTJENDM2Qg", id, new Uuid(7, id))
            .segment(0, Batches.data(0, 1, PlantedNode.TIME,
                Stream.concat(Stream.of(DataValues.noOp()), Stream.of(records)).toArray(byte[][]::new)))
            .file("server.properties", NodeFiles.utf8("node.id=" + id + "\nprocess.roles=broker\n"
                + settings.replace("<<", "\n") + "\n"))
            .file("server.log", NodeFiles.utf8(log)).write(folder.resolve("node" + id));
    }

    private String copyOf(Path original) throws IOException {
        Path copy = folder.resolve(original.getFileName() + "-copy");
        return Run.redact(original, copy).words() + Run.contents(copy);
    }

    private String reportsOf(Path original) {
        return Stream.of("logs --details", hasRecords ? "dump" : "audit --details")
            .map(command -> Run.of(Stream.concat(Stream.of(command.split(" ")), Stream.of(original)).toArray()).words()).toList()
            .toString();
    }

    @Test
    void aPasswordOfWordsBehindAPrincipalIsListedAsAPossibleSecret() throws IOException {
        String copy = copyOf(node("super.users=User:admin:correct-yellow-window", ""));
        assertTrue(copy.contains("possible secret: the unusual value of super.users") && !copy.contains("yellow"), copy);
    }

    /** One capture, with a node for each secret. */
    private Path nodes(List<String> secrets, Function<String, Path> node) throws IOException {
        Path capture = Files.createDirectory(folder.resolve("capture" + ++nodes));
        for (String secret : secrets) {
            Path written = node.apply(secret);
            Files.move(written, capture.resolve(written.getFileName()));
        }
        return capture;
    }

    private void assertGone(List<String> secrets, Function<String, Path> node) throws IOException {
        Path original = nodes(secrets, node);
        String output = (copyOf(original) + reportsOf(original)).toLowerCase(Locale.ROOT);
        assertEquals(List.of(), secrets.stream().filter(output::contains).toList(), output);
    }

    private void assertGone(String secret, Path original) throws IOException {
        assertGone(List.of(secret), _ -> original);
    }

    private static byte[] broker(String rack) {
        return DataValues.of(new RegisterBrokerRecord().setBrokerId(11).setIncarnationId(new Uuid(4, 4)).setRack(rack), 1);
    }

    @Test
    void theirWordsAloneWouldKeepTheSecrets() throws IOException {
        Path original = nodes(SECRETS, secret -> node("", "java.io.IOException: rejected " + secret));

        for (String output : List.of(copyOf(original), reportsOf(original))) {
            assertEquals(SECRETS, SECRETS.stream().filter(output::contains).toList(), output);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssl.key.password=%s", "ssl.keystore.location=%s<<ssl.keystore.password=/etc/kafka/k.p12",
        "ssl.keystore.type=%s", "compression.type=lz4 # %s", "log.cleanup.policy=delete,%s", "acme.unseal=%s",
        "sasl.oauthbearer.client.credentials.client.id=%s", "sasl.oauthbearer.token.endpoint.url=https://svc:%s@idp/token",
        "sasl.jaas.config=a.Module required pin=\"%s\";", "authorizer.class.name=%s", "super.users=User:admin:%s",
        "advertised.listeners=PLAINTEXT://svc:%s@kafka-1:9092", "listeners=PLAINTEXT://kafka-1:9092:%s"})
    void whatASettingGivesAwayIsHiddenInTheLogs(String setting) throws IOException {
        assertGone(SECRETS, secret -> node(setting.formatted(secret), "java.io.IOException: rejected " + secret));
    }

    @ParameterizedTest
    @ValueSource(strings = {"java.net.URISyntaxException: Illegal character in authority at index 28: https://svc:%1$s @idp/push",
        "java.net.MalformedURLException: unknown protocol: svc:%1$s@idp/token",
        "java.nio.file.NoSuchFileException: %1$s", "java.lang.ClassNotFoundException: %1$s",
        "org.apache.kafka.common.KafkaException: Failed to load SSL keystore /etc/k.p12 of type %1$s"
            + "<<java.security.KeyStoreException: %1$s not found",
        "org.apache.kafka.common.config.ConfigException: Invalid value %1$s for configuration log.cleaner.enable: Expected",
        "java.lang.IllegalArgumentException: Could not find or load main class %1$s",
        "java.lang.IllegalArgumentException: Value not specified for key '%1$s' in JAAS config",
        "javax.security.auth.login.LoginException: No LoginModule found for %1$s",
        "java.lang.IllegalArgumentException: expected a string in format principalType:principalName but got %1$s",
        "org.apache.kafka.common.errors.InvalidConfigurationException: Unknown topic config name: %1$s"})
    void whatOnlyALogGivesAwayIsHidden(String thrown) throws IOException {
        List<String> secrets = SECRETS.stream().map(one -> thrown.contains("protocol") ? one.replace(' ', '.') : one).toList();
        assertGone(secrets, secret -> node("", thrown.formatted(secret)));
    }

    @Test
    void whatARecordGivesAwayIsHidden() throws IOException {
        String thrown = "java.io.IOException: rejected ";
        assertGone(SECRETS, secret -> node("", thrown + secret, PlantedNode.config(secret, "x")));
        assertGone(SECRETS, secret -> node("", thrown + secret, PlantedNode.config("ssl.keystore.password", secret)));
        assertGone(SECRETS, secret -> node("broker.rack=eu-1a # vpn " + secret, "", broker("eu-1a # vpn " + secret)));
    }

    @Test
    void aPassphraseThatOnlyALogGivesAwayLeavesNoneOfItsKnownWords() throws IOException {
        assertGone("yellow", node("", "org.apache.kafka.common.KafkaException: Failed to load SSL keystore /etc/k.p12 of type "
            + "zqhorse yellow<<java.security.KeyStoreException: zqhorse yellow not found"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Failed authentication with /10.0.0.1 (Unsupported SASL mechanism PLAIN)",
        "Failed to load SSL keystore /etc/k.p12 of type JKS for configuration Invalid dynamic configuration",
        "Principal User:admin@EXAMPLE.COM of 1@kafka:9093 got kafka.server.KafkaConfig@16235860"})
    void whatHasItsFormStays(String message) throws IOException {
        assertTrue(copyOf(node("", "java.io.IOException: " + message)).contains(message));
    }

    @Test
    void kafkaChangesTheCaseOfSomeValues() throws IOException {
        assertGone(SECRETS.getFirst(), node("early.start.listeners=" + SECRETS.getFirst(),
            "java.io.IOException: rejected " + SECRETS.getFirst().toUpperCase(Locale.ROOT)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"broker.rack=dc1:r12b|dc1:r12b", "acme.audit.topic=b2b-audit-log|b2b-audit-log",
        "advertised.listeners=A://kafka-0.k8s.example:9092<<acme.reporter.servers=kafka-0.k8s.example:9092|kafka-0.k8s.example",
        "listeners=A://kafka01prd:9092<<acme.sink={\"host\":\"kafka01prd\"}|kafka01prd",
        "ssl.truststore.location=/etc/kafka/Prod01CA.p12<<ssl.truststore.password=/etc/kafka/Prod01CA.p12|Prod01CA"})
    void aNameThatAnotherSettingHasTooStays(String settings, String name) throws IOException {
        Path original = node(settings, "java.io.IOException: cannot reach " + name, broker("dc1:r12b"),
            DataValues.topic("b2b-audit-log", new Uuid(3, 3)));
        Run run = Run.redact(original, folder.resolve("copy"));

        assertTrue(Files.readString(folder.resolve("copy/server.log")).contains("cannot reach " + name));
        assertEquals(settings.contains("password"), run.words().contains("Warning"), run.out());
    }

    @Test
    void aSentenceAboutATokenIsNoToken() throws IOException {
        Path original = node("", "javax.security.auth.login.LoginException: Could not validate the access token: malformed JSON");
        String copy = copyOf(original);

        assertTrue(copy.contains("token: malformed JSON") && copy.contains("No setting or record has a secret"), copy);
    }

    @Test
    void aValueThatKafkaLogsAnywaySpoilsNoLine() throws IOException {
        Path original = node("ssl.key.password=broker<<ssl.keystore.password=2026<<acme.metrics.include=kafka.server", "");
        copyOf(original);

        assertEquals(Files.readString(original.resolve("server.log")), Files.readString(folder.resolve("node1-copy/server.log")));
    }

    @Test
    void aMistypedKeyStaysWithoutItsValue() throws IOException {
        String copy = copyOf(node("log.retension.hours=24<<log.retention.days=3<<ssl.key.pasword=Zq7madeUp<<zq.made.up=1", ""));

        for (String key : List.of("log.retension.hours", "log.retention.days", "ssl.key.pasword")) {
            assertTrue(copy.contains(key + "=redacted-"), copy);
        }
        assertFalse(copy.contains("Zq7madeUp") || copy.contains("zq.made.up"), copy);
    }

    @Test
    void theNextRunRemovesWhatAKilledOneHasLeft() throws IOException {
        Path left = Files.createDirectories(folder.resolve("work/.kraft-audit-7-0/unfinished"));
        Files.writeString(left.resolveSibling("in-use.lock"), "x");
        Run.redact(node("", ""), folder.resolve("work/copy"));

        assertEquals(List.of("copy"), List.of(folder.resolve("work").toFile().list()));
        assertFalse(Files.exists(folder.resolve("work/copy/in-use.lock")));
    }

    /** The passwords have a long beginning in common, which a table of samples could not tell apart. */
    @Test
    void eachOfManyUsersOfAJaasEntryIsFound() throws IOException {
        List<String> users = new ArrayList<>();
        for (int user = 1000; user < 3000; user++) {
            users.add("user_u" + user + "=\"service-account-password-" + user + "\"");
        }
        assertGone("service-account-password-", node("sasl.jaas.config=a.Module required " + String.join(" ", users) + ";",
            "java.io.IOException: rejected service-account-password-1000 and service-account-password-2999"));
    }
}
