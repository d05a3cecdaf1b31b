package kraftaudit.audit.output.redact;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.reader.archive.Access;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Packs a finished copy into a tar archive, with the times of its files and without their owner. */
public final class PackedCopy {
    private static final Pattern NAME = Pattern.compile("(?is).+\\.(tar|tar\\.gz|tgz)");
    private static final int BLOCK = 1 << 16;
    private static final int OF_GROUP_AND_OTHERS = 0b111_111;

    private PackedCopy() {
    }

    public static boolean isNameOfOne(String name) {
        return NAME.matcher(name).matches();
    }

    /** The archive gets its name only when it is complete. Until then, it lies in the folder, which is deleted afterwards. */
    public static void write(Path folder, Path archive) throws OutputRefused {
        try {
            Files.createDirectories(archive.toAbsolutePath().getParent());
            pack(folder, archive);
        } catch (IOException failure) {
            throw OutputRefused.system(archive, failure);
        }
    }

    private static void pack(Path folder, Path archive) throws IOException {
        String name = archive.getFileName().toString();
        String top = name.replaceFirst("(?i)\\.(tar|tar\\.gz|tgz)$", "/");
        Path part = folder.resolve(".unfinished");
        try (Stream<Path> tree = Files.walk(folder);
                OutputStream file = new BufferedOutputStream(Access.OWNER_ONLY.newFile(part), BLOCK);
                TarArchiveOutputStream tar = new TarArchiveOutputStream(name.toLowerCase(Locale.ROOT).endsWith(".tar") ? file
                    : new GZIPOutputStream(file, BLOCK), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            tar.setAddPaxHeadersForNonAsciiNames(true);
            for (Path member : tree.filter(one -> !one.equals(part) && !one.equals(folder)).sorted().toList()) {
                boolean isFolder = Files.isDirectory(member);
                TarArchiveEntry entry = new TarArchiveEntry(top + folder.relativize(member).toString().replace('\\', '/')
                    + (isFolder ? "/" : ""));
                entry.setLastModifiedTime(Files.getLastModifiedTime(member));
                entry.setMode(entry.getMode() & ~OF_GROUP_AND_OTHERS);
                entry.setSize(isFolder ? 0 : Files.size(member));
                tar.putArchiveEntry(entry);
                if (!isFolder) {
                    Files.copy(member, tar);
                }
                tar.closeArchiveEntry();
            }
        }
        Files.move(part, archive);
    }
}
