import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.config.ConfigResource;

/** See secrets-campaign. Each secret has one or more canaries, which are searched for one by one. */
public final class PlantedSecrets {
    private static final List<String> WORDS = List.of("admin", "secret", "yellow", "window", "master", "welcome");
    private static final String WORD = "(?:" + String.join("|", WORDS) + ")";
    /** Generated, of ordinary words, or of digits. Kafka changes the case of some values. */
    private static final Pattern CANARY = Pattern.compile("(?i)Zq[a-z0-9]{10}7x|" + WORD + "[-_]" + WORD + "[-_][0-9]{3}"
        + "|(?<![0-9])73[0-9]{7}9(?![0-9])");
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final List<String> BETWEEN = List.of(" ", ", ", ",", "=", "} ", "\"", "'", "')", "\n", "\n\t", " -> ", ", a=",
        "\\", " (b) ", ";", "\u00fc", "\n\n", "://", ", b.c=");

    private static final String OAUTH = "sasl.enabled.mechanisms=OAUTHBEARER\nlistener.name.sasl.oauthbearer.sasl.jaas.config="
        + "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId=a clientSecret=\"%s\";\n"
        + "listener.name.sasl.oauthbearer.sasl.login.callback.handler.class="
        + "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler\nsasl.oauthbearer.token.endpoint.url=";
    private static final String TLS = "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL:SSL\n";
    private static final String JAAS = "listener.name.sasl.plain.sasl.jaas.config=" + PLAIN;
    private static final String AUTHORIZER = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    /** Mistakes with which Kafka does not start: lines of its settings, or else arguments of the JVM. */
    private static final List<String> MISTAKES = List.of(OAUTH + "https://kafka:%s#1@127.0.0.1:1/token",
        OAUTH + "kafka:%s@127.0.0.1/token", JAAS + "user_bob=%s %s;", JAAS + "user_bob=\"%s\"%s\";", "num.io.threads=8 %s",
        TLS + "ssl.keystore.location=/etc/k.p12ssl.key.password=%s\nssl.keystore.password=%s",
        TLS + "ssl.keystore.type=%s\nssl.keystore.location=/etc/k.p12\nssl.keystore.password=%s",
        "advertised.listeners=PLAINTEXT://svc:%s@127.0.0.1:1", "listener.security.protocol.map=PLAINTEXT:%s",
        "process.roles=broker,controller%s", "controller.quorum.voters=1@svc:%s@127.0.0.1:1",
        "node.id=1%s", "listeners=PLAINTEXT://127.0.0.1:1,%s", "compression.type=lz4 # %s",
        "metric.reporters=com.acme.Reporter token=%s", "log.cleanup.policy=delete\\\nssl.key.password=%s",
        "listener.name.sasl.plain.sasl.jaas.config=%s required;", "controller.quorum.bootstrap.servers=user:%s@127.0.0.1",
        TLS + "ssl.keystore.location=%s\nssl.keystore.password=/etc/k.p12", "super.users=User:admin;%s\n" + AUTHORIZER,
        "authorizer.class.name=%s", "security.inter.broker.protocol=%s", "sasl.enabled.mechanisms=PLAIN,%s",
        TLS + "ssl.protocol=%s", "auto.create.topics.enable=%s", "sasl.mechanism.inter.broker.protocol=%s\n"
            + "inter.broker.listener.name=SASL", "metric.reporters=%s", "controller.listener.names=CONTROLLER %s",
        "-Djavax.net.ssl.keyStorePassword=%s %s", "-XX:%s", "-Xmx1g%s", "-agentlib:%s=%s");

    private final Random random;
    private final Properties working = new Properties();
    private final Path folder;
    private final int port;
    private final List<String> passwordKeys;
    /** What each canary was given for. */
    private final Map<String, String> planted = new LinkedHashMap<>();
    private int accepted;
    private int refused;

    private PlantedSecrets(String[] args) throws IOException {
        random = new Random(Long.parseLong(args[0]));
        folder = Path.of(args[1]).toAbsolutePath();
        port = Integer.parseInt(args[2]);
        passwordKeys = Files.readAllLines(Path.of(args[3])).stream().filter(line -> line.contains(" PASSWORD"))
            .map(line -> line.split(" ")[0]).toList();
    }

    public static void main(String[] args) throws Exception {
        PlantedSecrets run = new PlantedSecrets(args);
        Process node = run.start();
        try {
            run.change();
        } finally {
            node.destroy();
            node.waitFor();
        }
        run.failToStart();
        System.exit(run.judge(args[4]) ? 0 : 1);
    }

    private String word(String letters, int length) {
        return random.ints(length, 0, letters.length()).mapToObj(letters::charAt)
            .collect(StringBuilder::new, StringBuilder::append, StringBuilder::append).toString();
    }

    private String canary(String purpose) {
        String joint = random.nextBoolean() ? "-" : "_";
        String canary = switch (random.nextInt(6)) {
            case 0 -> WORDS.get(random.nextInt(6)) + joint + WORDS.get(random.nextInt(6)) + joint + random.nextInt(100, 1000);
            case 1 -> "73" + word("0123456789", 7) + "9";
            default -> "Zq" + word("abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789", 10) + "7x";
        };
        planted.put(canary, purpose);
        return canary;
    }

