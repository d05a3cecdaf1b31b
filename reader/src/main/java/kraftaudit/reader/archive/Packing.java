package kraftaudit.reader.archive;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.reader.text.ByteOrderMarks;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;
import org.apache.commons.compress.compressors.zstandard.ZstdCompressorInputStream;

/** The ways in which files are packed, told by their first bytes. */
enum Packing {
    TAR, ZIP("PK\3\4", "PK\5\6", "PK\7\b"), SEVEN_Z("7z\274\257\047\034"), RAR("Rar!\032\7"),
    GZIP("\037\213\b"), XZ("\3757zXZ\0"), LZ4("\4\"M\030"),
    // pzstd begins with a frame that readers skip.
    ZSTD("(\265/\375", "P*M\030"),
    BZIP2(IntStream.rangeClosed(1, 9).mapToObj(level -> "BZh" + level + "1AY&SY").toArray(String[]::new));

    /** Bytes in which an archive must begin. Login banners are shorter. */
    static final int HEAD = 1 << 16;
    static final int TAR_BLOCK = 512;
    private static final int TAR_MAGIC_AT = 257;
    private static final String TAR_MAGIC = "ustar";
    private static final String FIRST_BYTES = Stream.of(values()).flatMap(packing -> packing.signatures.stream())
        .map(signature -> signature.substring(0, 1)).collect(Collectors.joining());

    private final List<String> signatures;

    Packing(String... signatures) {
        this.signatures = List.of(signatures);
    }

    /** An archive that begins after {@code position} bytes of text. */
    record Start(Packing packing, int position) {
    }

    /** The next bytes of a stream, which stays where it is. */
    static byte[] peek(BufferedInputStream in) throws IOException {
        in.mark(HEAD);
        byte[] head = in.readNBytes(HEAD);
        in.reset();
        return head;
    }

    /** Text ends at the first zero byte. A segment begins with one, so no record in it is taken for an archive. */
    static Optional<Start> find(byte[] head) {
        String text = new String(head, StandardCharsets.ISO_8859_1);
        int textEnd = text.indexOf(0) < 0 ? text.length() : text.indexOf(0);
        int tar = firstTarHeader(head, text, textEnd);
        for (int line = 0; line < tar; line = nextLine(text, line)) {
            if (FIRST_BYTES.indexOf(text.charAt(line)) >= 0) {
                for (Packing packing : values()) {
                    if (packing.beginsAt(text, line)) {
                        return Optional.of(new Start(packing, line));
                    }
                }
            }
        }
        if (tar < textEnd) {
            return Optional.of(new Start(TAR, tar));
        }
        boolean damagedTar = text.startsWith("ustar\0", TAR_MAGIC_AT) || text.startsWith("ustar  \0", TAR_MAGIC_AT);
        return damagedTar && head[0] != 0 ? Optional.of(new Start(TAR, 0)) : Optional.empty();
    }

    /** The position of the first header that begins before an end; that end if there is none. */
    private static int firstTarHeader(byte[] head, String text, int end) {
        // The oldest format of tar has no magic bytes, only a checksum.
        if (isTarHeader(head, 0)) {
            return 0;
        }
        int magic = text.indexOf(TAR_MAGIC, TAR_MAGIC_AT);
        while (magic >= 0 && magic - TAR_MAGIC_AT < end && !isTarHeader(head, magic - TAR_MAGIC_AT)) {
            magic = text.indexOf(TAR_MAGIC, magic + 1);
        }
        return magic < 0 ? end : Math.min(end, magic - TAR_MAGIC_AT);
    }

    private static int nextLine(String text, int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end + 1;
    }

    private boolean beginsAt(String text, int position) {
        return signatures.stream().anyMatch(signature -> text.startsWith(signature, position));
    }

    private static boolean isTarHeader(byte[] head, int at) {
        try {
            return at + TAR_BLOCK <= head.length && TarUtils.verifyCheckSum(Arrays.copyOfRange(head, at, at + TAR_BLOCK));
        } catch (IllegalArgumentException notOctal) {
            return false;
        }
    }

    /** Whether these bytes were an archive before something saved them as text. */
    static boolean isRecoded(byte[] head) {
        if (ByteOrderMarks.of(head).isEmpty()) {
            return false;
        }
        String text = ByteOrderMarks.decode(head);
        return text.contains("\0ustar") || text.matches("(?s)(PK\3\4|\037.\b|.7zXZ|\\(./.*\0|7z..'\034|BZh.1AY).*");
    }

    /** KiB that a dictionary of xz or 7z may take. */
    static int memoryLimit() {
        return (int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 2 >> 10);
    }

    boolean isCompression() {
        return compareTo(GZIP) >= 0;
    }

    BufferedInputStream decompress(BufferedInputStream in) throws IOException {
        return new BufferedInputStream(switch (this) {
            case GZIP -> new GzipMembers(in);
            case BZIP2 -> new BZip2CompressorInputStream(in, true);
            case LZ4 -> new FramedLZ4CompressorInputStream(in, true);
            case XZ -> XZCompressorInputStream.builder().setInputStream(in).setDecompressConcatenated(true)
                .setMemoryLimitKiB(memoryLimit()).get();
            case ZSTD -> zstd(in);
            default -> throw new IllegalStateException(this + " is not a compression");
        }, HEAD);
    }

    private static InputStream zstd(InputStream in) throws IOException {
        try {
            return new ZstdCompressorInputStream(in);
        } catch (LinkageError noLibrary) {
            throw new IOException("the native library for zstd cannot be loaded here; unpack the file with zstd -d", noLibrary);
        }
    }
}
