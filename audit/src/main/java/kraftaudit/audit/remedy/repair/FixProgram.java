package kraftaudit.audit.remedy.repair;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import kraftaudit.audit.remedy.Attachment;
import kraftaudit.audit.remedy.fix.Fix;
import kraftaudit.reader.batch.BatchHeader;
import kraftaudit.reader.folder.ListedFolder;
import kraftaudit.reader.folder.LogRecovery;
import kraftaudit.reader.folder.OpenFile;
import kraftaudit.reader.folder.RecoveredLog;
import kraftaudit.reader.folder.SegmentHeaders;
import kraftaudit.reader.folder.SoundBatches;
import kraftaudit.reader.folder.TimeEntry;
import kraftaudit.reader.node.FolderName;

/** Packs the classes of the repair program into a jar, which goes to the nodes with the plan. */
public final class FixProgram {
    private static final List<String> BESIDE_FIX = List.of("Change", "Conditions", "Content", "Edit", "Edits", "EpochHistory",
        "LogDirectory", "LogFolder", "LogSwap", "MetadataRepair", "Preview", "Refusal", "Rescue", "FolderShape",
        "Holdings", "Trees", "Writes");
    private static final Attachment JAR = pack();

    private FixProgram() {
    }

    public static Attachment jar() {
        return JAR;
    }

    public static byte[] bytes() {
        byte[] bytes = new byte[JAR.added().remaining()];
        JAR.added().duplicate().get(bytes);
        return bytes;
    }

    private static Attachment pack() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            List<Class<?>> classes = new ArrayList<>(List.of(Fix.class, SoundBatches.class, LogRecovery.class,
                RecoveredLog.class, SegmentHeaders.class, OpenFile.class, BatchHeader.class, FolderName.class,
                ListedFolder.class, TimeEntry.class));
            for (String name : BESIDE_FIX) {
                classes.add(Class.forName(Fix.class.getPackageName() + "." + name));
            }
            for (Class<?> type : classes.stream().flatMap(outer -> Stream.of(outer.getNestMembers()))
                .sorted(Comparator.comparing(Class::getName)).toList()) {
                add(jar, type);
            }
        } catch (IOException | ClassNotFoundException broken) {
            throw new IllegalStateException("the repair program is not part of this build", broken);
        }
        return new Attachment("fix.jar", "", List.of(), ByteBuffer.wrap(bytes.toByteArray()));
    }

    /** Without compression and with a fixed time, so that the bytes do not depend on the machine. */
    private static void add(ZipOutputStream jar, Class<?> type) throws IOException {
        String name = type.getName().replace('.', '/') + ".class";
        try (InputStream in = type.getResourceAsStream("/" + name)) {
            byte[] content = in.readAllBytes();
            CRC32 checksum = new CRC32();
            checksum.update(content);
            ZipEntry entry = new ZipEntry(name);
            entry.setMethod(ZipEntry.STORED);
            entry.setSize(content.length);
            entry.setCrc(checksum.getValue());
            entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
            jar.putNextEntry(entry);
            jar.write(content);
        }
    }
}