    private String secret(String purpose) {
        StringBuilder secret = new StringBuilder(canary(purpose));
        for (int parts = random.nextInt(3); parts > 0; parts--) {
            secret.append(BETWEEN.get(random.nextInt(BETWEEN.size()))).append(canary(purpose));
        }
        return secret.toString();
    }

    private String pluginKey() {
        String one = word("abcdefghijklmnopqrstuvwxyz", 3 + random.nextInt(5));
        String other = word("abcdefghijklmnopqrstuvwxyz", 3 + random.nextInt(5));
        List<String> forms = List.of(one + "." + other, "rsm.config." + one + "." + other, one, one + "_" + other,
            (one + "_" + other).toUpperCase(), one + "-" + other, one + "." + other + "-1", one + "X" + other,
            "listener.name.sasl." + one, one + ".version", one + ".url");
        return forms.get(random.nextInt(forms.size()));
    }

    private Stream<String> keys(int ofPlugins) {
        return Stream.concat(passwordKeys.stream(), Stream.generate(this::pluginKey).limit(ofPlugins));
    }

    private Process start() throws IOException, InterruptedException {
        Path node = Files.createDirectories(folder.resolve("original/node1"));
        Properties settings = new Properties();
        keys(20).forEach(key -> settings.put(key, secret("file: " + key)));
        working.putAll(Map.of("node.id", "1", "process.roles", "broker,controller", "log.dirs", node + "/data",
            "listeners", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + (port + 1)
                + ",SASL://127.0.0.1:" + (port + 2),
            "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "1@127.0.0.1:" + (port + 1),
            "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL:SASL_PLAINTEXT",
            "sasl.enabled.mechanisms", "PLAIN", "log.cleaner.dedupe.buffer.size", "2000000",
            "listener.name.sasl.plain.sasl.jaas.config", PLAIN + "user_bob=\"" + canary("file: JAAS") + "\";"));
        settings.putAll(working);
        settings.put("broker.rack", "eu-1a # vpn " + canary("file: after the rack"));
        settings.put("super.users", "User:admin:" + canary("file: super user"));
        settings.put(canary("file: a line of its own"), "");
        settings.put("sasl.oauthbearer.jwks.endpoint.url", url("file: URL"));
        try (Writer out = Files.newBufferedWriter(node.resolve("server.properties"), StandardCharsets.ISO_8859_1)) {
            settings.store(out, null);
        }
        String layout = "[%d] %p %m (%c)%n";
        Files.writeString(folder.resolve("log4j.properties"), "log4j.rootLogger=TRACE,out\n"
            + "log4j.appender.out=org.apache.log4j.ConsoleAppender\nlog4j.appender.out.layout=org.apache.log4j.PatternLayout\n"
            + "log4j.appender.out.layout.ConversionPattern=" + layout + "\n");
        Files.writeString(folder.resolve("log4j2.properties"), "rootLogger=TRACE,out\nappender.out.type=Console\n"
            + "appender.out.name=out\nappender.out.layout.type=PatternLayout\nappender.out.layout.pattern=" + layout + "\n");
        String file = node + "/server.properties";
        java(node, "kafka.tools.StorageTool", "format", "-t", "q1Sh-9_ISia_zwGINzRvyQ", "-c", file).waitFor();
        return java(node, "kafka.Kafka", file);
    }

    /** For about half of the starts, the settings are not among the files, so that only the log has the secrets. */
    private void failToStart() throws IOException, InterruptedException {
        for (int i = 0; i < MISTAKES.size(); i++) {
            String mistake = MISTAKES.get(i);
            String filled = Pattern.compile("%s").matcher(mistake).replaceAll(any -> canary("failed start: " + mistake));
            Path start = Files.createDirectories(folder.resolve("original/start" + i));
            Path file = random.nextBoolean() ? start.resolve("server.properties") : folder.resolve(i + ".properties");
            try (Writer out = Files.newBufferedWriter(file, StandardCharsets.ISO_8859_1)) {
                working.store(out, null);
                out.write(filled.startsWith("-") ? "" : filled + "\n");
            }
            Process node = java(start, Stream.concat(filled.startsWith("-") ? Stream.of(filled.split(" ")) : Stream.empty(),
                Stream.of("kafka.Kafka", file.toString())).toArray(String[]::new));
            if (!node.waitFor(1, TimeUnit.MINUTES)) {
                System.out.println("did not exit: " + mistake);
                node.destroyForcibly().waitFor();
            }
        }
    }

    private String url(String purpose) {
        return "https://svc:" + canary(purpose) + "@127.0.0.1:1/keys?" + pluginKey() + "=" + canary(purpose);
    }

