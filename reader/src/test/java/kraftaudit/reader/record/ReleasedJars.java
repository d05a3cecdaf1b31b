package kraftaudit.reader.record;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.written.Samples;

/** The jars of Kafka's releases, which Maven fetches once. */
public final class ReleasedJars {
    static final List<String> ALL = List.of("3.3.2", "3.4.1", "3.5.2", "3.6.2", "3.7.2", "3.8.1", "3.9.1", "4.0.0", "4.1.1",
        "4.2.0", "4.3.1", "4.4.0");
    private static final Path ROOT = Samples.all().toAbsolutePath().getParent();

    private ReleasedJars() {
    }

    static KafkaBuild build(String release) throws Exception {
        Path folder = fetched();
        return new KafkaBuild(release, List.of(),
            JarRecords.of(KafkaJar.ofRecords(folder.resolve("kafka-metadata-" + release + ".jar"))),
            JarLevels.of(KafkaJar.ofLevels(folder.resolve("kafka-server-common-" + release + ".jar"))));
    }

    /** The built-in schemas as they would be if no later release were known. */
    public static Schemas schemasUpTo(String release) throws Exception {
        return Schemas.builtIn().cutBackTo(build(release).records());
    }

    private static synchronized Path fetched() throws IOException, InterruptedException {
        Path folder = Files.createDirectories(ROOT.resolve("target/released-jars"));
        List<String> missing = ALL.stream().flatMap(release -> Stream.of("kafka-metadata", "kafka-server-common")
            .filter(name -> Files.notExists(folder.resolve(name + "-" + release + ".jar")))
            .map(name -> "<artifactItem><groupId>org.apache.kafka</groupId><artifactId>" + name + "</artifactId><version>"
                + release + "</version></artifactItem>")).toList();
        if (missing.isEmpty()) {
            return folder;
        }
        String pluginVersion = Files.readString(ROOT.resolve("pom.xml"))
            .replaceFirst("(?s).*?maven-dependency-plugin</artifactId>\\s*<version>([^<]*).*", "$1");
        Path pom = Files.writeString(folder.resolve("pom.xml"), """
            <project><modelVersion>4.0.0</modelVersion><groupId>test</groupId><artifactId>jars</artifactId><version>1</version>
            <build><plugins><plugin><artifactId>maven-dependency-plugin</artifactId><version>%s</version><configuration>
            <outputDirectory>.</outputDirectory><artifactItems>%s</artifactItems></configuration></plugin></plugins></build>
            </project>""".formatted(pluginVersion, String.join("", missing)));
        Process maven = new ProcessBuilder("mvn", "-B", "-q", "-f", pom.toString(), "dependency:copy").redirectErrorStream(true)
            .start();
        String said = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (maven.waitFor() != 0) {
            throw new IOException("Maven could not fetch Kafka's jars: " + said);
        }
        return folder;
    }
}
