package kraftaudit.reader.deployment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A seeded Compose project that mixes the ways in which people write one. Compose accepts nearly all of them. */
final class RandomProject {
    private static final String[] NAMES = {"A", "B", "C", "EMPTY", "PORT", "lower_case"};
    private static final String[] KEYS = {"KAFKA_NODE_ID", "KAFKA_LISTENERS", "KAFKA_LOG_DIRS", "KAFKA_OPTS", "CLUSTER_ID", "A",
        "B", "KAFKA_NUM_PARTITIONS", "KAFKA_BROKER_RACK"};

    private final Random random;
    private final Map<String, String> files = new TreeMap<>();

    RandomProject(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    void write(Path folder) throws IOException {
        if (chance(90)) {
            files.put(".env", "A=one\nB=two\nC=three\nlower_case=low\n" + envFile(NAMES) + "EMPTY=\nPORT=19092\n");
        }
        for (String name : List.of("kafka.env", ".env.prod", "env/shared", "base/kafka.env", "base/.env.prod",
            "base/env/shared")) {
            files.put(name, envFile(KEYS));
        }
        files.put("base/common.yml", "services:\n  root:\n" + service() + "  common:\n" + pick("", "    extends: root\n")
            + service());
        StringBuilder main = new StringBuilder("x-shared: &shared\n  KAFKA_BROKER_RACK: " + scalar() + "\nservices:\n");
        StringBuilder override = new StringBuilder("services:\n");
        for (int i = 0, count = 1 + random.nextInt(3); i < count; i++) {
            String base = pick("", "", "    extends: {file: base/common.yml, service: common}\n",
                i == 0 ? "" : "    extends: {service: k0}\n");
            main.append("  k" + i + ":\n    image:" + pick(" ", "\t") + "apache/kafka:${TAG:-4.1.0}\n" + base
                + service().replace("    environment:\n      K", pick("    environment:\n      K",
                    "    environment:\n      <<: *shared\n      K")));
            override.append("  k" + i + ":\n    restart: always\n" + replacing(service()));
        }
        files.put(pick("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"),
            main + "volumes: {data: {}, more: {}}\n");
        if (chance(50)) {
            files.put(pick("compose", "docker-compose") + ".override" + pick(".yml", ".yaml"), override.toString());
        }
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            Files.writeString(folder.resolve(file.getKey()), chance(5) ? file.getValue().replace("\n", "\r\n") : file.getValue());
        }
    }

    private String replacing(String service) {
        String key = pick("ports", "volumes", "environment", "env_file", "none", "none", "none");
        return service.replace("    " + key + ":\n", "    " + key + ": " + pick("!override", "!reset") + "\n");
    }

    private String service() {
        StringBuilder text = new StringBuilder("    stop_signal: SIGTERM\n");
        boolean isList = chance(50);
        text.append(block("environment", Stream.of(KEYS).filter(key -> chance(50)).map(key -> isList
            ? "- " + quoted(key + (chance(3) ? "" : "=" + value())) : key + ": " + scalar())));
        text.append(block("env_file", Stream.of("kafka.env", "./.env.prod", "{path: env/shared}").filter(any -> chance(25))
            .map(file -> "- " + file)));
        text.append(block("ports", Stream.generate(this::port).limit(random.nextInt(3)).map(port -> "- " + port)));
        text.append(block("volumes", Stream.of("/var/lib/kafka/data", "/data", "/etc/kafka/secrets").filter(any -> chance(35))
            .map(target -> "- " + volume(target))));
        return text + (chance(20) ? "    deploy: {replicas: " + pick("0", "2", "'${COUNT:-3}'") + "}\n" : "");
    }

    private static String block(String key, Stream<String> entries) {
        String lines = entries.map(entry -> "      " + entry + "\n").collect(Collectors.joining());
        return lines.isEmpty() ? "" : "    " + key + ":\n" + lines;
    }

    private String port() {
        int port = 9090 + random.nextInt(4);
        return pick("'#:#'", "1#:#", "'#'", "#", "127.0.0.1:2#:#", "'127.0.0.1::#'", "'[::1]:3#:#'", "#:#/udp", "1#-19095:#-9095",
            "#-9095", "'${PORT:-29092}:#'", "4#-49099:#", "{target: #, published: '5#'}",
            "{target: #, published: 1#, host_ip: 10.0.0.1, protocol: udp}").replace("#", "" + port);
    }

    private String volume(String target) {
        return pick("data:#", "more:#:ro", "./d:#", "../up/./d/:#/:rw,z", "/srv/kafka:#:ro,z", "#", "'${DIR:-./default}:#'",
            "{type: bind, source: ./long, target: #, read_only: true}", "{type: volume, source: data, target: #}",
            "{type: tmpfs, target: #}").replace("#", target);
    }

    private String scalar() {
        if (chance(4)) {
            return pick("", "010", "1.0", "1e3", "0x1F", "1_000", "2026-01-02", "~", "+1", "1.50", "!reset null",
                "!override o");
        }
        return chance(25) ? pick("1", "-1", "0.5", "true", "False", "yes", "a b # comment", "'010'", "127.0.0.1", "9223372036854",
            ">-\n        one,\n        two", "|\n        line") : quoted(value());
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private String value() {
        return Stream.generate(() -> chance(60) ? pick("x", "INSIDE://k:9092", "a=b", ",", "7", "/d", "a b", "#", "$$", "$$A",
            "é") : reference(0)).limit(random.nextInt(3) + (chance(95) ? 1 : 0)).collect(Collectors.joining());
    }

    private String reference(int depth) {
        String otherwise = depth < 2 && chance(25) ? reference(depth + 1) : pick("d", "", "h:1", "a-b");
        if (chance(30)) {
            boolean isSet = files.containsKey(".env") && chance(97);
            return isSet ? pick("$#.", "${#}", "${#?needed}").replace("#", pick(NAMES)) : "${UNSET}";
        }
        return "${" + (chance(40) ? "UNSET" : pick(NAMES)) + pick(":-", ":-", "-", ":+", "+") + otherwise + "}";
    }

    private String envFile(String[] names) {
        return Stream.of(names).filter(name -> chance(40)).map(name -> pick("", "", "export ", "  ", "# note\n", "\n") + name
            + pick("=", "=", "=", " = ", ": ") + pick("#", "#", "#  ", "# % note", "\"#\"", "'#'", "\"#\\n\\\"\\$A\" % note",
                "'#\nsecond'").replace("#", files.containsKey(".env") ? value() : pick("v", "${UNSET:-w}", "${A}x", "p q"))
            .replace('%', '#') + "\n").collect(Collectors.joining());
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