    private Process java(Path node, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("java", "-Xmx400m", "-XX:TieredStopAtLevel=1", "-Dfile.encoding=UTF-8",
            "-cp", System.getProperty("java.class.path"), "-Dlog4j.configuration=file:" + folder + "/log4j.properties",
            "-Dlog4j2.configurationFile=" + folder + "/log4j2.properties"));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(node.resolve("server.log").toFile())).start();
    }

    private void change() throws InterruptedException, ExecutionException {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        List<ConfigResource> resources = List.of(broker, new ConfigResource(ConfigResource.Type.BROKER, ""));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port, "default.api.timeout.ms", "180000"))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
            for (String key : keys(15).toList()) {
                for (ConfigResource resource : resources) {
                    alter(admin, resource, Map.of(key, secret("with log.dirs: " + key), "log.dirs", "/x"));
                }
                alter(admin, topic, Map.of(key, secret("topic: " + key)));
                count(admin.createTopics(List.of(new NewTopic("other", 1, (short) 1)
                    .configs(Map.of(key, secret("new topic: " + key), pluginKey(), secret("new topic"))))).all());
                alter(admin, resources.get(random.nextInt(2)), Map.of(key, secret("alone: " + key)));
                alter(admin, broker, Map.of("listener.name.plaintext." + key, secret("listener: " + key)));
            }
            alter(admin, broker, Map.of("listener.name.a.sasl.oauthbearer.token.endpoint.url", url("URL")));
            alter(admin, broker, Map.of("listener.name.b.sasl.oauthbearer.token.endpoint.url", url("URL"), "log.dirs", "/x"));
            alter(admin, broker, Map.of("listener.name.sasl.plain.sasl.jaas.config", PLAIN + canary("malformed JAAS") + ";"));
            alter(admin, broker, Map.of("num.io.threads", "8 " + canary("after a number")));
            for (int i = 0; i < 6; i++) {
                alter(admin, i % 2 == 0 ? broker : topic, Map.of(canary("as a key"), "x"));
                alter(admin, broker, Map.of("listener.name.sasl.ssl.keystore.location", canary("as a key store")));
                alter(admin, topic, Map.of("cleanup.policy", canary("as a policy")));
            }
            count(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice",
                new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), canary("SCRAM").getBytes(StandardCharsets.UTF_8),
                canary("salt").getBytes(StandardCharsets.UTF_8)))).all());
        }
        try (Admin stranger = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + (port + 2), "sasl.mechanism", "PLAIN",
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.jaas.config", PLAIN + "username=\"bob\" password=\"" + canary("wrong login") + "\";"))) {
            count(stranger.listTopics().names());
        }
    }

    private void alter(Admin admin, ConfigResource resource, Map<String, String> settings) throws InterruptedException {
        count(admin.incrementalAlterConfigs(Map.of(resource, settings.entrySet().stream().map(one ->
            new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET)).toList())).all());
    }

    private void count(Future<?> request) throws InterruptedException {
        try {
            request.get();
            accepted++;
        } catch (ExecutionException refusal) {
            refused++;
        }
    }

    /** Kafka also prints bytes as lists of numbers. */
    private Set<String> canariesIn(Path top) throws IOException {
        Set<String> found = new TreeSet<>();
        Map<String, String> byCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        planted.keySet().forEach(canary -> byCase.put(canary, canary));
        try (Stream<Path> tree = Files.walk(top)) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
                    lines.forEach(line -> {
                        CANARY.matcher(line).results().map(MatchResult::group).map(byCase::get).filter(Objects::nonNull)
                            .forEach(found::add);
                        planted.keySet().stream().takeWhile(any -> line.contains("90, 113, ")).filter(canary -> line.contains(
                            Arrays.toString(canary.getBytes(StandardCharsets.UTF_8)).replaceAll("[\\[\\]]", "")))
                            .forEach(found::add);
                    });
                }
            }
        }
        return found;
    }

    private boolean judge(String product) throws IOException, InterruptedException {
        Path screen = folder.resolve("screen.txt");
        int code = new ProcessBuilder(product, "redact", folder + "/original", "--output", folder + "/copy")
            .redirectErrorStream(true).redirectOutput(screen.toFile()).start().waitFor();
        if (code != 0) {
            System.out.println("redact exited with " + code + ": " + Files.readString(screen));
            return false;
        }
        Set<String> left = canariesIn(folder.resolve("copy"));
        left.addAll(canariesIn(screen));
        Path reports = Files.createDirectory(folder.resolve("reports"));
        for (String command : List.of("audit --with-state --with-access --output " + reports + "/case", "logs --details")) {
            new ProcessBuilder((product + " " + command + " " + folder + "/original").split(" ")).redirectErrorStream(true)
                .redirectOutput(reports.resolve(command.split(" ")[0] + ".txt").toFile()).start().waitFor();
        }
        left.addAll(canariesIn(reports));
        left.forEach(canary -> System.out.println("remains: " + canary + ", " + planted.get(canary)));
        System.out.printf("%d requests accepted and %d refused; %d canaries, %d in the original, %d in an output in %s%n",
            accepted, refused, planted.size(), canariesIn(folder.resolve("original")).size(), left.size(), folder);
        return left.isEmpty();
    }
}
