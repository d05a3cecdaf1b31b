package kraftaudit.audit.facts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.record.JarLevels;
import kraftaudit.reader.record.JarRecords;
import kraftaudit.reader.record.KafkaBuild;
import kraftaudit.reader.record.KafkaJar;

/**
 * The releases that the jars in a capture describe.
 *
 * @param builds each once, the newest first
 * @param unused for each jar that cannot be used, a clause that says why
 */
public record KafkaJars(List<KafkaBuild> builds, Map<CapturedFile, String> unused) {
    public static final KafkaJars NONE = new KafkaJars(List.of(), Map.of());
    private static final String RECORDS = "kafka-metadata-";
    private static final String LEVELS = "kafka-server-common-";

    public static KafkaJars in(Capture capture) {
        List<CapturedFile> jars = new ArrayList<>();
        for (CapturedFile file : capture.files()) {
            if (file.kind() == FileKind.KAFKA_JAR) {
                jars.add(file);
            }
        }
        return jars.isEmpty() ? NONE : new Pairing(jars).result();
    }

    /** The entries that the audit reads of a jar. */
    public static KafkaJar read(CapturedFile jar) throws KafkaJar.Unusable {
        return hasRecords(jar) ? KafkaJar.ofRecords(jar.path()) : KafkaJar.ofLevels(jar.path());
    }

    private static boolean hasRecords(CapturedFile jar) {
        return jar.ownName().startsWith(RECORDS);
    }

    private static String version(CapturedFile jar) {
        return FileNames.jarVersion(jar.ownName()).orElse("");
    }

    /** Two jars belong together if their names have the same version. Equal jars of several nodes are parsed once. */
    private static final class Pairing {
        private final List<CapturedFile> jars;
        private final Map<CapturedFile, KafkaJar> usable = new LinkedHashMap<>();
        private final Map<CapturedFile, String> unused = new LinkedHashMap<>();
        private final Map<KafkaJar, JarRecords> records = new HashMap<>();
        private final Map<KafkaJar, JarLevels> levels = new HashMap<>();

        Pairing(List<CapturedFile> jars) {
            this.jars = jars;
        }

        KafkaJars result() {
            jars.forEach(this::parse);
            Map<List<KafkaJar>, KafkaBuild> builds = new LinkedHashMap<>();
            usable.forEach((file, jar) -> {
                Optional<CapturedFile> partner = partnerOf(file);
                if (partner.isEmpty()) {
                    unused.put(file, "it is only of use together with " + nameOfPartner(file));
                } else if (hasRecords(file) && usable.get(partner.get()) instanceof KafkaJar other) {
                    builds.putIfAbsent(List.of(jar, other), new KafkaBuild(version(file),
                        List.of(file.name(), partner.get().name()), records.get(jar), levels.get(other)));
                }
            });
            return new KafkaJars(builds.values().stream().sorted(Comparator.comparing((KafkaBuild one) -> -one.levels().highest())
                .thenComparing(KafkaBuild::lacksClusterId)).toList(), unused);
        }

        private void parse(CapturedFile file) {
            try {
                KafkaJar jar = read(file);
                if (hasRecords(file) && !records.containsKey(jar)) {
                    records.put(jar, JarRecords.of(jar));
                } else if (!hasRecords(file) && !levels.containsKey(jar)) {
                    levels.put(jar, JarLevels.of(jar));
                }
                usable.put(file, jar);
            } catch (KafkaJar.Unusable refused) {
                unused.put(file, refused.getMessage());
            }
        }

        /** The one in the same folder, if there is one, because two builds can have the same version. */
        private Optional<CapturedFile> partnerOf(CapturedFile file) {
            return jars.stream().filter(other -> other.ownName().equals(nameOfPartner(file)))
                .min(Comparator.comparing(other -> !other.path().resolveSibling(file.path().getFileName()).equals(file.path())));
        }

        private static String nameOfPartner(CapturedFile file) {
            return (hasRecords(file) ? LEVELS : RECORDS) + version(file) + ".jar";
        }
    }
}
