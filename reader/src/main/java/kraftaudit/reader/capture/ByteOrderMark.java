package kraftaudit.reader.capture;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The marks that Windows editors and PowerShell put before text. */
public enum ByteOrderMark {
    UTF_8(StandardCharsets.UTF_8), UTF_16LE(StandardCharsets.UTF_16LE), UTF_16BE(StandardCharsets.UTF_16BE);

    private final Charset charset;
    private final byte[] mark;

    ByteOrderMark(Charset charset) {
        this.charset = charset;
        this.mark = "\ufeff".getBytes(charset);
    }

    /** The mark that these bytes begin with. */
    public static Optional<ByteOrderMark> of(byte[] bytes) {
        for (ByteOrderMark known : values()) {
            if (Arrays.equals(known.mark, 0, known.mark.length, bytes, 0, Math.min(known.mark.length, bytes.length))) {
                return Optional.of(known);
            }
        }
        return Optional.empty();
    }

    /** The text after the mark; UTF-8 if there is none. */
    public static String decode(byte[] bytes) {
        return of(bytes).map(found -> new String(bytes, found.mark.length, bytes.length - found.mark.length, found.charset))
            .orElseGet(() -> new String(bytes, StandardCharsets.UTF_8));
    }
}
