package kraftaudit.reader.record;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * The entries that are read of one of Kafka's jars: the record definitions of {@code kafka-metadata}, or the class
 * MetadataVersion of {@code kafka-server-common}. They are only data, and nothing is loaded or run.
 */
public final class KafkaJar {
    private static final String DEFINITIONS = "common/metadata/";
    private static final String LEVELS = "org/apache/kafka/server/common/MetadataVersion.class";
    /** Kafka 4.4 has less than 1 MiB, with 27 definitions of less than 64 KiB in all. */
    private static final int LONGEST_JAR = 64 << 20;
    private static final int LONGEST_CONTENT = 2 << 20;
    private static final int MOST_DEFINITIONS = 1000;
    /** The time of the entries in an excerpt, which must not depend on the clock or the zone. */
    private static final LocalDateTime NO_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private final SortedMap<String, ByteBuffer> entries = new TreeMap<>();

    /** A jar that cannot be used. The message is a clause that says why, and has no text from the jar. */
    public static final class Unusable extends Exception {
        private static final long serialVersionUID = 1L;

        Unusable(String why) {
            super(why);
        }
    }

    private KafkaJar() {
    }

    /** Reads a {@code kafka-metadata} jar. */
    public static KafkaJar ofRecords(Path file) throws Unusable {
        return read(file, true);
    }

    /** Reads a {@code kafka-server-common} jar. */
    public static KafkaJar ofLevels(Path file) throws Unusable {
        return read(file, false);
    }

    private static KafkaJar read(Path file, boolean ofRecords) throws Unusable {
        if (file.toFile().length() > LONGEST_JAR) {
            throw new Unusable("it has more than " + (LONGEST_JAR >> 20) + " MiB, far more than a jar of Kafka");
        }
        try (ZipFile zip = new ZipFile(file.toFile())) {
            List<? extends ZipEntry> wanted = zip.stream()
                .filter(entry -> ofRecords ? isDefinition(entry.getName()) : entry.getName().equals(LEVELS))
                .limit(MOST_DEFINITIONS + 1).toList();
            if (wanted.isEmpty() || wanted.size() > MOST_DEFINITIONS) {
                throw new Unusable("it is not Kafka's jar, because it has " + (!wanted.isEmpty() ? "too many record definitions"
                    : ofRecords ? "no record definitions" : "no class MetadataVersion"));
            }
            KafkaJar jar = new KafkaJar();
            int room = LONGEST_CONTENT;
            for (ZipEntry entry : wanted) {
                byte[] content = content(zip, entry, room);
                room -= content.length;
                jar.entries.put(entry.getName(), ByteBuffer.wrap(content));
            }
            return jar;
        } catch (IOException | IllegalArgumentException _) {
            throw new Unusable(Files.isReadable(file) ? "it is damaged, or it is not a jar" : "permission to read it was denied");
        }
    }

    private static boolean isDefinition(String name) {
        return name.startsWith(DEFINITIONS) && name.substring(DEFINITIONS.length()).matches("\\w+\\.json");
    }

    private static byte[] content(ZipFile zip, ZipEntry entry, int room) throws IOException, Unusable {
        try (InputStream in = zip.getInputStream(entry)) {
            byte[] content = in.readNBytes(room + 1);
            if (content.length > room) {
                throw new Unusable("its definitions unpack to more than " + (LONGEST_CONTENT >> 20) + " MiB");
            }
            CRC32 checksum = new CRC32();
            checksum.update(content);
            if (checksum.getValue() != entry.getCrc()) {
                throw new ZipException("wrong checksum");
            }
            return content;
        }
    }

    List<byte[]> contents() {
        return entries.values().stream().map(ByteBuffer::array).toList();
    }

    /** Writes a jar that has only these entries, and so reads the same. The stream stays open. */
    public void writeExcerpt(OutputStream out) throws IOException {
        ZipOutputStream zip = new ZipOutputStream(out);
        for (Map.Entry<String, ByteBuffer> content : entries.entrySet()) {
            ZipEntry entry = new ZipEntry(content.getKey());
            entry.setTimeLocal(NO_TIME);
            zip.putNextEntry(entry);
            zip.write(content.getValue().array());
        }
        zip.finish();
    }

    /** The jars of several nodes are equal if these entries are. */
    @Override
    public boolean equals(Object other) {
        return other instanceof KafkaJar jar && entries.equals(jar.entries);
    }

    @Override
    public int hashCode() {
        return entries.keySet().hashCode();
    }
}
